"""Test how an NFS export that Ceph lists is compared with an export in the manifest.

`exports.to_apply_format` converts a manifest's export to Ceph's JSON format. `BLOCK` is an export
as the mgr stores it. `has_caps` and `has_key` say whether its Ceph user has enough caps, and the
same key.
"""

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.nfs import exports

WANTED_EXPORT = {
    "pseudo_path": "/files",
    "filesystem": "files",
    "path": "/",
    "read_only": False,
    "squash": "none",
    "clients": [],
    "security_types": [],
}
LISTED_EXPORT = {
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
    """`told` has the expected messages. `moves` says whether another directory is exported."""
    wanted = exports.to_apply_format(WANTED_EXPORT | change)

    assert (
        exports.differences(LISTED_EXPORT, wanted),
        exports.changes_directory(LISTED_EXPORT, wanted),
    ) == (
        told,
        moves,
    )


def test_with_clients_nobody_else_has_access():
    document = exports.to_apply_format(WANTED_EXPORT | {"clients": ["192.0.2.7"], "squash": "root"})

    assert document["access_type"] == "none"
    assert document["clients"] == [
        {"addresses": ["192.0.2.7"], "access_type": "RW", "squash": "root"}
    ]


BLOCK = """EXPORT {
    FSAL { name = "CEPH"; user_id = "nfs.1"; filesystem = "files"; secret_access_key = "AQ/x=="; }
    CLIENT { clients = 192.0.2.0/24, *.example.com; access_type = "RO"; squash = "root"; }
    path = "/"; pseudo = "/files"; access_type = "none"; squash = "none";
    protocols = 3, 4; SecType = "sys", "krb5";
}"""


def auth_list(key="", **caps):
    """Return the output of `ceph auth ls` with the export's user."""
    return {"auth_dump": [{"entity": "client.nfs.1", "key": key, "caps": caps}]}


@pytest.mark.parametrize(
    ("access", "cap", "suffices"),
    [
        ("RW", "allow rw path=/", True),
        ("RW", "allow *", True),
        ("RW", "allow r path=/rw", False),
        ("RO", "allow r", True),
        ("RO", "", False),
    ],
)
def test_the_user_must_be_able_to_do_what_the_export_allows(access, cap, suffices):
    users = auth_list(mon="allow r", osd="allow rw tag cephfs data=files", mds=cap)
    assert exports.parse([BLOCK.replace("RO", access)], users)["/files"]["has_caps"] is suffices


@pytest.mark.parametrize(("key", "has_key"), [("AQ/x==", True), ("other", False)])
def test_a_block_of_the_mgr_is_read_without_its_key(key, has_key):
    rights = {"clients": ["192.0.2.0/24", "*.example.com"], "read_only": True, "squash": "root"}
    wanted = exports.to_apply_format(WANTED_EXPORT | rights | {"security_types": ["sys", "krb5"]})

    stored = exports.parse([BLOCK, "} ; { x"], auth_list(key))["/files"]

    assert (exports.differences(stored, wanted), stored["has_key"]) == ([], has_key)
    assert "AQ/x" not in str(stored)


@pytest.mark.parametrize(
    ("path", "expected"),
    [("/a/b/c/d", ("/a/b", "/y/c/d")), ("/a/b", ("/a", "/b")), ("/ab", ("", ""))],
)
def test_a_nested_export_appears_in_the_nearest_one_above(path, expected):
    """The result is the parent's pseudo path, and the CephFS directory of the mount point."""
    assert exports.mount_point(path, {"/a": {"path": "/"}, "/a/b": {"path": "/y"}}) == expected
