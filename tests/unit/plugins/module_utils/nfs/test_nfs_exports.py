"""Test how an NFS export that Ceph lists is compared with an export in the manifest."""

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.nfs import exports

WANTED = {
    "pseudo_path": "/files",
    "filesystem": "files",
    "path": "/",
    "read_only": False,
    "squash": "none",
    "clients": [],
    "security_types": [],
}
LISTED = {
    "export_id": 1,
    "path": "/",
    "pseudo": "/files",
    "access_type": "RW",
    "squash": "no_root_squash",
    "fsal": {"name": "CEPH", "user_id": "nfs.shares.files.1", "fs_name": "files"},
    "clients": [],
}


@pytest.mark.parametrize(
    ("change", "told", "moves"),
    [
        ({}, [], False),
        (
            {"read_only": True},
            ["access: ro with squash none instead of rw with squash none"],
            False,
        ),
        ({"security_types": ["krb5"]}, ["security types: krb5 instead of none"], False),
        ({"path": "/a"}, ["path: /a instead of /"], True),
        ({"filesystem": "b"}, ["filesystem: b instead of files"], True),
    ],
)
def test_differences_are_named(change, told, moves):
    wanted = exports.document(WANTED | change)

    assert (exports.differences(LISTED, wanted), exports.moves(LISTED, wanted)) == (told, moves)


def test_with_clients_nobody_else_has_access():
    found = exports.document(WANTED | {"clients": ["192.0.2.7"], "squash": "root"})

    assert found["access_type"] == "none"
    assert found["clients"] == [{"addresses": ["192.0.2.7"], "access_type": "RW", "squash": "root"}]
