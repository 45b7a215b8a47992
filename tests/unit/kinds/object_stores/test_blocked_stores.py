"""What blocks a store holds up no more than it must, and a newer orchestrator restarts nothing.

A pool with an empty `owner` tag is not ours. IN_ITS_TURN tells the gateway that the upgrade has
reached it. `made` has our markers in the mons, and `record` is the hash of the settings in such a
marker.

In a plan, `roles` and `hosts` have the Ansible variables by role and by host. `blocked` has the
reasons why something cannot be done, and `notices` has warnings.
"""

from dataclasses import replace

import pytest

from orchestrator.kinds import takeover
from orchestrator.kinds.object_stores import planning
from orchestrator.model.daemons.directive import Directive
from orchestrator.model.facts import DaemonType
from orchestrator.model.objects import Objects
from orchestrator.planning.upgrades import target
from tests.fakes import facts
from tests.fakes.clusters import make_ceph_cluster
from tests.fakes.plans import plan_for
from tests.unit.kinds.filesystems import test_filesystem_planning as filesystems
from tests.unit.kinds.object_stores.test_object_store_planning import (
    MINIMAL_STORE_SPEC,
    reason_codes,
)
from tests.unit.kinds.object_stores.test_pod_gateways import (
    GATEWAY_ID,
    GATEWAY_OPTIONS,
    POD_STORE_POOLS,
    make_pod_store,
    node_facts,
    plan_pod_store,
    running_gateway_pods,
    spec_with_gateway,
)
from tests.unit.planning.upgrades import test_turns

SERVING_FACTS = node_facts(
    *POD_STORE_POOLS, daemons=[running_gateway_pods()], config=GATEWAY_OPTIONS
)
IN_ITS_TURN = {("store-a", f"rgw.{GATEWAY_ID}"): Directive(upgrade_to="20.2.4")}
OPS_LOG_SPEC = spec_with_gateway(opsLogSidecar={})


def test_gateways_are_upgraded_although_the_pools_of_their_store_are_refused():
    with_foreign_pools = node_facts(
        *(replace(pool, owner="", size=2) for pool in POD_STORE_POOLS),
        daemons=[running_gateway_pods()],
    )
    plan = plan_pod_store(replace(with_foreign_pools, directives=IN_ITS_TURN))
    assert set(reason_codes(plan.blocked)) == {"TakeoverRefused"}
    assert [(change.action, change.subject) for change in plan.changes] == [
        ("upgrade", f"rgw.{GATEWAY_ID}")
    ]


def next_upgraded_type(monkeypatch, cluster_facts, resource, *done):
    """Return the daemon type that is upgraded next, after mons, mgrs, OSDs and the types `done`."""
    monkeypatch.setattr(target, "desired_version", lambda _spec, _facts: (20, 2, 4))
    host = cluster_facts.hosts["store-a"]
    nfs = facts.daemon(DaemonType.NFS, "home-a", record="r")
    cluster_facts = facts.with_changes(cluster_facts, replace(host, daemons=(*host.daemons, nfs)))
    cluster_facts = test_turns.with_upgraded(cluster_facts, *test_turns.CORE_TYPES, *done)
    return plan_for(facts.make_spec(), cluster_facts, children=(resource,)).upgrade.current


@pytest.mark.parametrize(
    ("zone", "done", "current"), [("", (), "rgw"), ("other", (), "nfs"), ("other", ("nfs",), "rgw")]
)
def test_an_upgrade_goes_past_a_blocked_store_and_comes_back(monkeypatch, zone, done, current):
    """The zone `other` does not exist, which blocks the store."""
    store = make_pod_store({**MINIMAL_STORE_SPEC, "zone": {"name": zone}})
    assert next_upgraded_type(monkeypatch, SERVING_FACTS, store, *done) == current


def test_an_upgrade_goes_past_a_filesystem_whose_takeover_is_refused(monkeypatch):
    cluster_facts = test_turns.with_filesystem(facts.healthy_cluster(), max_mds=2)
    files = filesystems.make_filesystem()
    assert next_upgraded_type(monkeypatch, cluster_facts, files) == "mds"
    foreign_pools = tuple(replace(pool, owner="") for pool in cluster_facts.cluster.pools)
    cluster_facts = replace(
        cluster_facts, cluster=replace(cluster_facts.cluster, pools=foreign_pools)
    )
    assert next_upgraded_type(monkeypatch, cluster_facts, files) == "nfs"


