"""Before the first mons are created, only their nodes are checked for old mon data.

A look is one search for mon data. `facts.OUR_FSID` and `facts.FOREIGN_FSID` are the fsids of this
cluster and of another. The annotation `new-cluster-despite` gives up the cluster with the named
fsid.
"""

import base64
import threading
from contextlib import contextmanager
from types import SimpleNamespace

import pytest

from orchestrator.ansible.kubernetes import jobs, nodes, reports
from orchestrator.ansible.kubernetes.mon_folders import Folder
from orchestrator.ansible.kubernetes.runner import ClusterRunner
from tests.fakes import facts
from tests.fakes.runners import make_cluster_runner

NAMES = ("a", "b", "c", "d")
SPEC = {"dataDirHostPath": "/data/", "mon": {"count": 3}}
FOREIGN_FOLDERS = (Folder(mon="a", fsid=facts.FOREIGN_FSID, key="0" * 64),)
READY = {"conditions": [{"type": "Ready", "status": "True"}]}


def make_node(name):
    labels = {"kubernetes.io/hostname": name}
    return {"metadata": {"name": name, "labels": labels}, "status": READY}


class Cluster:
    """A CephCluster that has no daemons yet, with fake results for the search of its nodes.

    `mons` has the mon folders by node, and `looks` logs the nodes and purpose of each search.
    `fsid` is the one in the status, and `secret` is the cluster's own Secret.
    """

    def __init__(self, tmp_path, monkeypatch, *, fsid="", despite=""):
        metadata = {"name": "c", "namespace": "n", "uid": "u"}
        metadata["annotations"] = {"ceph-orchestrator/new-cluster-despite": despite}
        raw = {"metadata": metadata, "spec": SPEC, "status": {"ceph": {"fsid": fsid}}}
        self.runner = make_cluster_runner(tmp_path, lambda: raw)
        self.mons = {"a": FOREIGN_FOLDERS, "b": (), "c": ()}
        self.looks = []
        self.searching = threading.Event()
        self.secret = None
        self.runner._disks = SimpleNamespace(
            scan_pods=self.scan_pods, read_mon_folders=lambda _pods: self.mons, why_stuck={}
        )
        api = SimpleNamespace(secret=lambda _name: self.secret)
        monkeypatch.setattr(ClusterRunner, "_api", api)

    @contextmanager
    def scan_pods(self, names, purpose):
        self.looks.append((names, purpose))
        self.searching.set()
        yield {}

    def gather(self, searched=None):
        """Return the facts with foreign mons added. `searched` is an earlier search's result."""
        all_nodes = nodes.read(map(make_node, NAMES))
        host = {"mon_services": True, "binaries": facts.CEPH_PROGRAMS}
        answer = {"hosts": dict.fromkeys(NAMES, host), "cluster": None, "digests": {}}
        outcome = reports.build_outcome(all_nodes, answer, {})
        return self.runner._mon_search.add_foreign_mons(all_nodes, outcome, searched or {})


@pytest.fixture
def cluster(tmp_path, monkeypatch):
    return Cluster(tmp_path, monkeypatch)


def foreign_mons_by_node(outcome):
    """Return the mons of other clusters by node, or None for a node that was not searched."""
    return {name: report["host"].get("other_mons") for name, report in outcome.reports.items()}


def test_one_look_tells_of_all_nodes_that_get_a_mon(cluster):
    other_mons = foreign_mons_by_node(cluster.gather())
    foreign_mon = {"id": "a", "fsid": facts.FOREIGN_FSID, "path": "/data/mon-a"}
    assert other_mons == {"a": [foreign_mon], "b": [], "c": [], "d": None}
    assert cluster.looks == [(("a", "b", "c"), jobs.MON_SEARCH)]


def test_what_an_interrupted_creation_left_is_not_anothers(cluster):
    encoded_fsid = base64.b64encode(facts.FOREIGN_FSID.encode()).decode()
    cluster.secret = {"data": {"fsid": encoded_fsid}}
    assert foreign_mons_by_node(cluster.gather())["a"] == []


def test_a_node_that_did_not_tell_is_unknown_and_not_empty(cluster):
    del cluster.mons["b"]
    outcome = cluster.gather()
    assert not outcome.ok
    assert outcome.reports["b"]["host"]["reachable"] is False
    assert "no pod came up to look for mons" in outcome.reports["b"]["host"]["error"]
    assert "reachable" not in outcome.reports["a"]["host"]


@pytest.mark.parametrize(("despite", "search_count"), [("", 0), (facts.OUR_FSID, 1)])
def test_no_pod_starts_for_a_cluster_that_lost_its_identity_until_it_is_given_up(
    tmp_path, monkeypatch, despite, search_count
):
    cluster = Cluster(tmp_path, monkeypatch, fsid=facts.OUR_FSID, despite=despite)
    cluster.gather()
    assert len(cluster.looks) == search_count


@pytest.mark.parametrize(("answered", "search_count"), [("abc", 0), ("ab", 1), ("abd", 1)])
def test_an_early_search_counts_only_if_it_has_the_nodes_of_all_mons(
    cluster, answered, search_count
):
    other_mons = foreign_mons_by_node(
        cluster.gather({**dict.fromkeys(answered, ()), "a": FOREIGN_FOLDERS})
    )
    assert (len(other_mons["a"]), other_mons["c"], len(cluster.looks)) == (1, [], search_count)


def observe_with_image(cluster, monkeypatch, *, plausible, error="", check=lambda: None):
    """Run `observe`. The image check calls `check`, and then reports `error`."""
    runner = cluster.runner
    host = {"mon_services": True, "binaries": facts.CEPH_PROGRAMS}
    answer = {"hosts": dict.fromkeys(NAMES, host), "cluster": None, "digests": {}}
    vars(runner._disks).update(delete_jobs_and_pods=lambda: None, notes=dict)
    runner._images = SimpleNamespace(
        is_unchecked_but_plausible=lambda: plausible, image_error=lambda: check() or error
    )
    monkeypatch.setattr(runner, "_nodes", lambda: nodes.read(map(make_node, NAMES)))
    monkeypatch.setattr(runner, "_query_cluster", lambda *_arguments: answer)
    monkeypatch.setattr(runner, "_nodes_to_rescan", lambda *_arguments, **_options: [])
    return runner.observe()


def test_the_search_runs_while_the_image_is_checked_and_is_not_repeated(cluster, monkeypatch):
    def check():
        assert cluster.searching.wait(60)

    outcome = observe_with_image(cluster, monkeypatch, plausible=True, check=check)
    assert [mon["fsid"] for mon in foreign_mons_by_node(outcome)["a"]] == [facts.FOREIGN_FSID]
    assert len(cluster.looks) == 1


@pytest.mark.parametrize(
    ("plausible", "fsid", "search_count"),
    [(False, "", 0), (True, facts.OUR_FSID, 0), (True, "", 1)],
)
def test_a_refused_image_reaches_nodes_only_if_its_tag_was_wrong_and_the_cluster_is_new(
    tmp_path, monkeypatch, plausible, fsid, search_count
):
    """The search starts before the image is refused only for a new cluster and a plausible tag."""
    cluster = Cluster(tmp_path, monkeypatch, fsid=fsid)
    outcome = observe_with_image(cluster, monkeypatch, plausible=plausible, error="too old")
    assert ([failure.message for failure in outcome.failures], len(cluster.looks)) == (
        ["too old"],
        search_count,
    )
