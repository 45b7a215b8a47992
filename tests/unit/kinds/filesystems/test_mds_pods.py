"""Test the MDS daemons of a filesystem in Kubernetes.

The plan chooses no node for them. Active MDS daemons restart last.

`facts_with_filesystem()` returns the facts of the filesystem FILESYSTEM_IN_CEPH, whose active MDS
is files-a, and `plan_filesystem(facts)` plans it. A daemon's `record` is the hash of its applied
configuration; `kubernetes_facts(*records)` has one daemon for each. `running_seconds=-1.0` means
that its pod does not run. `staying` is how many daemons must keep running while nodes are drained.

In a plan, `roles` and `hosts` have the Ansible variables by role and by host. `blocked` has the
reasons why something cannot be done, and `notices` has warnings.
"""

from dataclasses import replace

import pytest

from orchestrator.model.facts import StartBlocker
from tests.fakes import facts
from tests.unit.kinds.filesystems.test_filesystem_planning import (
    FILESYSTEM_IN_CEPH,
    change_lines,
    facts_with_filesystem,
    metadata_server_fields,
    plan_filesystem,
    reason_codes,
)

VERSION = "ceph version 20.2.4 (7f79) tentacle (stable)"


def kubernetes_facts(*records, image="20.2.4", **view):
    """Return the facts of the filesystem `files` in Kubernetes.

    All of its MDS daemons are listed under the first node.
    """
    ids = (f"files-{letter}" for letter in "abc")
    mds_daemons = [
        facts.daemon(facts.DaemonType.MDS, name, record=record, running_seconds=9.0)
        for name, record in zip(ids, records, strict=False)
    ]
    cluster_facts = facts_with_filesystem(
        **{"versions": {"mon": {VERSION: 3}, "osd": {VERSION: 3}}, **view}
    )
    hosts = [replace(host, pods=True, ceph_version=image) for host in cluster_facts.hosts.values()]
    first = replace(hosts[0], daemons=(*hosts[0].daemons, *mds_daemons))
    return replace(cluster_facts, hosts=facts.hosts_by_name(first, *hosts[1:]))


def mds_variables(plan):
    """Return the Ansible variables of each MDS that the plan creates or changes."""
    ((node, variables),) = plan.hosts.items()
    assert node == "store-a"
    return variables["mds_daemons"]


@pytest.fixture
def config_hashes():
    """Return the configuration hashes of up-to-date daemons, by their letter."""
    return {
        entry["id"][-1]: entry["record"]
        for entry in mds_variables(plan_filesystem(kubernetes_facts()))
    }


def test_missing_mds_are_made_for_their_object():
    plan = plan_filesystem(kubernetes_facts(filesystems=()))
    assert change_lines(plan) == [
        "create mds.files-a",
        "create mds.files-b",
        "create filesystem files",
    ]
    owner = mds_variables(plan)[0]["object"]
    assert (owner["kind"], owner["name"], owner["staying"]) == ("CephFilesystem", "files", 1)


def test_a_second_pass_changes_nothing(config_hashes):
    plan = plan_filesystem(kubernetes_facts(config_hashes["a"], config_hashes["b"]))
    assert (plan.changes, plan.roles, plan.hosts, plan.blocked, plan.notices) == (
        (),
        {},
        {},
        (),
        (),
    )


def test_the_active_mds_restarts_last_and_the_run_waits_for_it():
    plan = plan_filesystem(kubernetes_facts("old", "old"))
    assert change_lines(plan) == ["update mds.files-b"]
    assert [change.subject for change in plan.postponed] == ["mds.files-a"]
    assert list(plan.roles) == ["mds", "filesystems"]


def test_an_mds_that_could_not_start_again_holds_only_its_own_set():
    """If files-b could not start again, neither it nor the active MDS restarts."""
    blockers = {"mds.files-b": StartBlocker(message="no node has room; add one")}
    plan = plan_filesystem(replace(kubernetes_facts("old", "old"), start_blockers=blockers))
    assert change_lines(plan) == []
    assert "CannotStartAgain" in reason_codes(plan.blocked)


def test_a_filesystem_without_an_active_mds_is_not_ready(config_hashes):
    plan = plan_filesystem(
        kubernetes_facts(
            config_hashes["a"],
            config_hashes["b"],
            filesystems=(replace(FILESYSTEM_IN_CEPH, active=()),),
        )
    )
    (change,) = plan.changes
    assert (change.subject, change.reason) == ("filesystem files", "0 of 1 MDS are active")


