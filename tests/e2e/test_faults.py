"""The fault matrix: daemons, hosts and networks fail while a client writes.

`fault_case` lets a client write during its block. Afterwards one run must reach HEALTH_OK, and no
data may be lost. `result.told` records the reason codes and health checks in a run's output. Exit
code 3 means that the command is blocked.
"""

import json
import subprocess
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager
from pathlib import Path

import pytest

from tests.applications import use, witness
from tests.e2e.mons import host_by_mon
from tests.e2e.site import VENV_BIN, Site, assert_succeeded, temporary_lab
from tests.faults import hosts
from tests.faults.cluster import (
    LAB_OPTIONS,
    TIMEOUT_SECONDS,
    client_shell,
    fault_case,
    reason_codes,
    write_manifest,
)
from tests.waiting import eventually

pytestmark = [pytest.mark.fault, pytest.mark.long]  # test_clients.py kills daemons too

VICTIM = "ceph-3"
"""The host that fails. It runs mon.c and an OSD."""

Fault = Callable[[Site, str], AbstractContextManager[None]]


@pytest.fixture(scope="module")
def four_host_site() -> Iterator[Site]:
    """Yield a cluster on four hosts, with three mons and a pool for the writing client."""
    with temporary_lab("faults", *LAB_OPTIONS) as site:
        assert_succeeded(site.orchestrator("run", manifest=write_manifest(site)))
        witness.create_pool(client_shell(site))
        yield site


@pytest.mark.parametrize("kind", ["mon", "mgr", "osd"])
def test_a_killed_daemon_comes_back(four_host_site: Site, kind: str) -> None:
    """A killed daemon must start again.

    The test kills the first daemon of each type. The first mon is the leader, and the only
    mgr is the active mgr.
    """
    host, unit = four_host_site.ceph(kind, "metadata")[0]["hostname"], f"ceph-{kind}@*"
    with fault_case(four_host_site, f"killed-{kind}", write_manifest(four_host_site)):
        hosts.kill_daemon(four_host_site, host, unit)
    assert four_host_site.ssh(host, f"systemctl is-active '{unit}'") == "active\n"


FAULTS: dict[Fault, tuple[int, set[str]]] = {
    hosts.power_cut: (3, {"HostUnreachable", "MonFailoverPending", "MON_DOWN"}),
    hosts.partition: (3, {"MonCutOff", "MonFailoverPending", "OSD_DOWN"}),
    hosts.full_disk: (3, {"MonStoreUnusable", "MonFailoverPending"}),
    hosts.slow_link: (0, set()),
    hosts.clock_ahead: (0, {"MON_CLOCK_SKEW"}),
}
"""For each fault, the expected exit code of a run and the text that the run must print."""


@pytest.mark.parametrize("fault", FAULTS, ids=lambda fault: fault.__name__)
def test_a_run_names_the_fault_of_a_host_and_restarts_nothing_on_the_others(
    four_host_site: Site, fault: Fault
) -> None:
    code, named = FAULTS[fault]
    manifest_path, before = write_manifest(four_host_site), daemons_of_other_hosts(four_host_site)
    with (
        fault_case(four_host_site, fault.__name__.replace("_", "-"), manifest_path) as result,
        fault(four_host_site, VICTIM),
    ):
        done = four_host_site.orchestrator(
            "run", "--timeout", "0" if code else "300", manifest=manifest_path
        )
        result.told = reason_codes(done.text)
        assert done.code == code, done.text
        assert named <= set(result.told), done.text
    assert daemons_of_other_hosts(four_host_site) == before


def daemons_of_other_hosts(site: Site) -> list[str]:
    """Return the process ids of the mons and OSDs on all hosts but VICTIM."""
    return [site.ssh(f"ceph-{number}", "pgrep -x 'ceph-(mon|osd)'") for number in (1, 2, 4)]


