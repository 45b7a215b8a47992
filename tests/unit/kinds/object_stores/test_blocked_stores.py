"""What blocks a store holds up no more than it must, and a newer orchestrator restarts nothing."""

from dataclasses import replace

import pytest

from orchestrator.kinds import takeover
from orchestrator.kinds.object_stores import planning
from orchestrator.model.daemons.directive import Directive
from orchestrator.model.facts import DaemonType
from orchestrator.model.objects import Objects
from orchestrator.planning.upgrades import target
from tests.fakes import facts
from tests.fakes.clusters import cluster
from tests.fakes.plans import plan_for
from tests.unit.kinds.filesystems import test_filesystem_planning as filesystems
from tests.unit.kinds.object_stores.test_object_store_planning import SMALLEST, codes
from tests.unit.kinds.object_stores.test_pod_gateways import (
    ID,
    OPTIONS,
    POOLS,
    child,
    planned,
    pods,
    served,
    with_gateway,
)
from tests.unit.planning.upgrades import test_turns

SERVED = pods(*POOLS, daemons=[served()], config=OPTIONS)
IN_ITS_TURN = {("store-a", f"rgw.{ID}"): Directive(upgrade_to="20.2.4")}
LOGGING = with_gateway(opsLogSidecar={})


def test_gateways_are_upgraded_although_the_pools_of_their_store_are_refused():
    rooks = pods(*(replace(pool, owner="", size=2) for pool in POOLS), daemons=[served()])
    plan = planned(replace(rooks, directives=IN_ITS_TURN))
    assert set(codes(plan.blocked)) == {"TakeoverRefused"}
    assert [(change.action, change.subject) for change in plan.changes] == [
        ("upgrade", f"rgw.{ID}")
    ]


def turn_after(monkeypatch, seen, resource, *done):
    monkeypatch.setattr(target, "desired_version", lambda _spec, _facts: (20, 2, 4))
    host = seen.hosts["store-a"]
    nfs = facts.daemon(DaemonType.NFS, "home-a", record="r")
    seen = facts.changed(seen, replace(host, daemons=(*host.daemons, nfs)))
    seen = test_turns.after(seen, *test_turns.CORE, *done)
    return plan_for(facts.spec(), seen, children=(resource,)).upgrade.current


@pytest.mark.parametrize(
    ("zone", "done", "current"), [("", (), "rgw"), ("other", (), "nfs"), ("other", ("nfs",), "rgw")]
)
def test_an_upgrade_goes_past_a_blocked_store_and_comes_back(monkeypatch, zone, done, current):
    store = child({**SMALLEST, "zone": {"name": zone}})
    assert turn_after(monkeypatch, SERVED, store, *done) == current


def test_an_upgrade_goes_past_a_filesystem_whose_takeover_is_refused(monkeypatch):
    seen = test_turns.with_mds(facts.healthy(), max_mds=2)
    files = filesystems.child()
    assert turn_after(monkeypatch, seen, files) == "mds"
    rooks = tuple(replace(pool, owner="") for pool in seen.cluster.pools)
    seen = replace(seen, cluster=replace(seen.cluster, pools=rooks))
    assert turn_after(monkeypatch, seen, files) == "nfs"


def test_a_field_that_an_earlier_release_ignored_restarts_no_gateway():
    plan = planned(SERVED, LOGGING)
    assert (plan.changes, codes(plan.notices)) == ((), ["ObjectStoreIncomplete"])
    assert "spec.gateway.opsLogSidecar" in plan.notices[0].message


def test_such_a_field_comes_with_an_upgrade_or_with_consent():
    eager = replace(child(LOGGING), annotations={takeover.ANNOTATION: takeover.CONFIRMATION})
    for plan in (
        planned(replace(SERVED, directives=IN_ITS_TURN), LOGGING),
        planning.plan(Objects(cluster=cluster(), children=(eager,)), SERVED),
    ):
        (gateway,) = plan.hosts["store-a"]["rgw_daemons"]
        assert gateway["settings"]["rgw_enable_ops_log"] == "true"


def test_a_store_with_external_gateways_needs_nothing_and_replaces_none_of_ours():
    external = with_gateway(externalRgwEndpoints=({"ip": "192.0.2.7"},))
    plan = planned(pods(), external)
    assert (plan.changes, plan.blocked) == ((), ())
    assert codes(planned(SERVED, external).blocked) == ["ObjectStoreImpossible"]


def test_users_and_claims_of_an_external_store_wait_while_a_new_address_is_untried():
    login = {"rgw-admin-ops-user": {"accessKey": "sha256:1", "secretKey": "sha256:2"}}
    seen = facts.changed(pods(), replace(pods().hosts["store-a"], secrets=login))
    seen = replace(seen, cluster=replace(seen.cluster, made={}))
    old, new = (with_gateway(port=port, externalRgwEndpoints=({"ip": "::1"},)) for port in (80, 81))
    (entry,) = planned(seen, old).roles["object_stores"]["object_stores_external"]
    seen = replace(
        seen, cluster=replace(seen.cluster, made={"ExternalStore/my-store": entry["record"]})
    )
    for spec, usable in ((old, True), (new, False)):
        wanted = Objects(cluster=cluster(), children=(child(spec),))
        assert planning.usability_by_store(wanted, seen)["my-store"].name == (
            "USABLE" if usable else "COMING"
        )


def test_who_waits_for_an_external_store_learns_which_secret_it_lacks():
    store = child(with_gateway(externalRgwEndpoints=({"ip": "::1"},)))
    seen = replace(pods(), cluster=replace(pods().cluster, made={}))
    assert "Secret rgw-admin-ops-user" in planning.waiting_text("user alice", store, seen)
