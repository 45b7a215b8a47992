"""The first keys of a cluster must have a type that the Ceph in its image can read."""

from itertools import product

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph import cephx_keys, keyring
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.pods import versions

from orchestrator.planning.upgrades import known_versions, releases


@pytest.mark.parametrize(
    ("version", "expected"),
    [("18.2.7", True), ("19.2.6", False), ("20.2.3", True), ("20.2.4", False), ("", False)],
)
def test_older_images_know_only_aes(version, expected):
    detected = {"data": {"image": "ceph", "stdout": f"ceph version {version}"}}
    assert versions.supports_only_aes_keys("ceph", detected) is expected


def test_the_module_agrees_with_the_table_of_versions_which_it_cannot_import():
    """The Ansible module has its own copy of `KEY_TYPES`, the versions with newer key types."""
    for version in product(releases.NAMES, [2], range(16)):
        detected = {"image": "ceph", "stdout": f"ceph version {releases.format_version(version)}"}
        is_older = version not in known_versions.KEY_TYPES
        assert versions.supports_only_aes_keys("ceph", {"data": detected}) is is_older


def test_they_get_two_different_keys_of_that_type():
    """For an image that knows only AES, the mon key and the admin key are distinct AES keys."""
    offer = keyring.generate_identity("", "", only_aes=True)
    keys = {offer["mon_key"], offer["admin_key"]}
    assert [cephx_keys.type_of(key) for key in keys] == ["aes", "aes"]
