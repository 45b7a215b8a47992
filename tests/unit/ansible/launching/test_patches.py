"""Ansible is patched only in tested releases. The collection's `in_process` has the same list."""

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.plugin_utils import in_process

from orchestrator.ansible.launching import patches
from orchestrator.ansible.launching.patches import Patches


@pytest.mark.parametrize(
    ("version", "expected"),
    [
        ("2.16.14", Patches.NONE),
        ("2.19.15", Patches.CACHES | Patches.WORKERS),
        ("2.21.3", Patches.NONE),
        ("2.22.0", Patches.CACHES),
        ("2.23.0rc1", Patches.NONE),
        ("2.190.0", Patches.NONE),
    ],
)
def test_only_tested_releases_are_patched(version, expected):
    assert patches.for_release(version, {}) == expected


def test_the_collection_has_the_same_releases_and_the_same_switch():
    assert [release.rstrip(".") for release in in_process.TESTED] == list(patches.TESTED)
    assert in_process.SWITCH == patches.SWITCH
