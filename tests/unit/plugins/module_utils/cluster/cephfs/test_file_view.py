"""The facts say how many servers watch the list of exports, unless Ceph does not tell in time."""

import errno

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph.ceph_client import (
    CephError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster.cephfs import file_view
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common.managed_file import (
    HostError,
)

WATCHER = "watcher=10.0.0.1:0/1 client.4 cookie=9\n"


def gather(monkeypatch, listing, *, pool_answers=True, seconds=15.0):
    """Return the facts of two NFS clusters, and the time limit of each call of `rados`.

    `listing` is what `rados` prints or raises. If it raises, it has used up its time.
    """
    clock, limits = [0.0], []

    class Client:
        def call(self, _read, **_):
            if not pool_answers:
                raise CephError(errno.ETIMEDOUT, "no answer")
            return {"a": {"exports": {}}, "b": {"exports": {}}}

    def run(_argv, limit):
        limits.append(limit)
        if isinstance(listing, HostError):
            clock[0] += limit
            raise listing
        return listing

    monkeypatch.setattr("time.monotonic", lambda: clock[0])
    monkeypatch.setattr(file_view.program, "run", run)
    monkeypatch.setattr(file_view.managed_resources, "parse_records", dict)
    answers = {
        "made objects": {"CephNFS/a": "", "CephNFS/b": ""},
        "status": {"health": {"checks": {}}},
        "osd dump": {"pools": [{"pool_name": ".nfs"}]},
        "fs dump": {"filesystems": []},
        "auth ls": {},
    }
    return file_view.query(Client(), answers, seconds), limits


@pytest.mark.parametrize("count", [0, 1, 2])
def test_the_watchers_are_counted(monkeypatch, count):
    section, _ = gather(monkeypatch, WATCHER * count)
    assert [cluster["watchers"] for cluster in section["nfs"].values()] == [count, count]


@pytest.mark.parametrize(("seconds", "limit"), [(15.0, 3.0), (1.0, 1.0)])
def test_a_count_that_hangs_is_unknown_and_costs_one_short_wait(monkeypatch, seconds, limit):
    section, limits = gather(monkeypatch, HostError("not finished"), seconds=seconds)
    assert (section, limits) == ({"nfs": {"a": {"exports": {}}, "b": {"exports": {}}}}, [limit])


def test_a_pool_that_does_not_answer_is_not_asked_again(monkeypatch):
    assert gather(monkeypatch, "", pool_answers=False) == ({"nfs_error": "no answer"}, [])
