"""Test the option that lists the pools for which RBD image statistics are collected."""

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster.pool import (
    pool_statistics,
)


@pytest.mark.parametrize(
    ("option_value", "must_be_listed", "expected_commands"),
    [
        pytest.param("", {"images": True}, ["config set images"], id="the first pool is added"),
        pytest.param(
            "by-hand",
            {"images": True},
            ["config set by-hand,images"],
            id="adding keeps other pools",
        ),
        pytest.param(
            "by-hand; images",
            {"images": False},
            ["config set by-hand"],
            id="removing keeps other pools",
        ),
        # A running mgr does not notice the removal of an option, so the option is emptied first.
        pytest.param(
            '"images"',
            {"images": False},
            ["config set ", "config rm "],
            id="the last pool is removed",
        ),
        pytest.param("images", {"images": True}, [], id="already listed"),
        pytest.param("by-hand", {"images": False}, [], id="already not listed"),
    ],
)
def test_only_the_named_pools_change(option_value, must_be_listed, expected_commands):
    commands = pool_statistics.commands(option_value, must_be_listed)
    assert [
        f"{command.prefix} {command.arguments.get('value', '')}" for command in commands
    ] == expected_commands
