"""Rare CRUSH rules disturb no reader.

The first step of RULE has only a numeric `opcode`, and no `op`.
"""

from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster.osds import (
    failure_domains,
)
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


def test_osds_restart_by_host_if_the_rule_picks_several_in_each():
    """`domain` returns the OSDs that share the failure domain of osd.0."""
    steps = [{"op": "choosemsr", "num": 4, "type": kind} for kind in ("host", "osd")]
    osds = [{"id": osd, "type": "osd"} for osd in (0, 1)]
    tree = {"nodes": [{"id": -2, "type": "host", "children": [0, 1]}, *osds]}
    rule = {"rule_id": 0, "steps": [RULE["steps"][1], *steps]}
    assert failure_domains.Crush(tree, [rule]).domain(0, [0]) == {0, 1}
