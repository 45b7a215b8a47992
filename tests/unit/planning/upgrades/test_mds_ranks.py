"""Test changes of `max_mds` beside a warning of an MDS, from the plan to Ceph's command.

To confirm a change is to send it with `yes_i_really_mean_it`. `files` has the helpers of the
filesystem tests.
"""

from dataclasses import replace

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster.cephfs import (
    filesystems,
)

from tests.unit.kinds.filesystems import test_filesystem_planning as files
from tests.unit.planning.upgrades import test_turns
from tests.unit.planning.upgrades.test_turns import (
    CORE_TYPES,
    blocker_codes,
    status_with_checks,
    upgraded_names,
    with_filesystem,
    with_upgraded,
)

upgrade_facts = test_turns.upgrade_facts
WARNING = status_with_checks("MDS_CLIENT_RECALL")
MUTED = status_with_checks("MDS_CLIENT_RECALL", muted=True)


def max_mds_commands(plan, current_max_mds, role="filesystems", variable="filesystems_wanted"):
    """Return the value and the confirmation of each `fs set max_mds`."""
    commands = []
    for entry in plan.roles.get(role, {}).get(variable, ()):
        commands += filesystems.commands(entry, {**entry, "max_mds": current_max_mds})
    return [
        (command.arguments["val"], command.arguments.get("yes_i_really_mean_it"))
        for command in commands
        if command.arguments["var"] == "max_mds"
    ]


def plan_active_count_change(current_max_mds, active_count, status, version="20.2.4"):
    """Return the filesystem's plan after `activeCount` has changed."""
    cluster_facts = files.facts_with_filesystem(
        *files.BOTH_MDS,
        files.mds_on_host("c", "files-c"),
        filesystems=(
            replace(files.FILESYSTEM_IN_CEPH, max_mds=current_max_mds, ranks=current_max_mds),
        ),
        versions={"mon": {f"ceph version {version}": 3}},
        status=status,
    )
    return files.plan_filesystem(
        cluster_facts, metadataServer={"activeCount": active_count, "activeStandby": True}
    )


def test_more_ranks_are_confirmed_with_a_note():
    plan = plan_active_count_change(1, 2, WARNING)
    assert max_mds_commands(plan, 1) == [("2", True)]
    assert "MdsUnhealthy" in [note.code for note in plan.notices]


def test_fewer_ranks_wait_and_no_mds_is_removed():
    plan = plan_active_count_change(2, 1, WARNING)
    assert (plan.changes, blocker_codes(plan)) == ((), ["MdsUnhealthy"])
    assert "2 to 1 active MDS while Ceph reports MDS_CLIENT_RECALL (why)" in plan.blocked[0].message


@pytest.mark.parametrize(
    ("status", "version"),
    [
        (MUTED, "20.2.4"),
        (status_with_checks("MDS_UP_LESS_THAN_MAX"), "20.2.4"),
        (WARNING, "18.2.7"),
    ],
)
def test_fewer_ranks_are_confirmed_if_nothing_objects(status, version):
    assert max_mds_commands(plan_active_count_change(2, 1, status, version), 2) == [("1", True)]


def plan_mds_upgrade(cluster_facts, ranks, status, **fields):
    """Return the codes of the upgrade's blockers, and the plan, when the MDS are next."""
    cluster_facts = with_upgraded(
        with_filesystem(cluster_facts, max_mds=ranks, ranks=ranks), *CORE_TYPES, status=status
    )
    plan = test_turns.plan_upgrade(cluster_facts, children=(files.make_filesystem(),), **fields)
    return [blocker.code for blocker in plan.upgrade.blockers], plan


def test_an_upgrade_waits_before_it_reduces_the_ranks(upgrade_facts):
    blockers, plan = plan_mds_upgrade(upgrade_facts, 2, WARNING)
    assert (blockers, plan.changes) == (["MdsUnhealthy"], ())


def test_an_upgrade_with_one_rank_goes_on(upgrade_facts):
    _, plan = plan_mds_upgrade(upgrade_facts, 1, WARNING)
    assert upgraded_names(plan.changes)


@pytest.mark.parametrize(
    ("status", "fields"),
    [
        (MUTED, {}),
        (WARNING, {"skipUpgradeChecks": True}),
        (WARNING, {"continueUpgradeAfterChecksEvenIfNotHealthy": True}),
    ],
)
def test_an_upgrade_confirms_what_the_user_has_accepted(upgrade_facts, status, fields):
    blockers, plan = plan_mds_upgrade(upgrade_facts, 2, status, **fields)
    assert (blockers, max_mds_commands(plan.first, 2, "mds", "mds_alone")) == ([], [("1", True)])
