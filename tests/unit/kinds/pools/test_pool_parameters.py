"""The plan lists a pool's parameter exactly if the module sends it to Ceph.

A change's `differs` lists the settings that it changes. `pool_setup.commands` returns the Ansible
module's commands to Ceph, and MATCHING_MODULE_INPUT is the module input that matches IMAGES_POOL.
"""

from dataclasses import asdict, replace

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster.pool import pool_setup

from tests.unit.kinds.pools.test_pool_planning import IMAGES_POOL, plan_pool, pool_facts

MATCHING_MODULE_INPUT = {
    "name": "images",
    "size": 3,
    "data_chunks": 0,
    "rule": "",
    "application": "rbd",
    "owner": IMAGES_POOL.owner,
    "max_bytes": None,
    "max_objects": None,
}


@pytest.mark.parametrize(
    ("name", "wanted", "current", "is_set"),
    [
        ("compression_mode", "unset", None, False),
        ("compression_mode", "unset", "force", True),
        ("compression_mode", "none", None, True),
        ("compression_mode", "force", "force", False),
        ("compression_algorithm", "unset", None, False),
        ("csum_type", "unset", None, False),
        ("csum_type", "crc32c", "xxhash32", True),
        ("target_size_ratio", "0", None, False),
        ("target_size_ratio", "0", "0.5", True),
        ("target_size_ratio", ".50", "0.5", False),
        ("target_size_bytes", "1Gi", "1073741824", False),
        ("target_size_bytes", "1Gi", None, True),
        ("bulk", "true", "1", False),
        ("bulk", "false", None, False),
        ("bulk", "true", "0", True),
        ("pg_autoscale_mode", "off", "on", True),
        ("min_size", "2", "2", False),
        ("crush_rule", "images", None, False),
    ],
)
def test_plan_and_module_agree(name, wanted, current, is_set):
    pool = replace(IMAGES_POOL, parameters={} if current is None else {name: current})
    expected = [(name, wanted)] if is_set else []

    plan = plan_pool({"parameters": {name: wanted}}, pool_facts(pool))
    commands = pool_setup.commands(
        {**MATCHING_MODULE_INPUT, "parameters": {name: wanted}}, asdict(pool), ()
    )

    deltas = [delta for change in plan.changes for delta in change.differs]
    assert [(delta.name, delta.wanted) for delta in deltas] == expected
    assert [(sent.arguments["var"], sent.arguments["val"]) for sent in commands] == expected
