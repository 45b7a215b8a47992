"""A command that could not start in a pod is reported with the API server's words."""

from unittest import mock

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import pod_commands


def test_a_failed_exec_is_not_taken_for_an_exit_code():
    class Session(mock.Mock):
        returncode = property(lambda _self: int("Internal error occurred: no such container"))

    with pytest.raises(OSError, match=r"^Internal error occurred: no such container$"):
        pod_commands._exchange(Session(is_open=lambda: False), b"")
