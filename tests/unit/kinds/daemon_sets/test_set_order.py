"""The same rules hold for every set of daemons, on hosts and in pods.

A set is the daemons of one resource, here named `s`. `facts_without_nfs()` returns the facts of
three hosts without such daemons. `with_host_fields` replaces facts of one host, and
`with_ceph_state` what Ceph reports. `plan_of_planner` runs a single planner.

A daemon's `record` is the hash of its applied configuration, so OLD needs a restart. NOT_ANSWERING
runs but does not answer. STUCK failed to start and did not exit. `left_alone` means that we must
not touch it. A Directive says what an upgrade asks of a daemon. `plan.first` is the next step,
`plan.postponed` has postponed changes, and `plan.blocked` and `plan.notices` have blockers and
warnings. A status condition's `remaining_problem` says what does not serve.
"""

from dataclasses import replace
from datetime import UTC, datetime

import pytest

from orchestrator import status
from orchestrator.console import documents, plans
from orchestrator.kinds import all_resources
from orchestrator.kinds.table import CHILDREN
from orchestrator.model.daemons.directive import Directive
from orchestrator.model.disks import decommissioning
from orchestrator.model.facts import AuthEntity, DaemonType, Filesystem, HeldPort
from orchestrator.model.names import ObjectKey
from orchestrator.model.objects import Child, Objects
from orchestrator.model.plan import Layout
from orchestrator.model.stored_requests.retirements import HostGoal, HostRequest
from orchestrator.planning.keys import members
from tests.fakes import clusters, facts
from tests.fakes.plans import plan_of_planner
from tests.unit.kinds.nfs.test_nfs_planning import (
    facts_without_nfs,
    with_ceph_state,
    with_host_fields,
)

POOL = {"replicated": {"size": 3}}
SPECS = {
    "mds": (
        "CephFilesystem",
        {
            "metadataPool": POOL,
            "dataPools": (POOL,),
            "metadataServer": {"activeCount": 1, "activeStandby": True},
        },
    ),
    "rgw": (
        "CephObjectStore",
        {"metadataPool": POOL, "dataPool": POOL, "gateway": {"port": 80, "instances": 2}},
    ),
    "nfs": ("CephNFS", {"server": {"active": 2, "port": 80}}),
    "rbd-mirror": ("CephRBDMirror", {"count": 2}),
}
OLD = {"record": "old"}
NOT_ANSWERING = {"not_serving": "no answer"}
STUCK = {"not_serving": "no port", "stuck": True}
each_kind_and_platform = pytest.mark.parametrize(
    ("kind", "pods"), [*((kind, False) for kind in SPECS), ("mds", True), ("nfs", True)]
)
each_kind_with_port = pytest.mark.parametrize("kind", ["rgw", "nfs"])


def plan_resource(kind, cluster_facts, **fields):
    """Plan the resource for this daemon type against these facts, with more spec `fields`."""
    resource_kind, spec = SPECS[kind]
    model = next(row.spec for row in CHILDREN if row.name == resource_kind)
    child = Child(
        key=ObjectKey(resource_kind, "rook-ceph", "s"), spec=model.model_validate(spec | fields)
    )
    wanted = Objects(cluster=clusters.make_ceph_cluster(), children=(child,))
    return plan_of_planner(
        all_resources.propose, wanted, cluster_facts, Layout(admin_host="store-a")
    )


def facts_with_daemons(kind, *states, pods=False):
    """Return facts with the daemons a and b as a first run makes them, changed by `states`."""
    cluster_facts = facts_without_nfs(pods=pods, programs=(DaemonType(kind).traits.program,))
    for host, entry, state in zip(
        cluster_facts.hosts.values(),
        daemon_variables(plan_resource(kind, cluster_facts)),
        states,
        strict=False,
    ):
        values = {"record": entry["record"], "running_seconds": 9.0, **state}
        directive = Directive(upgrade_to=values.pop("upgrade_to", ""))
        daemon = facts.daemon(DaemonType(kind), entry["id"], **values)
        cluster_facts = replace(
            cluster_facts,
            directives={**cluster_facts.directives, (host.name, daemon.name): directive},
        )
        cluster_facts = with_host_fields(cluster_facts, host.name, daemons=(*host.daemons, daemon))
    return cluster_facts


