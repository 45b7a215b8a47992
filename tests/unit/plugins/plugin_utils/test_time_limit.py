"""Test when the action of `ceph_host_info` runs its module a second time."""

from types import SimpleNamespace

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.plugin_utils import time_limit

DIED = {"failed": True, "module_stdout": "", "module_stderr": "Segmentation fault"}
REFUSED = {"failed": True, "msg": "The disks of this host cannot be listed"}
FACTS = {"host": {}}
QUERY = {"release": "20"}


@pytest.mark.parametrize("timeout", [0, 120])
@pytest.mark.parametrize(
    ("query", "results"),
    [
        (QUERY, [DIED, FACTS]),
        (QUERY, [DIED, DIED]),
        (QUERY, [REFUSED]),
        (QUERY, [FACTS]),
        ({}, [DIED]),
    ],
)
def test_only_a_module_that_dies_after_a_query_runs_again(monkeypatch, timeout, query, results):
    unused_results = list(results)
    monkeypatch.setattr(time_limit.Normal, "run", lambda *_: unused_results.pop(0))
    action = object.__new__(time_limit.FactGathering)
    action._task = SimpleNamespace(args={"package_query": query, "timeout": timeout}, timeout=0)

    assert action.run() == results[-1]
    assert unused_results == []
