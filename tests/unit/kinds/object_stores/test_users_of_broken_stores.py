"""An S3 user says so if its store cannot serve it."""

from dataclasses import replace

import pytest

from orchestrator.kinds import states
from orchestrator.kinds.object_stores import OBJECT_STORE_USER
from orchestrator.kinds.object_stores.rgw import apis
from orchestrator.model.applications.store_contents import ObjectStores
from orchestrator.model.facts import Pool
from orchestrator.model.plan import ObjectPlan
from tests.unit.kinds.object_stores import test_pod_gateways as in_pods
from tests.unit.kinds.object_stores.test_object_access import access_of_alice
from tests.unit.kinds.object_stores.test_object_store_planning import MINIMAL_STORE_SPEC
from tests.unit.kinds.object_stores.test_object_users import user_alice
from tests.unit.kinds.pools.test_pool_planning import pool_facts


@pytest.mark.parametrize(
    ("owner", "layout", "phase"),
    [
        ("CephObjectStore=objects", {}, "Progressing"),
        ("CephObjectStore=other", {}, "Ready"),
        ("", {"class STANDARD of default-placement": "data:objects.buckets.data"}, "Progressing"),
        ("", {"class GLACIER of default-placement": "data:objects.GLACIER"}, "Ready"),
    ],
)
def test_a_user_is_not_ready_while_a_pool_of_its_store_has_stopped(owner, layout, phase):
    facts = pool_facts(Pool(id=1, name="data", owner=owner))
    stores = ObjectStores(layouts={"objects": layout})
    facts = replace(facts, cluster=replace(facts.cluster, stopped_pgs={1: 2}, object_stores=stores))
    state = states.compute_after_run(OBJECT_STORE_USER, user_alice(), ObjectPlan(), facts, ())
    assert state.phase == phase


SWIFT = {"rgw_enable_apis": "swift"}


@pytest.mark.parametrize(
    ("gateway", "protocols", "off_on_hosts", "off_in_pods"),
    [
        ({}, {}, False, False),
        ({"rgwConfig": SWIFT}, {}, True, True),
        ({"rgwCommandFlags": SWIFT}, {"enableAPIs": ("s3",)}, True, True),
        ({"rgwConfig": SWIFT}, {"enableAPIs": ("s3",)}, True, False),
        ({"rgwConfig": {"rgw_enable_apis": "s3"}}, {"enableAPIs": ("swift",)}, False, True),
        ({}, {"enableAPIs": ("swift",)}, True, True),
        ({}, {"enableAPIs": ("s3website",)}, False, False),
        ({}, {"s3": {"enabled": False}}, True, True),
    ],
)
def test_a_user_is_warned_if_s3_is_off(gateway, protocols, off_on_hosts, off_in_pods):
    spec = {**MINIMAL_STORE_SPEC, "gateway": {"port": 80, **gateway}, "protocols": protocols}
    warning = "user alice: the manifest of object store objects turns S3 off"
    assert access_of_alice(spec).warnings == (warning,) * off_on_hosts

    notices = apis.client_notices("user alice", in_pods.make_pod_store(spec), in_pods.node_facts())
    assert [notice.code for notice in notices] == ["NoObjectApi"] * off_in_pods