def daemon_variables(plan):
    """Return the Ansible variables of each daemon that the plan's first step changes."""
    entries = []
    if plan.first:
        for variables in plan.first.hosts.values():
            for role_entries in variables.values():
                entries.extend(role_entries)
    return entries


def now_and_later(plan):
    """Return the letters of the daemons that a role gets now, and of those that follow."""
    now = "".join(entry["id"][-1] for entry in daemon_variables(plan))
    return now, "".join(change.subject[-1] for change in plan.postponed)


def blocker_codes(plan):
    """Return the codes of the reasons that block the plan."""
    return [reason.code for reason in plan.blocked]


@each_kind_and_platform
@pytest.mark.parametrize("outdated", [OLD, {"version": "20.2.3", "upgrade_to": "20.2.4"}])
def test_the_next_daemon_is_listed_and_waits_until_the_last_one_serves(kind, pods, outdated):
    assert now_and_later(
        plan_resource(kind, facts_with_daemons(kind, outdated, outdated, pods=pods))
    ) == (
        "a",
        "b",
    )
    waiting = plan_resource(kind, facts_with_daemons(kind, NOT_ANSWERING, outdated, pods=pods))
    assert (now_and_later(waiting), blocker_codes(waiting)) == (
        ("", "b"),
        ["NotServing", "RestartWaits"],
    )
    assert now_and_later(
        plan_resource(kind, facts_with_daemons(kind, {}, outdated, pods=pods))
    ) == (
        "b",
        "",
    )


@each_kind_and_platform
def test_daemons_that_may_only_be_busy_restart_first_but_not_together(kind, pods):
    """An outdated daemon that does not answer restarts before one that does, and alone."""
    assert now_and_later(
        plan_resource(kind, facts_with_daemons(kind, OLD, OLD | NOT_ANSWERING, pods=pods))
    ) == ("b", "a")
    assert now_and_later(
        plan_resource(
            kind, facts_with_daemons(kind, OLD | NOT_ANSWERING, OLD | NOT_ANSWERING, pods=pods)
        )
    ) == (
        "a",
        "b",
    )


@each_kind_and_platform
def test_the_last_daemon_that_serves_waits_for_the_end_of_a_maintenance(kind, pods):
    away = {"left_alone": True, "active": "inactive", "running_seconds": -1.0}
    plan = plan_resource(kind, facts_with_daemons(kind, away, OLD, pods=pods))
    assert (now_and_later(plan), blocker_codes(plan)) == (("", "b"), ["RestartWaits"])


@pytest.mark.parametrize("pods", [False, True])
@pytest.mark.parametrize("kind", SPECS)
def test_plan_status_and_key_rotation_know_a_daemon_that_does_not_serve(kind, pods):
    assert blocker_codes(plan_resource(kind, facts_with_daemons(kind, {}, {}, pods=pods))) == []
    cluster_facts = facts_with_daemons(kind, NOT_ANSWERING, {}, pods=pods)
    plan = plan_resource(kind, cluster_facts)
    condition = status.end_of_pass_condition(plan, None)
    assert blocker_codes(plan) == ["NotServing"]
    assert "does not serve: no answer" in (condition.remaining_problem or condition.message)

    user = DaemonType(kind).traits.entity(cluster_facts.hosts["store-a"].daemons[-1].id)
    cluster = replace(cluster_facts.cluster, auth=(AuthEntity(entity=user, caps={}),))
    blockers = {
        member.name: member.blocker for member in members.in_rotation_order(cluster_facts, cluster)
    }
    assert blockers[user] == "it does not serve: no answer"


@each_kind_with_port
@pytest.mark.parametrize("state", [STUCK, STUCK | OLD])
def test_stuck_daemons_are_repaired_together(kind, state):
    assert now_and_later(plan_resource(kind, facts_with_daemons(kind, state, state))) == ("ab", "")


