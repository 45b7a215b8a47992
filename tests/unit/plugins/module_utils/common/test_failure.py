"""How a module reports several objects that have failed."""

from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import failure


def test_a_cause_stands_once_with_all_its_objects():
    causes = {"pool a": "timed out", "pool b": "too few OSDs", "pool c": "timed out"}
    result = failure.report([failure.Failure(*one) for one in causes.items()])
    assert result["msg"] == "pool a, pool c: timed out; pool b: too few OSDs"
    assert {one["object"]: one["message"] for one in result["failures"]} == causes
