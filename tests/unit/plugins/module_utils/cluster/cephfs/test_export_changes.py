"""A change that the mgr refuses leaves the export as it was.

WANTED_EXPORT is the desired export /files, and LISTED_EXPORT is that export as the mgr lists it.
"""

import errno
import json

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph.ceph_client import (
    CephError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster.cephfs import (
    export_changes,
)

from tests.unit.plugins.module_utils.nfs.test_nfs_exports import LISTED_EXPORT, WANTED_EXPORT


class RefusingMgr:
    """Exports only the directory `/`."""

    def __init__(self):
        self.exports = [LISTED_EXPORT]

    def command(self, prefix, inbuf=b"", **_):
        if prefix == "nfs export rm":
            self.exports = []
        if prefix == "nfs export apply":
            if json.loads(inbuf)["path"] != "/":
                raise CephError(errno.EAGAIN, "earmark has already been set by smb")
            self.exports = [json.loads(inbuf)]
        return {
            "fs dump": {"filesystems": [{"id": 1, "mdsmap": {"fs_name": "files"}}]},
            "auth ls": {"auth_dump": []},
            "nfs export ls": self.exports,
        }.get(prefix, {})

    def call(self, _work):
        """Stand in for the directory's creation: return its inode, and that it is not new."""
        return 5, False


def test_the_former_export_comes_back_with_its_id(monkeypatch):
    monkeypatch.setattr("time.sleep", lambda _: None)
    mgr = RefusingMgr()
    moved = WANTED_EXPORT | {"path": "/smb", "state": "present", "take_over": False}

    failures = list(map(str, export_changes.Exports(mgr, "shares", check=False).reconcile([moved])))

    assert failures == ["export /files of shares: earmark has already been set by smb"]
    assert [(export["export_id"], export["path"]) for export in mgr.exports] == [(1, "/")]


def test_a_security_type_that_ceph_19_2_3_lists_as_text_comes_back_as_a_list(monkeypatch):
    monkeypatch.setattr("time.sleep", lambda _: None)
    mgr = RefusingMgr()
    mgr.exports = [LISTED_EXPORT | {"sectype": "krb5"}]
    moved = WANTED_EXPORT | {"path": "/smb", "state": "present", "take_over": False}

    list(export_changes.Exports(mgr, "shares", check=False).reconcile([moved]))

    assert [export["sectype"] for export in mgr.exports] == [["krb5"]]


@pytest.mark.parametrize("state", ["present", "absent"])
@pytest.mark.parametrize(
    ("servers", "watchers", "restarts"), [(1, 0, True), (2, 1, True), (2, 2, False), (0, 0, False)]
)
def test_servers_that_hear_of_no_change_are_restarted(
    monkeypatch, *, state, servers, watchers, restarts
):
    monkeypatch.setattr("time.sleep", lambda _: None)
    listing = "watcher=10.0.0.1:0/1 client.4 cookie=9\n" * watchers
    monkeypatch.setattr(export_changes.program, "run", lambda *_: listing)
    records = []
    monkeypatch.setattr(
        export_changes.managed_resources, "write_record", lambda _, kind, *__: records.append(kind)
    )
    export = WANTED_EXPORT | {"path": "/smb", "take_over": False}

    exports = export_changes.Exports(RefusingMgr(), "shares", check=False)
    list(exports.reconcile([export | {"state": state, "servers": servers}]))

    assert (export_changes.REMOUNT in records) == restarts