@each_kind_with_port
@pytest.mark.parametrize("off", [False, True])
@pytest.mark.parametrize(("other", "warnings"), [({}, 0), ({"active": "inactive"}, 1)])
def test_the_last_daemon_is_named_if_its_host_is_away(kind, off, other, warnings):
    """Its host is unreachable (`off`) or in maintenance. Warn if no other daemon runs."""
    cluster_facts = facts_with_daemons(kind, {"left_alone": True}, other)
    if off:
        user = AuthEntity(entity=DaemonType(kind).traits.entity("s.a"), caps={})
        cluster_facts = with_ceph_state(
            with_host_fields(cluster_facts, "store-a", reachable=False, daemons=()), auth=(user,)
        )
    else:
        request = HostRequest(host="store-a", goal=HostGoal.MAINTENANCE)
        cluster_facts = decommissioning.with_requests(cluster_facts, [request])
    plan = plan_resource(kind, cluster_facts)
    reasons = plan.blocked if off else plan.notices  # a run without service has not converged
    notes = [note for note in reasons if note.code == "NoDaemonLeft"]
    assert [f"{kind}.s.a" in note.message for note in notes] == [True] * warnings


@each_kind_with_port
@pytest.mark.parametrize("is_in_maintenance", [False, True])
@pytest.mark.parametrize(
    ("other", "waiting"), [(OLD, "b"), ({}, "")], ids=["last to serve", "edited"]
)
def test_an_edit_names_the_daemon_that_it_cannot_reach(kind, is_in_maintenance, other, waiting):
    cluster_facts = facts_with_daemons(kind, OLD, other)
    user = AuthEntity(entity=DaemonType(kind).traits.entity("s.a"), caps={})
    cluster_facts = with_ceph_state(
        with_host_fields(cluster_facts, "store-a", reachable=False, daemons=()), auth=(user,)
    )
    if is_in_maintenance:
        request = HostRequest(host="store-a", goal=HostGoal.MAINTENANCE)
        cluster_facts = decommissioning.with_requests(cluster_facts, [request])

    plan = plan_resource(kind, cluster_facts)

    assert now_and_later(plan) == ("", waiting)
    assert blocker_codes(plan) == (["RestartWaits"] if waiting else [])
    (note,) = (note for note in plan.notices if note.code == "RestartWaits")
    assert f"no reachable host has {kind}.s.a" in note.message


@pytest.mark.parametrize(
    ("apis", "warns"),
    [("admin", True), ("swift", True), ("swift_auth,s3select", True), ("s3, admin", False)],
)
def test_gateways_that_would_serve_no_s3_get_a_note(apis, warns):
    gateway = {"port": 80, "instances": 2, "rgwConfig": {"rgw_enable_apis": apis}}
    plan = plan_resource("rgw", facts_with_daemons("rgw", {}, {}), gateway=gateway)
    notes = [note.message for note in plan.notices if note.code == "NoObjectApi"]
    assert ["an RGW that starts with rgw_enable_apis" in note for note in notes] == [True] * warns


def test_a_lower_count_removes_the_stuck_gateway_and_never_the_last_that_serves():
    fewer = {"gateway": {"port": 80, "instances": 1}}
    assert now_and_later(plan_resource("rgw", facts_with_daemons("rgw", STUCK, {}), **fewer)) == (
        "a",
        "",
    )
    assert now_and_later(
        plan_resource("rgw", facts_with_daemons("rgw", NOT_ANSWERING, {}), **fewer)
    ) == (
        "",
        "b",
    )


def test_a_lower_count_leaves_more_than_the_gateway_in_maintenance():
    """The gateway on store-b stays, because the other one's host is in maintenance."""
    request = HostRequest(host="store-a", goal=HostGoal.MAINTENANCE)
    cluster_facts = decommissioning.with_requests(facts_with_daemons("rgw", {}, {}), [request])
    plan = plan_resource("rgw", cluster_facts, gateway={"port": 80, "instances": 1})
    assert (now_and_later(plan), blocker_codes(plan)) == (("", "b"), ["HostInMaintenance"])


@pytest.mark.parametrize(
    ("states", "reason_text"),
    [({"s-a": "up:replay"}, "its state is up:replay"), ({}, "the mons do not list it")],
)
def test_an_mds_counts_only_if_the_mons_show_it_at_work(states, reason_text):
    filesystem = Filesystem(name="s", mds_states={"s-b": "up:standby", **states})
    cluster_facts = with_ceph_state(
        facts_with_daemons("mds", {}, {}, pods=True), filesystems=(filesystem,)
    )
    assert (
        f"mds.s-a does not serve: {reason_text}"
        in plan_resource("mds", cluster_facts).blocked[-1].message
    )


