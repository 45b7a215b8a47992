"""On hosts, the steps that create a new cluster share one Ansible run.

No other steps share a run.
"""

from dataclasses import replace

import pytest

from orchestrator.model.phases import Phase
from orchestrator.model.plan import (
    Action,
    Change,
    ConfigStep,
    CreationStep,
    DashboardSetup,
    MgrStep,
    MonStep,
    OsdHost,
    OsdStep,
)
from orchestrator.planning import joined_steps
from tests.fakes import facts
from tests.fakes.plans import plan_for

BASE = {"fsid": None, "mons": (), "admin_host": "store-a"}


def make_change(subject):
    return Change(action=Action.CREATE, subject=subject, reason="new cluster")


MONS = MonStep(**BASE, changes=(make_change("mon.a"),), targets=(), new_cluster=True)
MGRS = MgrStep(phase=Phase.MGRS, **BASE, changes=(make_change("mgr.a"),), targets=(), modules=())
OSDS = OsdStep(phase=Phase.OSDS, **BASE, changes=(make_change("osd"),), hosts=())
CONFIG = ConfigStep(phase=Phase.SETTINGS, **BASE, changes=(make_change("config"),))
HOSTS = facts.empty_hosts("store-a", "store-b")


def step_types(steps):
    """Return the type of each step. Steps that share a run appear as a nested list."""
    return [
        [type(part) for part in step.parts] if isinstance(step, CreationStep) else type(step)
        for step in steps
    ]


@pytest.mark.parametrize(
    ("steps", "expected"),
    [
        ([], []),
        ([MONS], [MonStep]),
        ([MONS, MGRS, OSDS], [[MonStep, MgrStep, OsdStep]]),
        ([MONS, MGRS], [[MonStep, MgrStep]]),
        ([MONS, OSDS], [[MonStep, OsdStep]]),
        ([MONS, MGRS, OSDS, MGRS], [[MonStep, MgrStep, OsdStep], MgrStep]),
        ([MONS, OSDS, MGRS], [[MonStep, OsdStep], MgrStep]),
        ([MONS, MGRS, MGRS, OSDS], [[MonStep, MgrStep], MgrStep, OsdStep]),
        ([MONS, CONFIG, MGRS, OSDS], [MonStep, ConfigStep, MgrStep, OsdStep]),
        ([MGRS, OSDS], [MgrStep, OsdStep]),
    ],
)
def test_mons_mgrs_and_osds_that_follow_each_other_are_one_run(steps, expected):
    assert step_types(joined_steps.merge_creation_steps(steps, HOSTS)) == expected


@pytest.mark.parametrize(
    "other",
    [
        replace(MGRS, admin_host="store-b"),
        replace(MGRS, fsid=facts.OUR_FSID),
        replace(MGRS, dashboard=DashboardSetup(certificate=True)),
        replace(
            OSDS, hosts=(OsdHost(host="store-a", crush_location="", config_hash="", restarts=(1,)),)
        ),
    ],
)
def test_steps_with_other_variables_or_more_needs_have_their_own_run(other):
    assert step_types(joined_steps.merge_creation_steps([MONS, other], HOSTS)) == [
        MonStep,
        type(other),
    ]


def test_a_new_mon_of_an_existing_cluster_has_its_own_run():
    later = replace(MONS, new_cluster=False)

    assert step_types(joined_steps.merge_creation_steps([later, MGRS, OSDS], HOSTS)) == [
        MonStep,
        MgrStep,
        OsdStep,
    ]


def test_the_changes_keep_their_order():
    (step,) = joined_steps.merge_creation_steps([MONS, MGRS, OSDS], HOSTS)

    assert [change.subject for change in step.changes] == ["mon.a", "mgr.a", "osd"]


def test_in_kubernetes_each_kind_of_daemon_has_its_own_run():
    pods = facts.with_changes(HOSTS, *(replace(host, pods=True) for host in HOSTS.hosts.values()))

    assert step_types(joined_steps.merge_creation_steps([MONS, MGRS, OSDS], pods)) == [
        MonStep,
        MgrStep,
        OsdStep,
    ]


def test_a_new_cluster_without_disks_sets_up_its_services_in_their_own_run():
    plan = plan_for(facts.make_spec(), facts.empty_hosts("store-a", "store-b", "store-c"))

    assert step_types(plan.steps)[0] == [MonStep, MgrStep]
