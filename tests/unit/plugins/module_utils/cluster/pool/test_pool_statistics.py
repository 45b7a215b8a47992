"""Test the option that lists the pools for which RBD image statistics are collected."""

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster.pool import (
    pool_statistics,
)


@pytest.mark.parametrize(
    ("present", "wanted", "sent"),
    [
        ("", {"images": True}, ["config set images"]),
        ("by-hand", {"images": True}, ["config set by-hand,images"]),
        ("by-hand; images", {"images": False}, ["config set by-hand"]),
        ('"images"', {"images": False}, ["config set ", "config rm "]),
        ("images", {"images": True}, []),
        ("by-hand", {"images": False}, []),
    ],
)
def test_only_the_named_pools_change(present, wanted, sent):
    """`present` is the option's value. `wanted` says for each pool whether it must be listed."""
    commands = pool_statistics.commands(present, wanted)
    assert [
        f"{command.prefix} {command.arguments.get('value', '')}" for command in commands
    ] == sent
