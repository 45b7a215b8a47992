"""An eviction gives a running server I/O errors, so each doubt must prevent it.

SESSIONS maps the id of each MDS session to its client's metadata. Only DEAD and RUNNING are servers
of the NFS cluster `shares`. A server counts as running if it is connected to a mon.
"""

import json

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph.ceph_client import (
    CephError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster.cephfs import (
    dead_sessions,
)

SERVER = {"entity_id": "nfs.shares.files.5f6c8527", "uuid": "ganesha-0xd0a8979426ad2f2f"}
DEAD, RUNNING = 1, 2
SESSIONS = {
    DEAD: SERVER,
    RUNNING: SERVER,
    3: {**SERVER, "entity_id": "nfs.shares-2.1"},
    4: {"entity_id": SERVER["entity_id"]},
    5: {},
}


class Ceph:
    """A fake cluster. `clients` has the ids connected to each mon, and `pauses` the sleeps."""

    def __init__(self):
        self.clients = {"mon.a": [], "mon.b": [RUNNING]}
        self.quorum = {"quorum_names": ["a", "b"], "quorum_age": 600, "election_epoch": 4}
        self.evicted, self.pauses = [], []

    def command(self, prefix, target="mon"):
        mdsmap = {"fs_name": "files", "info": {"gid_1": {"rank": 0, "state": "up:active"}}}
        return {
            "fs dump": {"filesystems": [{"mdsmap": mdsmap}]},
            "quorum_status": {**self.quorum, "monmap": {"mons": list(self.clients)}},
            "sessions": [{"global_id": number} for number in self.clients.get(target, ())],
        }[prefix]

    def call(self, work):
        """Stand in for a command to the MDS: note the sessions to evict, and list all sessions."""
        self.evicted += json.loads(work.keywords["command"]).get("filters", ())
        return [{"id": number, "client_metadata": about} for number, about in SESSIONS.items()]


@pytest.fixture
def ceph(monkeypatch):
    fake = Ceph()
    monkeypatch.setattr(dead_sessions.time, "sleep", fake.pauses.append)
    return fake


def evict(ceph, *, check=False):
    """Evict the dead sessions of `shares`, and return the commands. `check` is check mode."""
    return dead_sessions.evict(ceph, ["shares"], check=check)


@pytest.mark.parametrize(("check", "evicted"), [(False, ["id=1"]), (True, [])])
def test_only_a_dead_server_of_this_cluster_is_evicted(ceph, check, evicted):
    assert evict(ceph, check=check) == ["tell mds.files:0 client evict id=1"]
    assert ceph.evicted == evicted


def test_nobody_waits_if_all_servers_run(ceph):
    ceph.clients["mon.a"].append(DEAD)
    assert evict(ceph) == ceph.pauses == []


def test_a_server_that_moves_to_another_mon_stays(ceph, monkeypatch):
    monkeypatch.setattr(dead_sessions.time, "sleep", lambda _: ceph.clients["mon.a"].append(DEAD))
    assert evict(ceph) == []


def test_servers_get_time_to_find_a_new_quorum(ceph):
    """The quorum must be 45 seconds old."""
    ceph.quorum["quorum_age"] = 5
    evict(ceph)
    assert ceph.pauses == [40]


def test_a_server_may_be_connected_to_a_mon_that_is_down(ceph):
    ceph.quorum["quorum_names"] = ["a"]
    with pytest.raises(CephError, match="out of quorum"):
        evict(ceph)
    assert ceph.evicted == []


def test_an_election_makes_the_answers_useless(ceph, monkeypatch):
    monkeypatch.setattr(dead_sessions.time, "sleep", lambda _: ceph.quorum.update(election_epoch=6))
    with pytest.raises(CephError, match="election"):
        evict(ceph)
    assert ceph.evicted == []
