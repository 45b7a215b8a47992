"""Test the table of kinds, and the plan for all objects other than the CephCluster.

LAYOUT tells it the fsid, the mons, and the `admin_host` on which Ceph's commands run. EarlierSteps
says whether OSDs will restart. A step's `roles` and `hosts` have the Ansible variables by role and
by host, and steps run in the order of their `phase`.
"""

import re
from dataclasses import replace

import pytest

from orchestrator.kinds import all_resources, filesystems, pools, table
from orchestrator.model.names import HostName, ObjectKey
from orchestrator.model.objects import Child, Objects
from orchestrator.model.phases import Phase
from orchestrator.model.plan import (
    Action,
    Change,
    Layout,
    ObjectPlan,
    Reason,
)
from orchestrator.model.view import View
from orchestrator.planning.earlier_steps import EarlierSteps
from tests.fakes import facts
from tests.fakes.clusters import make_ceph_cluster
from tests.fakes.plans import plan_of_planner
from tests.unit.kinds.filesystems.test_filesystem_planning import mds_host_facts

FACTS = View(hosts={})
ADMIN = HostName("store-a")
LAYOUT = Layout(fsid=facts.OUR_FSID, mons=facts.MONS, admin_host=ADMIN)
WAITING_REASON = Reason(code="Waits", message="for a pool")


def cluster_with_resources(*names, kind="CephBlockPool"):
    """Return a CephCluster with resources of this kind, which have these names and no spec."""
    children = tuple(Child(key=ObjectKey(kind, "rook-ceph", name), spec=None) for name in names)
    return Objects(cluster=make_ceph_cluster(), children=children)


def fake_kind(role, subject):
    """Return a fake kind whose plan has one change and one blocked object."""
    change = Change(action=Action.CREATE, subject=subject, reason="it is missing")

    def plan(objects, cluster_facts):
        assert cluster_facts == FACTS
        names = [child.key.name for child in objects.children]
        return ObjectPlan(
            changes=(change,), roles={role: {f"{role}_wanted": names}}, blocked=(WAITING_REASON,)
        )

    return replace(pools.BLOCK_POOL, name=subject, plan=plan)


def test_all_objects_that_need_work_share_one_playbook(monkeypatch):
    monkeypatch.setattr(
        all_resources, "CHILDREN", [fake_kind("pools", "A"), fake_kind("clients", "B")]
    )
    objects = Objects(
        cluster=make_ceph_cluster(),
        children=(
            *cluster_with_resources("a", kind="A").children,
            *cluster_with_resources("b", kind="B").children,
        ),
    )
    plan = plan_of_planner(all_resources.propose, objects, FACTS, LAYOUT)

    (step,) = plan.steps
    assert (step.fsid, step.mons, step.admin_host) == (facts.OUR_FSID, facts.MONS, ADMIN)
    assert [change.subject for change in step.changes] == ["A", "B"]
    assert list(step.roles) == ["pools", "clients"]
    assert plan.blocked == (WAITING_REASON,)


def test_kinds_that_use_the_same_role_share_its_lists(monkeypatch):
    monkeypatch.setattr(
        all_resources, "CHILDREN", [fake_kind("pools", "A"), fake_kind("pools", "B")]
    )
    both = (
        *cluster_with_resources("a", kind="A").children,
        *cluster_with_resources("b", kind="B").children,
    )
    plan = plan_of_planner(
        all_resources.propose, Objects(cluster=make_ceph_cluster(), children=both), FACTS, LAYOUT
    )
    assert plan.steps[-1].roles == {"pools": {"pools_wanted": ["a", "b", "a", "b"]}}


def test_a_host_gets_the_variables_of_all_kinds_that_have_work_there(monkeypatch):
    def planned(name):
        change = Change(action=Action.CREATE, subject=name, reason="")
        work = ObjectPlan(changes=(change,), hosts={ADMIN: {name: 1}})
        return replace(pools.BLOCK_POOL, name=name, plan=lambda _wanted, _facts: work)

    monkeypatch.setattr(all_resources, "CHILDREN", [planned("A"), planned("B")])
    children = (
        *cluster_with_resources("a", kind="A").children,
        *cluster_with_resources("b", kind="B").children,
    )
    plan = plan_of_planner(
        all_resources.propose,
        Objects(cluster=make_ceph_cluster(), children=children),
        FACTS,
        LAYOUT,
    )
    assert plan.steps[-1].hosts == {ADMIN: {"A": 1, "B": 1}}


def test_nothing_is_made_while_nobody_knows_where_to_ask_ceph(monkeypatch):
    monkeypatch.setattr(all_resources, "CHILDREN", [fake_kind("pools", "CephBlockPool")])
    plan = plan_of_planner(
        all_resources.propose, cluster_with_resources("a"), FACTS, replace(LAYOUT, admin_host=None)
    )
    assert plan.steps == ()


@pytest.mark.parametrize("attribute", ["name", "crd"])
def test_no_kind_stands_in_the_table_twice(attribute):
    names = [getattr(row, attribute) for row in table.KINDS]
    assert len(names) == len(set(names))


@pytest.mark.parametrize("restarts_osds", [False, True])
def test_a_pool_waits_for_new_osds_but_not_for_restarts(monkeypatch, restarts_osds):
    monkeypatch.setattr(all_resources, "CHILDREN", [fake_kind("pools", "Pool")])
    objects = cluster_with_resources("a", kind="Pool")
    earlier_steps = EarlierSteps(restarts_osds=restarts_osds)
    (step,) = plan_of_planner(all_resources.propose, objects, FACTS, LAYOUT, earlier_steps).steps
    assert step.roles == {"pools": {"pools_wanted": ["a"]}}
    assert step.phase > Phase.OSDS
    assert (step.phase < Phase.OSD_RESTARTS) == restarts_osds


@pytest.mark.parametrize(("pg_num", "warnings"), [(64, []), (128, ["each OSD would have 257"])])
def test_placement_groups_of_all_kinds_count_together(pg_num, warnings):
    """Two pools with 128 PGs and a metadata pool with one make 257 PGs on each of three OSDs."""
    small = {"replicated": {"size": 3}}
    large = {**small, "parameters": {"pg_num": str(pg_num)}}
    files = {"metadataPool": small, "dataPools": (large,), "metadataServer": {"activeCount": 1}}
    children = tuple(
        Child(key=ObjectKey(row.name, "rook-ceph", "a"), spec=row.spec.model_validate(spec))
        for row, spec in ((pools.BLOCK_POOL, large), (filesystems.FILESYSTEM, files))
    )
    plan = plan_of_planner(
        all_resources.propose,
        Objects(cluster=make_ceph_cluster(), children=children),
        mds_host_facts(),
        LAYOUT,
    )
    assert plan.blocked == ()
    assert re.findall(r"each OSD would have \d+", str(plan.notices)) == warnings
