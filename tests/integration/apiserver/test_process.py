"""The operator as a process: signals, probes, metrics, logs, and two replicas.

The hosts are simulated (see process.py). `site` is the test's namespace, and `site.apply()` creates
the CephCluster `c1` in it.
"""

import json
import os
import signal
import socket
import subprocess
import sys
import urllib.error
import urllib.request
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from pathlib import Path

import pytest

from lab.kubernetes.plane import ControlPlane
from orchestrator.controller.process.lease import NAME
from orchestrator.stores.kubernetes.connection import CONFIG_MAP, LEASE
from tests.contract.paths import ROOT
from tests.integration.apiserver.site import Site
from tests.waiting import eventually

EXIT_TIMEOUT = 30


@dataclass
class OperatorProcess:
    """One replica of the operator. Its log is a file of JSON lines."""

    name: str
    home: Path
    site: Site
    kubeconfig: Path
    port: int = 0
    process: subprocess.Popen[bytes] = field(init=False)

    def start(self) -> "OperatorProcess":
        self.home.mkdir()
        with socket.socket() as port_finder:
            port_finder.bind(("127.0.0.1", 0))
            self.port = port_finder.getsockname()[1]
        module = "tests.integration.apiserver.process"
        with (self.home / "log").open("wb") as log:
            self.process = subprocess.Popen(
                [sys.executable, "-m", module, self.home, self.kubeconfig, self.site.namespace],
                cwd=ROOT,
                env={**os.environ, "PORT": str(self.port), "POD_NAME": self.name},
                stderr=log,
            )
        return self

    @property
    def hold(self) -> Path:
        """The file that pauses each playbook for as long as it exists."""
        return self.home / "hold"

    @property
    def busy(self) -> Path:
        """The file that appears when a playbook has paused because of `hold`."""
        return self.home / "busy"

    def logged(self, event: str) -> list[dict[str, object]]:
        """Return the log entries with this message."""
        lines = (self.home / "log").read_bytes().splitlines()
        return [line for line in map(json.loads, lines) if line["event"] == event]

    def send(self, number: signal.Signals) -> None:
        self.process.send_signal(number)

    def page(self, path: str) -> tuple[int, str]:
        """Return the HTTP status and body of a path, or (0, "") if nothing answers."""
        try:
            url = f"http://127.0.0.1:{self.port}{path}"
            with urllib.request.urlopen(url, timeout=5) as response:
                return response.status, response.read().decode()
        except urllib.error.HTTPError as error:
            return error.code, error.read().decode()
        except OSError:
            return 0, ""


@pytest.fixture
def start_replica(site: Site, control_plane: ControlPlane, tmp_path: Path) -> Iterator[Callable]:
    """Yield a function that starts a replica. With `holding`, its playbooks pause."""
    started: list[OperatorProcess] = []

    def start(name: str, *, holding: bool = False) -> OperatorProcess:
        replica = OperatorProcess(name, tmp_path / name, site, control_plane.kubeconfig)
        started.append(replica)
        replica.start()
        if holding:
            replica.hold.touch()
        return replica

    yield start
    for replica in started:
        replica.send(signal.SIGCONT)
        replica.process.kill()
        replica.process.wait(EXIT_TIMEOUT)


def lease_holder(site: Site) -> str:
    """Return the identity that holds the Lease, or ""."""
    lease = site.connection.get(LEASE, site.namespace, NAME) or {"spec": {}}
    return lease["spec"].get("holderIdentity") or ""


def test_probes_metrics_and_logs(site: Site, start_replica: Callable) -> None:
    operator = start_replica("pod-a")
    eventually(lambda: operator.page("/readyz") == (200, "ok\n"))
    site.apply()
    eventually(site.is_ready)
    labels = f'name="c1",namespace="{site.namespace}"'
    passes = f'ceph_orchestrator_passes_total{{{labels},result="converged"}}'
    eventually(lambda: passes in operator.page("/metrics")[1])

    text = operator.page("/metrics")[1]
    for phase in ("facts", "site"):
        assert f'phase_duration_seconds_count{{{labels},phase="{phase}"}} 1.0' in text
    assert f"ceph_orchestrator_cluster_up_to_date{{{labels}}} 1.0" in text
    assert "ceph_orchestrator_queue_depth 0.0" in text
    assert "ceph_orchestrator_leader 1.0" in text
    assert operator.page("/healthz") == (200, "ok\n")
    assert operator.page("/else")[0] == 404
    steps = [
        (entry["cluster"], entry["generation"], entry["step"])
        for entry in operator.logged("step begins")
    ]
    key = f"{site.namespace}/c1"
    assert steps == [(key, 1, "creation")]
    ended = operator.logged("run ended")
    assert [entry["phase"] for entry in ended][:2] == ["facts", "site"]
    assert all(
        entry["run"] and entry["cluster"] == key and entry["generation"] == 1 for entry in ended
    )