def test_a_watch_announces_the_replacement_of_a_lost_mon_and_then_does_it(
    four_host_site: Site,
) -> None:
    with (
        fault_case(four_host_site, "lost-mon", write_manifest(four_host_site)) as result,
        running_watch(four_host_site, write_manifest(four_host_site, mon_timeout="90s")) as (
            watch,
            log,
        ),
    ):
        until_said(log, ": converged, ")
        with hosts.power_cut(four_host_site, VICTIM):
            log_text = until_said(log, "a run will create mon.d on ceph-4, then remove mon.c")
            result.told = reason_codes(log_text)
            status = [VENV_BIN / "orchestrator", "status"]
            shown = subprocess.check_output(status, env=four_host_site.environment(), text=True)
            assert "mon.c is out of quorum" in shown
            moved = {"a": "ceph-1", "b": "ceph-2", "d": "ceph-4"}
            eventually(
                lambda: host_by_mon(four_host_site), TIMEOUT_SECONDS, until=moved.__eq__, pause=5
            )
        assert watch.poll() is None
    assert four_host_site.ceph("status")["quorum_names"] == ["a", "b", "d"]
    assert "removed-ceph-c-" in four_host_site.ssh(VICTIM, "ls /var/lib/ceph/mon")


@contextmanager
def running_watch(site: Site, wanted: Path) -> Iterator[tuple[subprocess.Popen[bytes], Path]]:
    """Start `orchestrator run --watch`, and yield the process and its log file.

    The interval is one day, so only the mon timeout can start the next run.
    """
    log = site.folder / "watch.log"
    files = ("-f", wanted, "-i", site.inventory)
    command = [VENV_BIN / "orchestrator", "run", "--watch", "--interval", "86400", *files]
    with (
        log.open("w") as out,
        subprocess.Popen(command, env=site.environment(), stdout=out, stderr=out) as watch,
    ):
        try:
            yield watch, log
        finally:
            watch.terminate()


def until_said(log: Path, text: str) -> str:
    """Wait until the log contains the text, and return the whole log."""
    return eventually(
        log.read_text, TIMEOUT_SECONDS, until=lambda log_text: text in log_text, pause=1
    )


@pytest.fixture(scope="module")
def manifest_with_services(four_host_site: Site) -> Path:
    """Add a filesystem and an object store to the cluster, and return the manifest."""
    manifest_path = write_manifest(
        four_host_site, "CephFilesystem", "CephObjectStore", "CephObjectStoreUser"
    )
    assert_succeeded(four_host_site.orchestrator("run", manifest=manifest_path))
    return manifest_path


def test_no_file_is_lost_with_a_killed_mds(
    four_host_site: Site, manifest_with_services: Path
) -> None:
    def kill(name: str) -> None:
        hosts.kill_daemon(
            four_host_site,
            four_host_site.ceph("mds", "metadata", name)["hostname"],
            f"ceph-mds@{name}",
        )

    with fault_case(four_host_site, "killed-mds", manifest_with_services):
        use.run_files_client(
            client_shell(four_host_site),
            "read",
            use.write_files_while_the_mds_dies(client_shell(four_host_site), kill),
        )


def test_no_object_is_lost_with_a_killed_gateway(
    four_host_site: Site, manifest_with_services: Path
) -> None:
    asked = ("credentials", "CephObjectStoreUser/alice", "-o", "json")
    user = json.loads(
        assert_succeeded(four_host_site.orchestrator(*asked, manifest=manifest_with_services))
    )
    keys = {"AWS_ACCESS_KEY_ID": user["access_key"], "AWS_SECRET_ACCESS_KEY": user["secret_key"]}
    gateways = four_host_site.ceph("service", "dump")["services"]["rgw"]["daemons"]
    (host,) = {
        gateway["metadata"]["hostname"] for name, gateway in gateways.items() if name != "summary"
    }
    with (
        fault_case(four_host_site, "killed-rgw", manifest_with_services),
        use.S3Client(user["endpoint"], keys).writing(),
    ):
        hosts.kill_daemon(four_host_site, host, "ceph-radosgw@*")
