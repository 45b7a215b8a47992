"""With Ceph 20.2.0, CSI drivers never read from the nearest OSD, because data could be lost."""

import pytest

from orchestrator.planning.services import read_affinity
from tests.fakes import facts

READ_AFFINITY_SPEC = {"csi": {"readAffinity": {"enabled": True}, "skipUserCreation": False}}


@pytest.mark.parametrize(
    ("version", "expected_csi"),
    [
        ("20.2.0", {"skipUserCreation": False}),
        ("20.2.1", READ_AFFINITY_SPEC["csi"]),
        ("", READ_AFFINITY_SPEC["csi"]),
    ],
)
def test_only_the_unsafe_release_goes_without_it(version, expected_csi):
    """`readAffinity` is removed from the manifest only for Ceph 20.2.0."""
    cluster = {"metadata": {"name": "c1"}, "spec": READ_AFFINITY_SPEC}
    assert read_affinity.remove_if_unsafe(cluster, version) == {
        **cluster,
        "spec": {"csi": expected_csi},
    }


@pytest.mark.parametrize(
    ("spec_fields", "version", "pods", "notice_codes"),
    [
        (READ_AFFINITY_SPEC, "20.2.0", True, ["ReadAffinityUnsafe"]),
        (READ_AFFINITY_SPEC, "20.2.1", True, []),
        (READ_AFFINITY_SPEC, "20.2.0", False, []),
        ({}, "20.2.0", True, []),
    ],
)
def test_the_user_learns_of_it(spec_fields, version, pods, notice_codes):
    """A notice appears if read affinity is requested in Kubernetes with the unsafe version."""
    host = facts.host("store-a", ceph_version=version, pods=pods)
    notices = read_affinity.notices(facts.make_spec(**spec_fields), [host])
    assert [notice.code for notice in notices] == notice_codes
