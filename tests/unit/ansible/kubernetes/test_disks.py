"""If the disks of a node can't be reached, only this node fails. Its disks never count as empty.

`Disks.access_pods` provides pods for a step, and `Disks.scan_pods` for a look: a scan of disks, or
a search for mon data. Both yield the pods' names by node. Inside `keeping_pods`, the pods of a look
stay for reuse. A note is the cached result of a scan.
"""

from contextlib import contextmanager
from dataclasses import dataclass, field
from types import SimpleNamespace

import pytest

from orchestrator.ansible.arguments.variables import Variables
from orchestrator.ansible.kubernetes import disks, reports
from orchestrator.model.names import HostName
from orchestrator.model.outcome import Failure
from tests.fakes.runners import make_cluster_runner

NODE_1 = HostName("node-1")
NODE_2 = HostName("node-2")
CLUSTER = {"metadata": {"name": "c", "namespace": "rook-ceph", "uid": "u-1"}, "spec": {}}
NO_POD = "no pod came up to look into the disks; see the events of the node's Job"


def make_node(name, *, ready):
    return {
        "metadata": {"name": name, "labels": {"kubernetes.io/hostname": name}},
        "status": {"conditions": [{"type": "Ready", "status": ready}]},
    }


@dataclass
class Server:
    """A fake API server that accepts Jobs.

    A Job for a node in `with_pods` gets its pod at once. `ready` has each node's Ready status, and
    `made` counts the created Jobs. `state` is that of each pod's container, and `steps`
    has the statuses of its init containers.
    """

    ready: dict
    with_pods: tuple
    jobs_: dict = field(default_factory=dict)
    made: int = 0
    going: bool = False
    """True if the existing pods were asked to terminate."""
    state: dict = field(default_factory=lambda: {"running": {"startedAt": "x"}})
    steps: list = field(default_factory=list)

    def nodes(self):
        return [make_node(name, ready=ready) for name, ready in self.ready.items()]

    def create_job(self, body, _seconds, _canceled):
        name = body["spec"]["template"]["spec"]["nodeSelector"]["kubernetes.io/hostname"]
        self.jobs_[body["metadata"]["name"]] = name
        self.made += 1
        self.going = False
        return {"metadata": {"uid": f"u-{name}"}}

    def jobs(self, _selector):
        return [{"metadata": {"name": name}} for name in self.jobs_]

    def pods(self, _selector):
        return [
            {
                "metadata": {
                    "name": f"pod-{name}",
                    "ownerReferences": [{"uid": f"u-{name}"}],
                    **({"deletionTimestamp": "x"} if self.going else {}),
                },
                "status": {
                    "initContainerStatuses": self.steps,
                    "containerStatuses": [{"state": self.state}],
                },
            }
            for name in self.with_pods
            if name in self.jobs_.values()
        ]

    def delete_job(self, name):
        del self.jobs_[name]

    def delete_pod(self, name):
        pass


def pods_by_node(server):
    """Return the pods that a step on both nodes gets, by node."""
    disk_access = disks.Disks(lambda: server, lambda: CLUSTER, lambda: False)
    with disk_access.access_pods([NODE_1, NODE_2]) as pods:
        return dict(pods)


def test_a_node_that_is_lost_is_not_waited_for(monkeypatch):
    monkeypatch.setattr(disks, "PAUSE_SECONDS", 0.0)
    server = Server({"node-1": "True", "node-2": "Unknown"}, ("node-1",))
    assert pods_by_node(server) == {"node-1": "pod-node-1"}
    assert server.jobs_ == {}


def test_a_pod_that_does_not_come_is_waited_for_on_a_node_that_is_ready(monkeypatch):
    monkeypatch.setattr(disks, "PAUSE_SECONDS", 0.0)
    monkeypatch.setattr(disks, "START_SECONDS", 0.05)
    server = Server({"node-1": "True", "node-2": "True"}, ("node-1",))
    waited = []
    monkeypatch.setattr(disks.time, "sleep", waited.append)
    assert pods_by_node(server) == {"node-1": "pod-node-1"}
    assert len(waited) > 1


def runner_with_pods(tmp_path, pods, *, canceled=False):
    """Return a runner whose steps get exactly these pods for disk access."""
    runner = make_cluster_runner(tmp_path, lambda: CLUSTER, canceled=canceled)

    @contextmanager
    def access_pods(_names, _purpose=None):
        yield pods

    runner._disks = SimpleNamespace(access_pods=access_pods, why_stuck={})
    return runner


def make_step(*names):
    return Variables(playbook="osd.yml", targets=names, hosts={}, extra={})


def test_a_node_without_a_pod_fails_by_its_own_name(tmp_path):
    outcome = runner_with_pods(tmp_path, {NODE_1: "pod-node-1"}).apply(make_step(NODE_1, NODE_2))
    assert (outcome.ok, outcome.canceled) == (False, False)
    assert outcome.failures == (
        Failure(host=NODE_2, task=reports.DISK_ACCESS_TASK, message=NO_POD),
    )


def test_pods_that_a_canceled_run_did_not_wait_for_are_no_failure_of_their_nodes(tmp_path):
    assert runner_with_pods(tmp_path, {}, canceled=True).apply(make_step(NODE_1)).canceled


@pytest.fixture
def server(monkeypatch):
    monkeypatch.setattr(disks, "PAUSE_SECONDS", 0.0)
    return Server({"node-1": "True", "node-2": "True"}, ("node-1", "node-2"))


@pytest.fixture
def disks_under_test(server):
    """Return the `Disks` under test, which uses the fake API server."""
    return disks.Disks(lambda: server, lambda: CLUSTER, lambda: False)


def scan_pods(disks_under_test, *names):
    """Start and end a scan of these nodes, and return its pods by node."""
    with disks_under_test.scan_pods(names) as pods:
        return dict(pods)