def test_a_field_that_an_earlier_release_ignored_restarts_no_gateway():
    plan = plan_pod_store(SERVING_FACTS, OPS_LOG_SPEC)
    assert (plan.changes, reason_codes(plan.notices)) == ((), ["ObjectStoreIncomplete"])
    assert "spec.gateway.opsLogSidecar" in plan.notices[0].message


def test_such_a_field_comes_with_an_upgrade_or_with_consent():
    """A field that an earlier release ignored applies with an upgrade, or with the annotation."""
    consenting_store = replace(
        make_pod_store(OPS_LOG_SPEC), annotations={takeover.ANNOTATION: takeover.CONFIRMATION}
    )
    for plan in (
        plan_pod_store(replace(SERVING_FACTS, directives=IN_ITS_TURN), OPS_LOG_SPEC),
        planning.plan(
            Objects(cluster=make_ceph_cluster(), children=(consenting_store,)), SERVING_FACTS
        ),
    ):
        (gateway,) = plan.hosts["store-a"]["rgw_daemons"]
        assert gateway["settings"]["rgw_enable_ops_log"] == "true"


def test_a_store_with_external_gateways_needs_nothing_and_replaces_none_of_ours():
    external = spec_with_gateway(externalRgwEndpoints=({"ip": "192.0.2.7"},))
    plan = plan_pod_store(node_facts(), external)
    assert (plan.changes, plan.blocked) == ((), ())
    assert reason_codes(plan_pod_store(SERVING_FACTS, external).blocked) == [
        "ObjectStoreImpossible"
    ]


def test_users_and_claims_of_an_external_store_wait_while_a_new_address_is_untried():
    login = {"rgw-admin-ops-user": {"accessKey": "sha256:1", "secretKey": "sha256:2"}}
    cluster_facts = facts.with_changes(
        node_facts(), replace(node_facts().hosts["store-a"], secrets=login)
    )
    cluster_facts = replace(cluster_facts, cluster=replace(cluster_facts.cluster, made={}))
    old = spec_with_gateway(port=80, externalRgwEndpoints=({"ip": "::1"},))
    new = spec_with_gateway(port=81, externalRgwEndpoints=({"ip": "::1"},))
    (entry,) = plan_pod_store(cluster_facts, old).roles["object_stores"]["object_stores_external"]
    cluster_facts = replace(
        cluster_facts,
        cluster=replace(cluster_facts.cluster, made={"ExternalStore/my-store": entry["record"]}),
    )
    for spec, usable in ((old, True), (new, False)):
        wanted = Objects(cluster=make_ceph_cluster(), children=(make_pod_store(spec),))
        assert planning.usability_by_store(wanted, cluster_facts)["my-store"].name == (
            "USABLE" if usable else "COMING"
        )


def test_who_waits_for_an_external_store_learns_which_secret_it_lacks():
    """The message for a user that waits for an external store names the missing Secret."""
    store = make_pod_store(spec_with_gateway(externalRgwEndpoints=({"ip": "::1"},)))
    cluster_facts = replace(node_facts(), cluster=replace(node_facts().cluster, made={}))
    assert "Secret rgw-admin-ops-user" in planning.waiting_text("user alice", store, cluster_facts)


@pytest.mark.parametrize(
    ("damage", "text"),
    [
        ({}, None),
        ({"drifted": ("Service rook-ceph-rgw-my-store is missing",)}, "my-store is missing"),
        ({"active": "inactive"}, "it does not run"),
    ],
)
def test_a_refused_store_names_the_repair_that_waits(damage, text):
    gateway = replace(running_gateway_pods(), **damage)
    damaged = node_facts(*POD_STORE_POOLS, daemons=[gateway], config=GATEWAY_OPTIONS)
    plan = plan_pod_store(damaged, spec_with_gateway(externalRgwEndpoints=({"ip": "10.0.0.9"},)))
    waiting = [reason.message for reason in plan.blocked if reason.code == "RestartWaits"]
    assert "ObjectStoreImpossible" in reason_codes(plan.blocked)
    assert [text in message for message in waiting] == ([True] if text else [])