def test_sigterm_cancels_ends_in_order_and_hands_the_lease_over(
    site: Site, start_replica: Callable
) -> None:
    operator = start_replica("pod-a", holding=True)
    site.apply()
    eventually(operator.busy.exists)
    operator.send(signal.SIGTERM)

    assert operator.process.wait(EXIT_TIMEOUT) == 0
    site_runs = [entry for entry in operator.logged("run ended") if entry["phase"] == "site"]
    (run,) = site_runs
    assert run["canceled"] is True
    assert operator.logged("the operator has ended")
    assert lease_holder(site) == ""
    assert site.status()["state"] == "Creating"


def test_sighup_cancels_all_runs_and_rebuilds_the_manager(
    site: Site, start_replica: Callable
) -> None:
    operator = start_replica("pod-a", holding=True)
    site.apply()
    eventually(operator.busy.exists)
    operator.send(signal.SIGHUP)
    eventually(lambda: len(operator.logged("the Lease is held")) == 2)
    eventually(lambda: len(operator.logged("step begins")) == 2)
    operator.hold.unlink()
    eventually(site.is_ready)

    assert [entry["why"] for entry in operator.logged("the manager stops")] == [
        "SIGHUP: the manager is rebuilt"
    ]
    canceled = [entry for entry in operator.logged("run ended") if entry["canceled"]]
    assert len(canceled) == 1
    assert len(operator.logged("a CephCluster is in charge")) == 2
    assert operator.process.poll() is None
    assert lease_holder(site) == "pod-a"


def test_changed_settings_end_it_in_order_so_that_its_pod_starts_it_with_them(
    site: Site, start_replica: Callable
) -> None:
    meta = {"name": "rook-ceph-operator-config", "namespace": site.namespace}
    other = {"metadata": {**meta, "name": "another"}, "data": {"a": "1"}}
    site.connection.create(CONFIG_MAP, {"metadata": meta, "data": {"ROOK_LOG_LEVEL": "INFO"}})
    operator = start_replica("pod-a")
    eventually(lambda: operator.page("/readyz") == (200, "ok\n"))
    site.connection.create(CONFIG_MAP, other)
    site.apply()
    eventually(site.is_ready)
    assert operator.process.poll() is None

    changed = {"data": {"ROOK_LOG_LEVEL": "DEBUG"}}
    site.connection.patch(CONFIG_MAP, site.namespace, meta["name"], changed)
    assert operator.process.wait(EXIT_TIMEOUT) == 0
    assert lease_holder(site) == ""


def test_the_second_replica_waits_and_takes_over_at_once(
    site: Site, start_replica: Callable
) -> None:
    first = start_replica("pod-a")
    eventually(lambda: lease_holder(site) == "pod-a")
    second = start_replica("pod-b")
    eventually(lambda: second.page("/readyz")[0] == 200)
    assert "ceph_orchestrator_leader 0.0" in second.page("/metrics")[1]
    assert second.logged("the Lease is held") == []

    first.send(signal.SIGTERM)
    assert first.process.wait(EXIT_TIMEOUT) == 0
    eventually(lambda: lease_holder(site) == "pod-b")
    site.apply()
    eventually(site.is_ready)

    assert first.logged("step begins") == []
    assert len(second.logged("step begins")) == 1


def test_a_replica_that_slept_stops_its_run_and_touches_nothing_more(
    site: Site, start_replica: Callable
) -> None:
    sleeper = start_replica("pod-a", holding=True)
    eventually(lambda: lease_holder(site) == "pod-a")
    # The other replica's health check would write the status at any time.
    site.apply(healthCheck={"daemonHealth": {"status": {"disabled": True}}})
    eventually(sleeper.busy.exists)
    other = start_replica("pod-b")
    eventually(lambda: other.page("/readyz")[0] == 200)
    sleeper.send(signal.SIGSTOP)
    eventually(lambda: lease_holder(site) == "pod-b")
    eventually(lambda: site.is_ready() and other.logged("pass ended"))
    before = site.get()["metadata"]["resourceVersion"]
    sleeper.send(signal.SIGCONT)
    eventually(lambda: sleeper.logged("the manager stops"))

    assert sleeper.logged("the manager stops")[0]["why"] == "the Lease was lost"
    eventually(lambda: [entry for entry in sleeper.logged("run ended") if entry["canceled"]])
    assert len(sleeper.logged("step begins")) == 1
    assert site.get()["metadata"]["resourceVersion"] == before
    assert lease_holder(site) == "pod-b"
