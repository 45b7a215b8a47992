"""Test what health checks query and write, and when they start a reconcile pass.

`monitor.check()` runs the checks that are due, and returns the seconds until the next one.
"""

from dataclasses import dataclass, field
from types import SimpleNamespace

import pytest

from orchestrator.controller.background.health_intervals import Intervals
from orchestrator.controller.background.monitor import Monitor
from orchestrator.controller.guard import ChildRunner
from orchestrator.controller.managed_cluster import ManagedCluster
from orchestrator.controller.process.metrics import Metrics
from orchestrator.controller.tokens import Cancellation
from orchestrator.model.names import ClusterKey
from orchestrator.stores import StoreError
from tests.fakes.clusters import make_ceph_cluster, simulated_hosts
from tests.fakes.stores import make_dependencies
from tests.waiting import eventually

KEY = ClusterKey("rook-ceph", "test")


@dataclass
class Statuses:
    """A fake store of one cluster's status. `written` counts the writes."""

    status: dict = field(default_factory=lambda: {"phase": "Progressing", "message": "Mons"})
    written: int = 0

    def get(self, key):
        return self.status

    def change(self, key, change):
        self.status = change(self.status)
        self.written += 1


@dataclass
class Ceph:
    """A fake Ceph that answers with `view` or raises `error`. `asked` counts the queries."""

    view: dict | None = None
    error: Exception | None = None
    asked: int = 0

    def health(self):
        self.asked += 1
        if self.error:
            raise self.error
        return self.view


def make_ceph_state(quorum=("a", "b", "c"), down=(), health="HEALTH_OK"):
    """Return Ceph's answer for three mons and three OSDs. `down` has the ids of OSDs."""
    return {
        "fsid": "4775d533-ceb4-44b1-bd6d-0ebf5e7f5f33",
        "quorum_names": list(quorum),
        "mons": [
            {"name": name, "rank": rank, "addrs": [f"[v2:10.0.0.{rank}:3300]"]}
            for rank, name in enumerate("abc")
        ],
        "osds": [{"id": id_, "uuid": f"{id_}", "up": id_ not in down} for id_ in range(3)],
        "status": {"health": {"status": health, "checks": {}}},
    }


@pytest.fixture
def ceph():
    return Ceph(make_ceph_state())


@pytest.fixture
def statuses():
    return Statuses()


@pytest.fixture
def woken_clusters():
    """Return the list of the clusters for which the monitor has requested a pass."""
    return []


@pytest.fixture
def clock():
    return SimpleNamespace(now=1000.0)


@pytest.fixture
def monitor(ceph, statuses, woken_clusters, clock):
    managed = ManagedCluster(
        source=SimpleNamespace(key=KEY, uid="u1", latest={}),
        statuses=statuses,
        dependencies=make_dependencies(make_ceph_cluster(), simulated_hosts()),
        cancellation=Cancellation(),
        child_runner=ChildRunner(
            inner=ceph, namespace="a", confirm_lease=lambda: None, on_outcome=lambda _outcome: None
        ),
        health=ceph.health,
    )
    return Monitor(
        managed=managed,
        intervals=lambda: Intervals(status=60.0, mon=45.0, osd=60.0),
        queue_pass=woken_clusters.append,
        is_mon_check_paused=lambda: False,
        metrics=Metrics(),
        clock=lambda: clock.now,
    )


def test_it_asks_at_once_and_one_question_answers_for_all(monitor, ceph, statuses):
    assert monitor.check() == 45.0
    assert ceph.asked == 1
    assert statuses.status["ceph"]["health"] == "HEALTH_OK"


def test_each_check_has_its_own_time(monitor, ceph, statuses, clock):
    monitor.intervals = lambda: Intervals(status=60.0, mon=20.0, osd=None)
    assert monitor.check() == 20.0
    clock.now += 19
    assert monitor.check() == 1.0
    assert ceph.asked == 1

    clock.now += 1
    assert monitor.check() == 20.0
    clock.now += 20
    assert monitor.check() == 20.0
    assert (ceph.asked, statuses.written) == (3, 1)

    clock.now += 20
    assert monitor.check() == 20.0
    assert (ceph.asked, statuses.written) == (4, 2)


def test_a_check_that_is_due_soon_is_made_with_the_present_one(monitor, ceph, statuses, clock):
    monitor.check()
    clock.now += 45

    assert monitor.check() == 45.0
    assert (ceph.asked, statuses.written) == (2, 2)


def test_it_never_writes_phase_or_message(monitor, statuses):
    monitor.check()

    assert statuses.status["phase"] == "Progressing"
    assert statuses.status["message"] == "Mons"
    assert [condition["type"] for condition in statuses.status["conditions"]] == ["Healthy"]


