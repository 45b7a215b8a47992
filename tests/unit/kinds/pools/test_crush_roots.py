"""New pools follow the CRUSH root of the cluster, and no pool moves because of it.

`described(kind, pool settings, root)` returns a manifest's resources, with `root` as the
CephCluster's crushRoot. `stored(*pools, root)` returns facts in which the hosts are under `root`.
OWNERS has the kinds with pools. IMAGES is a pool with the CRUSH rule RULE, in the root `default`. A
pool with an empty `owner` tag is not ours, and `stored` of a pool is its bytes.
"""

from dataclasses import replace

import pytest

from orchestrator.kinds import all_resources
from orchestrator.kinds.pools import crush_roots
from tests.fakes.pools import IMAGES, OWNERS, RULE, described, stored


def roots(wanted, facts):
    """Return the CRUSH roots of the pools that the plan creates or changes. Nothing may block."""
    plans = all_resources.plan_each_kind(wanted, facts)
    assert [reason for plan in plans for reason in plan.blocked] == []
    variables = (plan.roles.get("pools", {}) for plan in plans)
    return {pool["root"] for given in variables for pool in given.get("pools_wanted", ())}


@pytest.mark.parametrize("kind", OWNERS)
def test_new_pools_get_the_root_of_the_cluster(kind):
    assert roots(described(kind, {}, root="fast"), stored(root="fast")) == {"fast"}


def test_they_stay_with_hosts_that_never_went_there():
    """New pools use the root `default` if the hosts are still there and not in crushRoot."""
    assert roots(described("CephBlockPool", {}, root="fast"), stored()) == {"default"}


def test_a_pool_of_rook_in_that_root_is_taken_over():
    facts = stored(
        replace(IMAGES, owner=""), root="fast", crush_rules=(replace(RULE, root="fast"),)
    )
    assert roots(described("CephBlockPool", {}, root="fast"), facts) == {"fast"}


@pytest.mark.parametrize(("own", "moves_to"), [("", set()), ("fast", {"fast"})])
def test_a_pool_moves_only_if_it_names_the_root_itself(own, moves_to):
    wanted = described("CephBlockPool", {"enableCrushUpdates": True, "crushRoot": own}, root="fast")
    assert roots(wanted, stored(IMAGES, root="fast")) == moves_to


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
    rule = replace(RULE, name="replicated_rule")
    pool = replace(IMAGES, name=".mgr", rule=rule.name, stored=size)
    facts = stored(pool, root=hosts_in, crush_rules=(rule,))
    assert crush_roots.plan_default_rule("fast", facts.cluster).roles == roles