def test_the_pods_of_a_look_are_gone_after_it(server, disks_under_test):
    assert scan_pods(disks_under_test, NODE_1) == {NODE_1: "pod-node-1"}
    assert server.jobs_ == {}


def test_while_steps_follow_one_another_they_work_in_the_pods_of_the_look(server, disks_under_test):
    with disks_under_test.keeping_pods():
        scan_pods(disks_under_test, NODE_1, NODE_2)
        jobs_of_scan = dict(server.jobs_)
        with disks_under_test.access_pods([NODE_1]) as pods:
            assert (pods, server.jobs_) == ({NODE_1: "pod-node-1"}, jobs_of_scan)
            assert server.made == 2
        assert server.jobs_ == {}


def test_no_pod_of_a_look_outlives_the_steps_whatever_ends_them(server, disks_under_test):
    def cut_off():
        with disks_under_test.keeping_pods():
            scan_pods(disks_under_test, NODE_1)
            assert server.jobs_
            raise RuntimeError

    with pytest.raises(RuntimeError):
        cut_off()
    assert server.jobs_ == {}


@pytest.mark.parametrize("purpose", [disks.jobs.PREPARE, disks.jobs.CLEANUP])
def test_new_pods_are_made_if_those_of_the_look_do_not_fit(server, disks_under_test, purpose):
    with disks_under_test.keeping_pods():
        scan_pods(disks_under_test, NODE_1)
        if purpose is disks.jobs.PREPARE:
            server.going = True
        with disks_under_test.access_pods([NODE_1], purpose):
            assert server.made == 2


def test_osds_that_could_not_be_listed_stay_unknown_in_the_note():
    report = {"devices": ["d"], "volumes_error": "it gave no answer", "lock": None}
    assert disks.disk_fields(report) == {
        "devices": ["d"],
        "osds_lvm": [],
        "unfinished": [],
        "volumes_error": "it gave no answer",
    }


def test_a_look_for_mons_leaves_its_pods_to_the_look_into_disks(server, disks_under_test):
    with disks_under_test.keeping_pods():
        with disks_under_test.scan_pods([NODE_1], disks.jobs.MON_SEARCH) as pods:
            assert pods == {NODE_1: "pod-node-1"}
        assert scan_pods(disks_under_test, NODE_1, NODE_2) == {
            NODE_1: "pod-node-1",
            NODE_2: "pod-node-2",
        }
        assert server.made == 2
        server.going = True
        assert scan_pods(disks_under_test, NODE_1) == {NODE_1: "pod-node-1"}
        assert server.made == 3
    assert server.jobs_ == {}


def test_every_look_for_mons_is_a_new_one(server, disks_under_test):
    with disks_under_test.keeping_pods():
        for made in (1, 2):
            with disks_under_test.scan_pods([NODE_1], disks.jobs.MON_SEARCH):
                assert server.made == made


@pytest.mark.parametrize(
    ("purpose", "reason", "waited"),
    [
        (disks.jobs.MON_SEARCH, "PodInitializing", 900),
        (disks.jobs.MON_SEARCH, "ErrImagePull", 180),
        (disks.jobs.PREPARE, "PodInitializing", 180),
    ],
)
def test_the_first_pod_on_a_node_is_waited_for_while_its_image_comes(
    monkeypatch, purpose, reason, waited
):
    clock = [0.0]

    def sleep(_seconds):
        clock[0] += 10

    monkeypatch.setattr(disks.time, "monotonic", lambda: clock[0])
    monkeypatch.setattr(disks.time, "sleep", sleep)
    server = Server({"node-1": "True"}, ("node-1",), state={"waiting": {"reason": reason}})
    disk_access = disks.Disks(lambda: server, lambda: CLUSTER, lambda: False)
    with disk_access.scan_pods([NODE_1], purpose) as pods:
        assert (pods, clock[0]) == ({}, waited)


def test_what_the_first_step_told_is_read_for_all_nodes_at_once(server, disks_under_test):
    """The mon folders come from the init containers' messages. Without one, a node is left out."""
    state = {"terminated": {"message": "done"}}
    server.steps = [{"name": disks.mon_folders.STEP, "state": state}]
    with disks_under_test.scan_pods([NODE_1, NODE_2], disks.jobs.MON_SEARCH) as pods:
        assert disks_under_test.read_mon_folders(pods) == {NODE_1: (), NODE_2: ()}
        server.steps = []
        assert disks_under_test.read_mon_folders(pods) == {}


@pytest.mark.parametrize(("starts_after", "jobs_made"), [(2, 1), (60, 2)])
def test_the_search_for_mons_ends_before_its_pod_runs_and_the_scan_waits_for_that_pod(
    monkeypatch, server, disks_under_test, starts_after, jobs_made
):
    clock = [0]
    running = server.state

    def sleep(_seconds):
        clock[0] += 1
        if clock[0] == starts_after:
            server.state = running

    monkeypatch.setattr(disks.time, "monotonic", lambda: clock[0])
    monkeypatch.setattr(disks.time, "sleep", sleep)
    server.state = {"waiting": {"reason": "PodInitializing"}}
    server.steps = [{"name": disks.mon_folders.STEP, "state": {"terminated": {"message": "done"}}}]
    with disks_under_test.keeping_pods():
        with disks_under_test.scan_pods([NODE_1], disks.jobs.MON_SEARCH) as pods:
            assert (disks_under_test.read_mon_folders(pods), clock[0]) == ({NODE_1: ()}, 0)
        server.steps = []
        assert scan_pods(disks_under_test, NODE_1) == {NODE_1: "pod-node-1"}
        assert (clock[0], server.made) == (starts_after, jobs_made)