@pytest.mark.parametrize("error", [StoreError("no Secret"), OSError("timed out"), ValueError("x")])
def test_a_missing_answer_is_reported_as_in_rook_and_the_rest_is_kept(
    monitor, ceph, statuses, error, clock
):
    monitor.check()
    ceph.error = error
    clock.now += 60
    monitor.check()

    ceph_status = statuses.status["ceph"]
    assert ceph_status["health"] == "HEALTH_ERR"
    assert ceph_status["previousHealth"] == "HEALTH_OK"
    assert ceph_status["details"] == {"error": {"severity": "Urgent", "message": str(error)}}
    assert ceph_status["fsid"] == "4775d533-ceb4-44b1-bd6d-0ebf5e7f5f33"

    ceph.error = None
    clock.now += 60
    monitor.check()
    assert statuses.status["ceph"]["details"] == {}
    assert statuses.status["ceph"]["previousHealth"] == "HEALTH_ERR"


def test_before_there_is_a_cluster_nothing_is_written(monitor, ceph, statuses, woken_clusters):
    ceph.view = None
    monitor.check()

    assert (statuses.written, woken_clusters) == (0, [])


def test_a_mon_out_of_quorum_wakes_a_pass_with_each_check(monitor, ceph, woken_clusters, clock):
    ceph.view = make_ceph_state(quorum=("a", "c"))
    monitor.check()
    clock.now += 45
    monitor.check()

    assert woken_clusters == [KEY, KEY]


def test_mons_with_the_label_are_not_checked(monitor, ceph, woken_clusters):
    ceph.view = make_ceph_state(quorum=("a", "c"))
    monitor.is_mon_check_paused = lambda: True
    monitor.check()

    assert woken_clusters == []


def test_an_osd_wakes_a_pass_when_it_goes_down_and_when_it_comes_back(
    monitor, ceph, woken_clusters, clock
):
    monitor.check()
    for down in ((1,), (1,), ()):
        ceph.view = make_ceph_state(down=down)
        clock.now += 60
        monitor.check()

    assert woken_clusters == [KEY, KEY]


def test_data_that_gets_whole_wakes_a_pass(monitor, ceph, woken_clusters, clock):
    """A pass is requested when PGs become degraded, and again when they are clean."""
    for state in ("active+clean", "active+undersized+degraded", "active+clean"):
        pgmap = {"num_pgs": 1, "pgs_by_state": [{"state_name": state, "count": 1}]}
        ceph.view = {**make_ceph_state(), "status": {**make_ceph_state()["status"], "pgmap": pgmap}}
        monitor.check()
        clock.now += 60

    assert woken_clusters == [KEY, KEY]


def test_an_osd_that_ceph_can_do_without_wakes_a_pass(monitor, ceph, woken_clusters, clock):
    for safe_to_destroy in ([], [1], [1]):
        ceph.view = {**make_ceph_state(down=(1,)), "safe_to_destroy": safe_to_destroy}
        monitor.check()
        clock.now += 60

    assert woken_clusters == [KEY, KEY]


def test_checks_that_are_off_are_not_made(monitor, ceph):
    monitor.intervals = lambda: Intervals(status=None, mon=None, osd=None)

    assert monitor.check() == 60.0
    assert ceph.asked == 0


def test_an_invalid_answer_counts_as_none(monitor, ceph, statuses):
    ceph.view = {"fsid": 7}
    monitor.check()

    assert statuses.status["ceph"]["details"]["error"]["message"] == (
        "the mons' answer is not understood"
    )


def test_once_the_cluster_is_gone_nothing_is_written(monitor, statuses):
    monitor.managed.stop("gone")
    monitor.check()

    assert statuses.written == 0


def test_a_thousand_checks_leave_a_status_of_the_same_size(monitor, ceph, statuses, clock):
    sizes = []
    for number in range(1000):
        ceph.view = make_ceph_state(health=("HEALTH_OK", "HEALTH_WARN")[number % 2])
        clock.now += 60
        monitor.check()
        sizes.append(len(str(statuses.status)))

    assert sizes[999] == sizes[3]
    assert len(statuses.status["conditions"]) == 1


def test_the_loop_survives_an_invalid_answer_and_ends_with_its_cluster(
    monitor, ceph, statuses, clock
):
    ceph.error = RuntimeError("a bug")
    monitor.start()
    eventually(lambda: ceph.asked)
    assert monitor.alive
    monitor.managed.stop("gone")
    monitor._thread.join(10)

    assert not monitor.alive


def test_the_audits_metric_stays_while_a_pass_gathers_facts(monitor):
    monitor.metrics.set_audit_findings(KEY, {"quorum": 1})
    monitor.check()
    (family,) = monitor.metrics.findings.collect()
    assert [sample.value for sample in family.samples] == [1]


@pytest.mark.parametrize(
    "outage",
    [
        {"osd_flags": {"": ["pauserd", "pausewr"]}},
        {"filesystems": [{"name": "files", "ranks": 1, "active": []}]},
        make_ceph_state(down=(1,)),
    ],
    ids=["pause", "filesystem", "osd"],
)
def test_resources_are_checked_when_an_outage_begins_and_ends(monitor, ceph, clock, outage):
    serving = {**make_ceph_state(), "pools": [{"id": 1, "name": "images"}]}
    times = []
    monitor.wake_resources = lambda: times.append(clock.now)
    for ceph.view in (serving, serving | outage, serving | outage, serving):
        monitor.check()
        clock.now += 60

    assert times == [1060, 1180]
