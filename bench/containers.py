"""Times containers beside the real cephadm, on the same hosts and with the same image."""

import tempfile
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from statistics import median
from typing import Any

import yaml

from bench import orchestrator, pairs
from lab import cephadm, labs
from lab.cephadm import Cephadm
from lab.settings import Lab, Options

CLUSTER = Path(__file__).with_name("cluster.yaml")
_SECOND_DISK = {"name": "/dev/disk/by-id/lab-disk-b"}


def measure(folder: str) -> dict[str, float]:
    with _hosts(folder, Options(cephadm=True, podman=True)) as lab:
        theirs = _with_cephadm(Cephadm(lab))
    with _hosts(folder, Options(cephadm=True, podman=True)) as lab:
        ours = dict(_with_ours(lab))
    with _hosts(folder, Options()) as lab:
        theirs["noop"] = next(seconds for name, seconds in _with_ours(lab) if name == "noop")
    return pairs.figures(
        **{f"podman_{name}": pairs.Pair(theirs[name], ours[name]) for name in ours}
    )


@contextmanager
def _hosts(folder: str, options: Options) -> Iterator[Lab]:
    lab = Lab.at(folder)
    labs.down(lab)
    try:
        labs.up(lab, 3, options)
        if options.has_containers:
            Cephadm(lab).pull()
        yield lab
    finally:
        labs.down(lab)


def _timed(work: Callable[[], None]) -> float:
    start = time.monotonic()
    work()
    return time.monotonic() - start


def _with_cephadm(builder: Cephadm) -> dict[str, float]:
    def gateways(*hosts: str) -> None:
        builder.apply(cephadm.service("rgw.s3", {"hosts": hosts}, rgw_frontend_port=8080))
        builder.wait_for_gateway(hosts[-1])

    def osd() -> None:
        builder.apply(cephadm.osds("b", cephadm.FIRST, method="raw"))
        builder.wait(lambda status: status["osdmap"]["num_up_osds"] > len(builder.addresses))

    seconds = {"create": _timed(builder.build)}
    gateways("ceph-1")
    return {**seconds, "gateway": _timed(lambda: gateways("ceph-1", "ceph-2")), "osd": _timed(osd)}


def _with_ours(lab: Lab) -> Iterator[tuple[str, float]]:
    main = yaml.safe_load(CLUSTER.read_text())
    for section, options in cephadm.OPTIONS.items():
        main["spec"]["cephConfig"][section] |= options

    def store(gateways: int) -> dict[str, Any]:
        pool = {"replicated": {"size": 3}}
        spec = {
            "metadataPool": pool,
            "dataPool": pool,
            "gateway": {"port": 8080, "instances": gateways},
        }
        return {**main, "kind": "CephObjectStore", "spec": spec}

    with tempfile.TemporaryDirectory(prefix="bench-state-") as state:

        def run(*others: dict[str, Any]) -> float:
            (manifest := Path(state, "cluster.yaml")).write_text(
                yaml.safe_dump_all([main, *others])
            )
            return orchestrator.seconds("run", manifest, lab, state)

        yield "create", run()
        yield "noop", median(run() for _ in range(pairs.TURNS))
        run(store(1))
        yield "gateway", run(store(2))
        disks = main["spec"]["storage"]["devices"]
        nodes = [{"name": host, "devices": list(disks)} for host in lab.hosts()]
        nodes[0]["devices"] = [*disks, _SECOND_DISK]
        main["spec"]["storage"] = {"useAllNodes": False, "nodes": nodes}
        yield "osd", run(store(2))
