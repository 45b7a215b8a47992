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


@pytest.mark.parametrize(
    ("lost_watch", "is_refused", "restarts"),
    [(True, False, True), (False, False, False), (True, True, False)],
)
def test_servers_that_have_lost_their_watch_restart_only_for_a_change_that_was_made(
    monkeypatch, *, lost_watch, is_refused, restarts
):
    """A refused export is tried in every pass, and must not restart the servers each time."""
    records = []
    monkeypatch.setattr(
        export_changes.managed_resources, "write_record", lambda _, kind, *__: records.append(kind)
    )
    mgr = RefusingMgr()
    mgr.exports = []
    export = WANTED_EXPORT | {"state": "present", "take_over": False, "servers": 0, "record": "1"}
    export |= {"path": "/smb" if is_refused else "/", "lost_watch": lost_watch}

    failures = list(export_changes.Exports(mgr, "shares", check=False).reconcile([export]))

    assert (bool(failures), export_changes.REMOUNT in records) == (is_refused, restarts)


@pytest.mark.parametrize("lost_watch", [False, True])
def test_a_removal_restarts_servers_that_have_lost_their_watch(monkeypatch, lost_watch):
    records = []
    resources = export_changes.managed_resources
    monkeypatch.setattr(resources, "write_record", lambda _, kind, *__: records.append(kind))
    monkeypatch.setattr(resources, "parse_records", lambda _: {"NfsExport/shares/files": "1-0"})
    mgr = RefusingMgr()
    removal = {"pseudo_path": "/files", "state": "absent", "lost_watch": lost_watch}

    failures = list(export_changes.Exports(mgr, "shares", check=False).reconcile([removal]))

    assert (failures, mgr.exports, export_changes.REMOUNT in records) == ([], [], lost_watch)
