"""Test that a real refusal is not taken for the answer to a repeated command."""

import errno

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph import repeated_commands


@pytest.mark.parametrize(("error", "done"), [(errno.EEXIST, True), (errno.EAGAIN, False)])
def test_a_directory_that_is_being_removed_is_not_mirrored(error, done):
    def ask(_prefix, **_arguments):
        return {"state": "mapped"}

    given = {"fs_name": "f", "path": "/a"}
    assert repeated_commands.has_taken_effect(ask, "fs snapshot mirror add", given, error) is done
