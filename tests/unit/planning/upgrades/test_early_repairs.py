"""Test which repairs a daemon gets before its turn in an upgrade, in Kubernetes.

A daemon's `record` is its config hash. It ends in ".stale" because the image has changed.
`restorable` is the part of `drifted` that needs no new pod template.
"""

from dataclasses import replace

import pytest

from orchestrator.ansible.arguments import variables
from orchestrator.model import deltas
from orchestrator.model.daemons.upgrade import PAUSE_ANNOTATION
from orchestrator.model.facts import DaemonType
from orchestrator.planning.upgrades import directives, target
from tests.fakes import facts
from tests.fakes.plans import plan_for
from tests.laws.cases import merge_patched
from tests.unit.kinds import test_published as published
from tests.unit.kinds.filesystems import test_mds_pods as mds_pods
from tests.unit.kinds.object_stores import test_pod_gateways as in_pods
from tests.unit.planning.upgrades.test_turns import with_upgraded

LOST = ("Service x: missing",)
LOST_SERVICE = {"drifted": LOST, "restorable": LOST}
SCALED_DOWN = {"drifted": ("replicas were edited",), "scaled_down": True, "running_seconds": -1.0}
DAMAGES = {
    "service": (LOST_SERVICE, True),
    "service of a daemon that is down": ({**LOST_SERVICE, "running_seconds": -1.0}, True),
    "replicas": (SCALED_DOWN, True),
    "keyring": ({"keyring": False, "lost_secrets": ("x",)}, True),
    "template": ({"drifted": ("the template was edited",)}, False),
    "service, with the label": ({**LOST_SERVICE, "left_alone": True}, False),
}


def with_damage(view, kind, damage):
    """Return the facts with this damage to the first daemon of a type, and that daemon's name."""
    host, first = next(iter(view.daemons(kind)))
    damaged = replace(first, record=f"{first.record}.stale", **damage)
    daemons = tuple(damaged if daemon is first else daemon for daemon in host.daemons)
    return facts.with_changes(view, replace(host, daemons=daemons)), first.name


@pytest.mark.parametrize("damage", DAMAGES)
@pytest.mark.parametrize("kind", [DaemonType.MON, DaemonType.MGR])
def test_a_mon_or_mgr_is_repaired_in_a_pause_and_keeps_its_version(kind, damage, monkeypatch):
    fields, is_repaired = DAMAGES[damage]
    monkeypatch.setattr(target, "desired_version", lambda _spec, _facts: (20, 2, 4))
    view = facts.healthy_cluster()
    view = facts.with_changes(view, *(replace(host, pods=True) for host in view.hosts.values()))
    view, name = with_damage(with_upgraded(view), kind, fields)

    plan = plan_for(facts.make_spec(), view, annotations={PAUSE_ANNOTATION: "true"})

    steps = [step for step in plan.steps if name in [change.subject for change in step.changes]]
    extras = [variables.for_step(step, view, facts.OUR_FSID).extra for step in steps]
    assert [extra.get("ceph_pinned") for extra in extras] == ([[name]] if is_repaired else [])
    assert not any(step.stops for step in steps)


@pytest.fixture
def plan_with_damage(monkeypatch):
    """Return a function that plans a resource, perhaps edited, while the OSDs have their turn."""

    def plan(kind, damage, edit=None):
        view = published.facts_with_running_daemons(kind, pods=True)
        view, name = with_damage(view, kind, damage)
        monkeypatch.setattr(directives, "core_daemons_differ_from_image", lambda _facts: True)
        manifest = merge_patched(published.EDITS[kind][0], {"spec": edit or {}})
        return published.plan_of(manifest, view), name

    return plan


def changes_of(plan, name):
    return [
        (change.keeps_version, change.stops) for change in plan.changes if change.subject == name
    ]


@pytest.mark.parametrize("damage", DAMAGES)
@pytest.mark.parametrize("kind", [kind for kind in published.EDITS if kind is not DaemonType.MDS])
def test_a_daemon_of_a_resource_is_repaired_and_keeps_its_version(kind, damage, plan_with_damage):
    fields, is_repaired = DAMAGES[damage]
    plan, name = plan_with_damage(kind, fields)
    assert changes_of(plan, name) == ([(True, "")] if is_repaired else [])


@pytest.mark.parametrize("kind", [DaemonType.RGW, DaemonType.NFS])
def test_a_service_waits_with_an_edit_and_says_so_but_replicas_do_not(kind, plan_with_damage):
    _, edit = published.EDITS[kind]
    plan, name = plan_with_damage(kind, LOST_SERVICE, edit)
    assert changes_of(plan, name) == []
    assert LOST[0] in published.waiting_messages(plan)

    plan, name = plan_with_damage(kind, SCALED_DOWN, edit)
    assert changes_of(plan, name) == [(True, "")]


def test_the_repair_of_gateways_brings_no_waiting_option_along(monkeypatch):
    monkeypatch.setattr(directives, "core_daemons_differ_from_image", lambda _facts: True)
    gateway = replace(in_pods.running_gateway_pods(), **LOST_SERVICE)
    view = in_pods.node_facts(
        *in_pods.POD_STORE_POOLS, daemons=[gateway], config=in_pods.GATEWAY_OPTIONS
    )
    edited = in_pods.spec_with_gateway(rgwConfig={"rgw_max_put_size": "9"})
    plan = in_pods.plan_pod_store(view, edited)
    assert (changes_of(plan, gateway.name), plan.roles) == ([(True, "")], {"rgw": {}})


@pytest.mark.parametrize("damage", DAMAGES)
def test_an_mds_is_repaired_and_its_filesystem_stays_as_it_is(damage):
    fields, is_repaired = DAMAGES[damage]
    entries = mds_pods.mds_variables(mds_pods.plan_filesystem(mds_pods.kubernetes_facts()))
    view = mds_pods.kubernetes_facts(*(entry["record"] for entry in entries), image="20.3.0")
    view, name = with_damage(view, DaemonType.MDS, fields)
    plan = mds_pods.plan_filesystem(view)
    expected = ([(True, "")], ["mds"]) if is_repaired else ([], [])
    assert (changes_of(plan, name), list(plan.roles)) == expected


@pytest.mark.parametrize(
    ("edits", "is_repaired"),
    [({deltas.GIVEN_SECRETS: "old"}, True), ({deltas.GIVEN_SECRETS: "old", "port": "81"}, False)],
)
def test_a_renewed_certificate_does_not_keep_a_lost_service_away(monkeypatch, edits, is_repaired):
    monkeypatch.setattr(directives, "core_daemons_differ_from_image", lambda _facts: True)
    gateway = in_pods.running_gateway_pods()
    described = {**gateway.record.settings, **edits}
    gateway = replace(gateway, record="older", described=described, **LOST_SERVICE)
    view = in_pods.node_facts(
        *in_pods.POD_STORE_POOLS, daemons=[gateway], config=in_pods.GATEWAY_OPTIONS
    )

    plan = in_pods.plan_pod_store(view)

    assert changes_of(plan, gateway.name) == [(True, "")] * is_repaired
    # The module restores the Service only if it gets the hash that the Deployment has.
    given = [rgw["record"] for host in plan.hosts.values() for rgw in host["rgw_daemons"]]
    assert given == ["older"] * is_repaired
