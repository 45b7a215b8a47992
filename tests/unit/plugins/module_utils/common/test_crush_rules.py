"""A step that Ceph dumps without a name disturbs no reader of a rule."""

from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster.pool import pools
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.views import cluster_view

RULE = {
    "rule_id": 0,
    "rule_name": "rare",
    "steps": [
        {"opcode": 12, "arg1": 1, "arg2": 0},
        {"op": "take", "item": -1, "item_name": "default"},
        {"op": "chooseleaf_firstn", "num": 0, "type": "host"},
        {"op": "emit"},
    ],
}


def test_the_rule_still_has_its_failure_domain():
    assert cluster_view.failure_domains({"pools": [{"crush_rule": 0}]}, [RULE]) == ["host"]
    assert pools.rules([RULE])[0]["failure_domain"] == "host"
