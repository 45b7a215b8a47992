"""New pools follow the CRUSH root of the cluster, and no pool moves because of it.

`root` is the crushRoot of the CephCluster in the manifests, and the root of the hosts in the facts.
A pool with an empty `owner` tag is not ours, and `stored` is its size in bytes.
"""

from dataclasses import replace

import pytest

from orchestrator.kinds import all_resources
from orchestrator.kinds.pools import crush_roots
from tests.fakes.pools import (
    IMAGES_POOL,
    IMAGES_RULE,
    POOL_NAME_BY_KIND,
    facts_with_pools,
    objects_with_pool_settings,
)


def planned_crush_roots(wanted, facts):
    """Return the CRUSH roots of the pools that the plan creates or changes. Nothing may block."""
    plans = all_resources.plan_each_kind(wanted, facts)
    assert [reason for plan in plans for reason in plan.blocked] == []
    variables = (plan.roles.get("pools", {}) for plan in plans)
    return {
        pool["root"]
        for role_variables in variables
        for pool in role_variables.get("pools_wanted", ())
    }


@pytest.mark.parametrize("kind", POOL_NAME_BY_KIND)
def test_new_pools_get_the_root_of_the_cluster(kind):
    assert planned_crush_roots(
        objects_with_pool_settings(kind, {}, root="fast"), facts_with_pools(root="fast")
    ) == {"fast"}


def test_they_stay_with_hosts_that_never_went_there():
    """New pools use the root `default` if the hosts are still there and not in crushRoot."""
    assert planned_crush_roots(
        objects_with_pool_settings("CephBlockPool", {}, root="fast"), facts_with_pools()
    ) == {"default"}


def test_a_pool_of_rook_in_that_root_is_taken_over():
    facts = facts_with_pools(
        replace(IMAGES_POOL, owner=""),
        root="fast",
        crush_rules=(replace(IMAGES_RULE, root="fast"),),
    )
    assert planned_crush_roots(
        objects_with_pool_settings("CephBlockPool", {}, root="fast"), facts
    ) == {"fast"}


@pytest.mark.parametrize(("pool_root", "moves_to"), [("", set()), ("fast", {"fast"})])
def test_a_pool_moves_only_if_it_names_the_root_itself(pool_root, moves_to):
    wanted = objects_with_pool_settings(
        "CephBlockPool", {"enableCrushUpdates": True, "crushRoot": pool_root}, root="fast"
    )
    assert planned_crush_roots(wanted, facts_with_pools(IMAGES_POOL, root="fast")) == moves_to


@pytest.mark.parametrize(
    ("hosts_in", "size", "roles"),
    [
        ("fast", 0, {"pools": {"pools_rule_roots": {"replicated_rule": "fast"}}}),
        ("fast", 1, {}),
        ("default", 0, {}),
    ],
)
def test_cephs_own_rule_follows_if_no_data_moves(hosts_in, size, roles):
    """`replicated_rule` moves to the new root only if the hosts are there and its pools empty."""
    rule = replace(IMAGES_RULE, name="replicated_rule")
    pool = replace(IMAGES_POOL, name=".mgr", rule=rule.name, stored=size)
    facts = facts_with_pools(pool, root=hosts_in, crush_rules=(rule,))
    assert crush_roots.plan_default_rule("fast", facts.cluster).roles == roles