def test_mds_are_upgraded_after_the_osds(config_hashes):
    plan = plan_filesystem(
        kubernetes_facts(config_hashes["a"], f"{config_hashes['b']}.stale", image="20.3.0")
    )
    assert (reason_codes(plan.blocked), plan.changes) == (["FilesystemWaits"], ())
    assert plan.blocked[0].transient


NEWER = "ceph version 20.3.0 (7f79) tentacle (stable)"


@pytest.mark.parametrize(
    ("mons", "records", "missing"),
    [(NEWER, ("old",), "mds.files-b"), (VERSION, (), "mds.files-a, mds.files-b"), (NEWER, (), "")],
)
def test_deleted_mds_return_during_an_upgrade_only_if_no_old_one_is_left(mons, records, missing):
    versions = {"mon": {mons: 3}, "osd": {VERSION: 3}}
    plan = plan_filesystem(kubernetes_facts(*records, image="20.3.0", versions=versions))
    assert [why.message.rpartition("missing: ")[2] for why in plan.blocked] == [missing] * bool(
        missing
    )
    assert ("create mds.files-a" in change_lines(plan)) == (not missing)
    # Ceph still lists the deleted MDS as active.
    is_off = "set temporary standby_replay of filesystem files" in change_lines(plan)
    assert is_off == (not missing)


def test_a_filesystem_that_waits_for_its_turn_names_an_mds_that_does_not_serve(config_hashes):
    waiting = kubernetes_facts(*config_hashes.values(), image="20.3.0")
    down = facts.with_daemon_fields(
        waiting, "store-a", facts.DaemonType.MDS, running_seconds=-1.0, not_serving="it crashes"
    )
    assert "NotServing" in reason_codes(plan_filesystem(down).blocked)


@pytest.mark.parametrize(
    ("state", "check", "allowed"),
    [
        ("up:standby", "MDS_ALL_DOWN", False),
        ("up:replay", "FS_DEGRADED", True),
        ("up:standby", "MDS_DAMAGE", True),
    ],
)
def test_standby_replay_is_off_while_no_standby_gets_a_rank(config_hashes, state, check, allowed):
    states = {"files-a": state, "files-b": "up:standby"}
    failed = replace(FILESYSTEM_IN_CEPH, active=(), mds_states=states)
    status = {"health": {"checks": {check: {}}}}
    plan = plan_filesystem(
        kubernetes_facts(*config_hashes.values(), filesystems=(failed,), status=status)
    )
    (wanted,) = plan.roles["filesystems"]["filesystems_wanted"]
    assert wanted["standby_replay"] is allowed


def test_a_surplus_mds_leaves_with_its_user(config_hashes):
    no_standby = metadata_server_fields(activeStandby=False)
    filesystem = replace(FILESYSTEM_IN_CEPH, standby_replay=False, standbys_wanted=0)
    first_record = mds_variables(
        plan_filesystem(kubernetes_facts(filesystems=(filesystem,)), **no_standby)
    )[0]["record"]
    plan = plan_filesystem(
        kubernetes_facts(first_record, config_hashes["b"], filesystems=(filesystem,)), **no_standby
    )
    assert change_lines(plan) == ["remove mds.files-b"]
    assert plan.hosts == {"store-a": {"mds_removed": [{"id": "files-b"}]}}
    assert plan.roles["filesystems"]["mds_removed_users"] == ["mds.files-b"]


@pytest.mark.parametrize(
    ("running", "expected"),
    [({"files-a"}, []), ({"files-a", "files-b"}, ["update mds.files-a"])],
)
def test_a_later_pass_restarts_the_active_mds_only_if_the_standby_is_back(
    config_hashes, running, expected
):
    cluster_facts = kubernetes_facts("old", config_hashes["b"])
    first, *others = cluster_facts.hosts.values()
    node_daemons = (
        daemon if daemon.id in running else replace(daemon, running_seconds=-1.0)
        for daemon in first.daemons
    )
    hosts = facts.hosts_by_name(replace(first, daemons=tuple(node_daemons)), *others)
    assert change_lines(plan_filesystem(replace(cluster_facts, hosts=hosts))) == expected
