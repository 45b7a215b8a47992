"""Kubernetes is asked only when a stop is due, and its answer holds whichever operation stops.

The question is whether a daemon could start again after a stop. An "edit" is a function that
changes the facts of a healthy cluster.
"""

from dataclasses import replace
from functools import partial

import pytest

from orchestrator.model.applications.file_facts import Files, NfsCluster, NfsExport
from orchestrator.model.facts import DaemonType, Filesystem, StartBlocker
from orchestrator.planning import start_blockers
from orchestrator.reconcile import start_checks
from tests.fakes import facts
from tests.fakes import gate_cases as cases
from tests.fakes.plans import plan_for

TAINT = StartBlocker(message="store-a has a taint; remove it")
NEW_KEYS = {
    "security": {"cephx": {"daemon": {"keyRotationPolicy": "KeyGeneration", "keyGeneration": 2}}}
}


def plan_with(edits, refused=(), **fields):
    """Return the plan, and the daemons about which Kubernetes was asked.

    `refused` names the daemons that could not start again. `fields` go into the cluster's spec.
    """
    cluster_facts = cases.make_facts()
    checked_daemons = []
    for edit in edits:
        cluster_facts = edit(cluster_facts)

    def find_blockers(daemon_names):
        checked_daemons.extend(daemon_names)
        return {name: TAINT for name in daemon_names if name in refused}

    plan_again = partial(plan_for, facts.make_spec(mgr={"count": 2}, **fields))
    _, plan = start_checks.plan_with_answers(
        cluster_facts, plan_again(cluster_facts), plan_again, find_blockers, all_steps=True
    )
    return plan, checked_daemons


def stopped_daemons(plan):
    """Return the names of the daemons that the plan's steps stop."""
    return [name for step in plan.steps for name in step.stops]


def outdate_settings(name):
    """Return an edit that gives the daemon outdated settings, so that it needs an update."""
    return cases.set_daemon_fields(
        name, record="earlier.settings", described={"labels.team": "other"}
    )


@pytest.mark.parametrize(
    ("name", "edits", "fields"),
    [
        *((name, [cases.request_restart(name)], {}) for name in ("mon.a", "mgr.a", "osd.0")),
        *(
            (name, [outdate_settings(name), cases.may_stop(0)], {})
            for name in ("mon.a", "mgr.a", "osd.0")
        ),
        ("mgr.a", [cases.make_keys_old("mgr")], NEW_KEYS),
    ],
)
def test_no_operation_stops_a_daemon_that_could_not_start_again(name, edits, fields):
    unhindered_plan, _ = plan_with([cases.run_as_pods, *edits], **fields)
    assert name in stopped_daemons(unhindered_plan)
    plan, checked_daemons = plan_with([cases.run_as_pods, *edits], refused=[name], **fields)
    (reason,) = [reason for reason in plan.blocked if reason.code == "CannotStartAgain"]
    assert name not in stopped_daemons(plan)
    assert checked_daemons.count(name) == 1
    assert f"{name} waits while it could not start again: {TAINT.message}" in reason.message


def test_the_other_mons_go_on():
    plan, _ = plan_with(
        [cases.run_as_pods, outdate_settings("mon.a"), outdate_settings("mon.b")], refused=["mon.a"]
    )
    assert stopped_daemons(plan) == ["mon.b"]


@pytest.mark.parametrize(
    "edits",
    [
        [cases.run_as_pods],
        [cases.request_restart("mgr.a")],
        [
            cases.run_as_pods,
            cases.set_daemon_fields("mgr.a", drifted=("Service rook-ceph-mgr: missing",)),
        ],
        [
            cases.run_as_pods,
            outdate_settings("mgr.a"),
            cases.set_daemon_fields("mgr.a", running_seconds=-1.0),
        ],
    ],
    ids=["no stop", "on hosts", "repair", "already down"],
)
def test_kubernetes_is_not_asked(edits):
    _, checked_daemons = plan_with(edits, refused=["mgr.a"])
    assert checked_daemons == []


@pytest.mark.parametrize("name", ["mon.a", "mgr.a", "osd.0"])
def test_on_hosts_the_facts_have_the_answer(name):
    masked = cases.set_daemon_fields(name, cannot_start="its unit is masked")
    for operation in (cases.request_restart(name), outdate_settings(name)):
        unhindered_plan, _ = plan_with([operation, cases.may_stop(0)])
        assert name in stopped_daemons(unhindered_plan)
        plan, _ = plan_with([operation, cases.may_stop(0), masked])
        assert name not in stopped_daemons(plan)
        assert "could not start again: its unit is masked" in str(plan.blocked)


@pytest.mark.parametrize(("closed", "is_held"), [("files", True), ("other", False)])
def test_an_nfs_server_stays_while_an_exported_filesystem_is_closed(closed, is_held):
    healthy = facts.healthy_cluster()
    host = healthy.hosts["store-a"]
    server = facts.daemon(DaemonType.NFS, "shares.a")
    exports = {"/files": NfsExport(filesystem="files", path="/", rules=())}
    cluster = replace(
        healthy.cluster,
        filesystems=(Filesystem(name=closed, reopened_by=("joinable true",)),),
        files=Files(nfs={"shares": NfsCluster(exports=exports)}),
    )
    view = facts.with_changes(healthy, replace(host, daemons=(server,)), cluster=cluster)
    assert bool(start_blockers.of_daemon(view, "nfs.shares.a")) is is_held
