"""The cluster for the fault tests, and the checks that all fault tests share.

A `Site` is a lab of hosts with its workstation.
"""

import re
from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial
from pathlib import Path
from typing import Any

import yaml

from tests.applications import use, witness
from tests.e2e.site import Site, assert_succeeded
from tests.faults import results
from tests.waiting import eventually

LAB_OPTIONS = ("--hosts", "4", "--disks", "1")
"""The lab has three hosts for the mons and the data replicas, and one spare host."""

TIMEOUT_SECONDS = 400

OPTIONS = {
    "osd_pool_default_pg_num": "4",
    "osd_pool_default_pg_autoscale_mode": "off",
    # Ceph warns of slow pings for 15 minutes after a fault, and of slow disks for a day.
    "mon_warn_on_slow_ping_time": "600000",
    "bluestore_slow_ops_warn_lifetime": "1",
}


def write_manifest(site: Site, *kinds: str, mon_timeout: str = "1h", disks: int = 1) -> Path:
    """Write the manifest for the fault tests, and return its path.

    It has three mons, one mgr, an OSD on each host, and one resource of each of `kinds`.
    """
    cluster = yaml.safe_load(site.manifest.read_text())
    spec = cluster["spec"]
    spec["mgr"] = {"count": 1}
    spec["cephConfig"]["global"] |= OPTIONS
    # An OSD that was cut off may report its peers as failed, and never take that back. The leader
    # shows such a report as SLOW_OPS until it is stale, which usually takes ten minutes.
    spec["cephConfig"].setdefault("mon", {})["osd_heartbeat_stale"] = "180"
    spec["healthCheck"]["daemonHealth"] = {"mon": {"timeout": mon_timeout}}
    del spec["storage"]["devices"][disks:]
    others = (
        resource
        for resource in yaml.safe_load_all(use.RESOURCES_FILE.read_text())
        if resource["kind"] in kinds
    )
    path = site.folder / f"{'-'.join(('faults', mon_timeout, *kinds))}.yaml"
    path.write_text(yaml.safe_dump_all([cluster, *others]))
    return path


def client_shell(site: Site) -> use.Shell:
    """Return a shell on the first host, where the clients run.

    No fault test switches this host off or disconnects it.
    """
    return partial(site.ssh, "ceph-1")


@contextmanager
def fault_case(site: Site, name: str, wanted: Path) -> Iterator[results.Result]:
    """Run one fault test, with a client that writes during the block.

    After the block, one run of the orchestrator must reach HEALTH_OK, and no data may be
    lost.

    `wanted` is the manifest for that run. The result is stored under `name`.
    """
    with results.recording(name) as result:
        with witness.verified_writes(client_shell(site)) as client:
            yield result
            assert_succeeded(site.orchestrator("run", "--timeout", "300", manifest=wanted))
            site.wait_until_healthy(TIMEOUT_SECONDS)
        result.measure(site, client)


def reason_codes(text: str) -> list[str]:
    """Return the reason codes and health checks in the final output of a run."""
    return sorted(set(re.findall(r"^(?:blocked|note|health): (\w+):", text, re.MULTILINE)))


def wait_for_health_checks(site: Site, *checks: str) -> dict[str, Any]:
    """Wait until Ceph raises all these health checks, and return all that it raises."""
    return eventually(
        lambda: site.ceph("health")["checks"],
        TIMEOUT_SECONDS,
        until=lambda raised: set(checks) <= set(raised),
        pause=3,
    )
