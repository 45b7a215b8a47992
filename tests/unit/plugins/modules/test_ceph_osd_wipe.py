"""Test which devices belong to the OSD that is wiped."""

from types import SimpleNamespace

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.modules import ceph_osd_wipe


def tags(cluster, osd, kind):
    return [f"ceph.cluster_fsid={cluster}", f"ceph.osd_fsid={osd}", f"ceph.type={kind}"]


@pytest.mark.parametrize(("data", "more"), [(False, []), (True, ["/dev/slow/a"])])
def test_other_osds_and_clusters_keep_their_volumes(data, more):
    volumes = {
        "slow/a": tags("ours", "a", "block"),
        "fast/a": tags("ours", "a", "db"),
        "fast/b": tags("ours", "b", "db"),
        "fast/c": tags("theirs", "a", "db"),
    }
    given = {"fsid": "ours", "uuid": "a", "data": data}
    assert ceph_osd_wipe.volumes_to_wipe(volumes, given) == ["/dev/fast/a", *more]


@pytest.mark.parametrize(("data", "more"), [(False, []), (True, ["data"])])
def test_a_disk_is_found_by_its_uuid_and_not_by_its_id(data, more):
    found = [
        SimpleNamespace(path=path, osd={"id": osd, "uuid": uuid}, holders=())
        for path, osd, uuid in (("db", -1, "a"), ("data", 2, "a"), ("successor", 2, "b"))
    ]
    assert ceph_osd_wipe.devices_to_wipe(found, {"uuid": "a", "data": data}) == ["db", *more]


@pytest.mark.parametrize(
    ("content", "inside", "named_by", "expected"),
    [
        ("crypto_LUKS", "a", "", {"/dev/sdc1": ["/dev/mapper/open"]}),
        ("crypto_LUKS", "", "a", {"/dev/sdc1": []}),
        ("crypto_LUKS", "b", "a", {}),
        ("crypto_LUKS", "", "ab", {}),
        ("crypto_LUKS", "", "", {}),
        ("LVM2_member", "", "a", {}),
    ],
)
def test_an_encrypted_partition_is_wiped_only_with_proof(content, inside, named_by, expected):
    partition = SimpleNamespace(
        name="sdc1",
        path="/dev/sdc1",
        parent="sdc",
        is_partition=True,
        filesystem=content,
        links=("/dev/disk/by-partuuid/0a1b2c3d-01",),
        osd=None,
    )
    opened = SimpleNamespace(
        path="/dev/mapper/open",
        parent="sdc1",
        is_partition=False,
        osd={"id": -1, "uuid": inside},
        holders=(),
    )
    volumes = {osd: [*tags("ours", osd, "block"), "ceph.db_uuid=0a1b2c3d-01"] for osd in named_by}
    found = [partition, opened] if inside else [partition]
    assert ceph_osd_wipe.encrypted_partitions(found, volumes, "a") == expected
