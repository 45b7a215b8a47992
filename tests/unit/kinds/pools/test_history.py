"""Lost pools, namespaces and users are called new, and dropped settings of a pool go back.

POOL_NAME_BY_KIND maps each kind with pools to one of them. IMAGES_POOL is the block pool, id 1.

The facts have our records in the mons. In `intents`, `earlier/pool/<name>` has the `id` of the
created pool, and for each setting its value `before` us and the values that are `ours`. In `made`,
`NewPool/<name>` marks a creation that has begun, and a namespace has its pool's id, after `new-` if
it is unfinished. `owned` lists the Ceph users that we created.
"""

from dataclasses import replace

import pytest

from orchestrator.kinds import all_resources
from orchestrator.kinds.clients.spec import ClientSpec
from orchestrator.kinds.pools.namespace_spec import NamespaceSpec
from orchestrator.model.applications import losses
from orchestrator.model.facts import AuthEntity, Owned
from orchestrator.model.names import ObjectKey
from orchestrator.model.objects import Child
from tests.fakes.pools import (
    IMAGES_POOL,
    POOL_NAME_BY_KIND,
    facts_with_pools,
    objects_with_pool_settings,
)

BLOCK_POOL_OBJECTS = objects_with_pool_settings("CephBlockPool", {})


def reported_losses(wanted, facts):
    """Return the losses that the plan reports: what was lost, by resource."""
    changes = (
        change for plan in all_resources.plan_each_kind(wanted, facts) for change in plan.changes
    )
    return {loss.owner: loss.cost for loss in losses.planned(changes)}


def pool_and_resource(kind, spec):
    """Return the block pool's resources, and one more of this kind named `team`."""
    child = Child(key=ObjectKey(kind, "rook-ceph", "team"), spec=spec)
    return replace(BLOCK_POOL_OBJECTS, children=(*BLOCK_POOL_OBJECTS.children, child))


@pytest.mark.parametrize(("kind", "pool"), POOL_NAME_BY_KIND.items())
def test_a_pool_is_lost_only_if_its_creation_had_succeeded(kind, pool):
    wanted, key = objects_with_pool_settings(kind, {}), f"earlier/pool/{pool}"
    assert list(reported_losses(wanted, facts_with_pools(intents={key: {"id": 4}}))) == [
        f"{kind}/images"
    ]
    assert not reported_losses(wanted, facts_with_pools(intents={key: {"values": {}}}))


def test_without_records_the_crush_rule_tells_of_a_lost_pool():
    assert reported_losses(BLOCK_POOL_OBJECTS, facts_with_pools(intents={}))
    assert not reported_losses(BLOCK_POOL_OBJECTS, facts_with_pools(intents={}, crush_rules=()))
    assert not reported_losses(
        BLOCK_POOL_OBJECTS,
        facts_with_pools(intents={}, made={"NewPool/images": "CephBlockPool=images"}),
    )


def test_the_data_of_a_renamed_pool_is_not_called_lost():
    facts = facts_with_pools(
        replace(IMAGES_POOL, name="old"), intents={"earlier/pool/images": {"id": 1}}
    )
    assert reported_losses(BLOCK_POOL_OBJECTS, facts) == {
        "CephBlockPool/images": "its data is in the pool now named old"
    }


@pytest.mark.parametrize(
    ("record", "listed", "is_lost"),
    [("1", (), True), ("1", ("team",), False), ("1", None, False), ("new-1", (), False)],
)
def test_the_pool_tells_whether_a_namespace_is_there(record, listed, is_lost):
    kind = "CephBlockPoolRadosNamespace"
    facts = facts_with_pools(
        IMAGES_POOL, made={f"{kind}/images/team": record}, rados_namespaces={"images": listed}
    )
    wanted = pool_and_resource(kind, NamespaceSpec(block_pool_name="images"))
    assert list(reported_losses(wanted, facts)) == ([f"{kind}/images/team"] if is_lost else [])


def test_a_lost_user_has_a_new_key():
    wanted = pool_and_resource("CephClient", ClientSpec(caps={"mon": "allow r"}))
    auth = (AuthEntity(entity="client.admin", caps={}),)
    assert not reported_losses(wanted, facts_with_pools(IMAGES_POOL, auth=auth))
    assert reported_losses(
        wanted, facts_with_pools(IMAGES_POOL, auth=auth, owned=Owned(clients=("client.team",)))
    ) == {"CephClient/team": "its old key no longer works, and applications need the new one"}


def after_dropping(name, before, our_value, pool):
    """Return the pool's role entry after the setting `name` left the manifest, or None."""
    record = {"id": 1, "values": {name: {"before": before, "ours": [our_value]}}}
    (plan,) = all_resources.plan_each_kind(
        BLOCK_POOL_OBJECTS, facts_with_pools(pool, intents={"earlier/pool/images": record})
    )
    return plan.roles["pools"]["pools_wanted"][0] if plan.changes else None


@pytest.mark.parametrize(
    ("name", "before", "our_value", "restored"),
    [
        ("compression_mode", "", "force", "unset"),
        ("compression_mode", "passive", "force", "passive"),
        ("target_size_ratio", "", "0.5", "0"),
        ("pg_autoscale_mode", "", "off", "on"),
        ("min_size", "1", "3", "2"),
    ],
)
def test_a_dropped_parameter_goes_back(name, before, our_value, restored):
    """`restored` is the value that is set. `released` lists the settings that we stop managing."""
    entry = after_dropping(
        name, before, our_value, replace(IMAGES_POOL, parameters={name: our_value})
    )
    assert (entry["parameters"], entry["released"]) == ({name: restored}, [name])


def test_a_dropped_quota_goes_back_only_if_it_is_ours():
    assert after_dropping("max_bytes", "", "9", replace(IMAGES_POOL, max_bytes=9))["max_bytes"] == 0
    assert "max_bytes" not in after_dropping(
        "max_bytes", "", "9", replace(IMAGES_POOL, max_bytes=8)
    )
    assert after_dropping("max_bytes", "", "9", replace(IMAGES_POOL, id=2, max_bytes=9)) is None