def test_a_mirror_daemon_counts_only_if_it_has_registered():
    services = {"rbd-mirror": {"daemons": {"summary": "", "4711": {"metadata": {"id": "a"}}}}}
    cluster_facts = with_ceph_state(
        facts_with_daemons("rbd-mirror", {}, {}), status={"servicemap": {"services": services}}
    )
    assert [reason.host for reason in plan_resource("rbd-mirror", cluster_facts).blocked] == [
        "store-b"
    ]


def test_the_status_names_a_stuck_daemon_while_its_repair_waits_for_a_run():
    now = datetime(2026, 1, 1, tzinfo=UTC)
    condition = status.end_of_pass_condition(
        plan_resource("rgw", facts_with_daemons("rgw", STUCK, {})), None
    )
    cluster_status = status.build_status(clusters.make_ceph_cluster(), None, condition, {}, now)
    assert "rgw.s.a runs and does not serve" in str(status.mark_no_active_run(cluster_status, now))


def test_a_daemon_whose_resource_left_the_manifest_is_named_too():
    plan = plan_of_planner(
        all_resources.propose,
        Objects(cluster=clusters.make_ceph_cluster(), children=()),
        facts_with_daemons("rgw", STUCK),
        Layout(),
    )
    assert (
        "rgw.s.a runs and does not serve"
        in status.end_of_pass_condition(plan, None).remaining_problem
    )


each_port_rival = pytest.mark.parametrize(
    "rival",
    [HeldPort(port=80, program="nginx"), HeldPort(port=80, daemon="rgw.old.a", listens=False)],
)


@each_kind_with_port
@each_port_rival
def test_a_port_in_use_on_one_host_restarts_no_daemon(kind, rival):
    plan = plan_resource(
        kind, with_host_fields(facts_with_daemons(kind, OLD, OLD), "store-b", held_ports=(rival,))
    )
    assert (now_and_later(plan), blocker_codes(plan)) == (("", ""), ["PortInUse"])


@each_kind_with_port
@each_port_rival
def test_new_daemons_go_where_their_port_is_free(kind, rival):
    plan = plan_resource(
        kind, with_host_fields(facts_with_daemons(kind), "store-a", held_ports=(rival,))
    )
    assert list(plan.first.hosts) == ["store-b", "store-c"]


def test_a_port_on_another_address_is_no_conflict():
    proxy = HeldPort(port=80, address="192.0.2.9", program="haproxy")
    gateway = {"port": 80, "rgwConfig": {"rgw_frontends": "beast endpoint=127.0.0.1:80"}}
    plan = plan_resource(
        "rgw",
        with_host_fields(facts_with_daemons("rgw"), "store-a", held_ports=(proxy,)),
        gateway=gateway,
    )
    assert list(plan.first.hosts) == ["store-a"]


def test_a_port_that_two_gateways_would_race_for_gets_a_note():
    held_ports = (
        HeldPort(port=80, daemon="rgw.s.a"),
        HeldPort(port=80, daemon="rgw.x.a", listens=False),
    )
    plan = plan_resource(
        "rgw", with_host_fields(facts_with_daemons("rgw", {}, {}), "store-a", held_ports=held_ports)
    )
    assert (blocker_codes(plan), "PortInUse" in [note.code for note in plan.notices]) == ([], True)


def test_the_plan_prints_each_restart_with_its_cause():
    cluster_facts = facts_with_daemons("rgw", {}, {})
    for letter in "ab":
        held_port = HeldPort(port=80, daemon=f"rgw.s.{letter}")
        cluster_facts = with_host_fields(cluster_facts, f"store-{letter}", held_ports=(held_port,))
    plan = plan_resource("rgw", cluster_facts, gateway={"port": 81, "instances": 2})
    assert (
        "restart rgw.s.a store-a port 81, was 80 "
        "then, each when the daemon before it serves: "
        "restart rgw.s.b store-b port 81, was 80"
    ) in " ".join(plans.plan_text("demo", plan).split())
    assert documents.plan_document(plan)["later"][0]["subject"] == "rgw.s.b"
