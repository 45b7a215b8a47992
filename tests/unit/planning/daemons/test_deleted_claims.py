"""Test what the plan says and does when the claim of a mon or an OSD is deleted or gone.

A claim is a PVC. `USED_CLAIM` is the claim of osd.3, `CLAIM_NAME` its name, and `CLAIMED_OSD` and
`OSD_UUID` describe that OSD. `facts_with_claims(*claims)` returns the facts of three nodes, without
osd.3 if `known` is false. All claims are listed under store-a. A `running_seconds` of -1 means that
no pod runs.
"""

from dataclasses import replace

import pytest

from orchestrator.model.disks.volume_claims import VolumeClaim
from orchestrator.model.facts import DaemonType, Osd, Taint
from orchestrator.planning.keys import members
from tests.fakes import facts
from tests.fakes.plans import plan_for
from tests.unit.planning.osds.test_claim_steps import (
    CLAIM_NAME,
    CLAIMED_OSD,
    OSD_UUID,
    USED_CLAIM,
    device_set_storage,
    facts_with_claims,
    facts_with_running_osd,
)

TEMPLATE = {"storageClassName": "local"}
SPEC = facts.make_spec(mon={"count": 3, "volumeClaimTemplate": {"spec": TEMPLATE}})
OF_MON = VolumeClaim(name="rook-ceph-mon-c", mon="c", template=TEMPLATE)
NO_DEPLOYMENT = {"claim": "", "active": "missing"}


def with_osd(*claims, **node):
    """Return the plan if osd.3 is down and these claims exist. `node` has fields of store-b."""
    cluster_facts = facts_with_running_osd()
    view = replace(
        cluster_facts.cluster,
        osds=(*facts.ceph_state().osds, Osd(id=3, uuid=OSD_UUID, up=False, in_=True)),
    )
    cluster_facts = facts.with_changes(
        cluster_facts, replace(cluster_facts.hosts["store-a"], claims=claims), cluster=view
    )
    cluster_facts = facts.with_changes(
        cluster_facts, replace(cluster_facts.hosts["store-b"], **node)
    )
    return plan_for(facts.make_spec(storage=device_set_storage()), cluster_facts)


def with_mon(*claims, **fields):
    """Return facts with these claims, in which mon.c is out of quorum and has these fields."""
    cluster_facts = facts_with_claims(*claims, known=False, quorum_names=("a", "b"))
    host, fields = (
        cluster_facts.hosts["store-c"],
        {"claim": OF_MON.name, "running_seconds": -1, **fields},
    )
    daemons = (
        replace(daemon, **fields) if daemon.type is DaemonType.MON else daemon
        for daemon in host.daemons
    )
    return facts.with_changes(cluster_facts, replace(host, daemons=tuple(daemons)))


def messages_with_code(reasons, code):
    """Return the messages of the reasons with this code, joined into one text."""
    return " ".join(reason.message for reason in reasons if reason.code == code)


def mon_changes(plan):
    """Return "ACTION SUBJECT" for each planned change of mon.c or its claim."""
    subjects = {"mon.c", f"claim {OF_MON.name}"}
    return [
        f"{change.action} {change.subject}" for change in plan.changes if change.subject in subjects
    ]


def test_a_deleted_claim_of_a_database_is_a_warning_too():
    data = replace(
        USED_CLAIM, osd=replace(CLAIMED_OSD, volumes={"data": CLAIM_NAME, "metadata": "db"})
    )
    database = replace(
        USED_CLAIM, name="db", role="metadata", osd=None, volume="pv-7", deleting=True
    )

    assert messages_with_code(with_osd(data, database).notices, "ClaimDeleted") == (
        "the PVC db of osd.3 was deleted, and goes when the pod ends. The volume pv-7 needs the "
        "reclaim policy Retain. Then bind it again as docs/osds-on-pvcs.md says, or move its "
        "data away with `orchestrator osd remove 3`"
    )


def test_an_osd_whose_pod_cannot_start_is_not_called_running():
    assert messages_with_code(with_osd(USED_CLAIM).blocked, "OsdStarting").startswith(
        "these have no running pod yet"
    )


def test_an_osd_on_a_drained_node_waits_for_the_uncordon():
    cordon = Taint(key="node.kubernetes.io/unschedulable", effect="NoSchedule")
    blocked = with_osd(USED_CLAIM, taints=(cordon,)).blocked
    assert blocked[0].message == (
        "store-b is drained: mon.b, osd.1, osd.3 wait for `kubectl uncordon store-b`. "
        "Nothing stops a second drain, because managePodBudgets is off"
    )
    assert "OsdStarting" not in {reason.code for reason in blocked}


def test_a_mon_whose_pod_cannot_start_is_not_called_active():
    plan = plan_for(SPEC, replace(with_mon(OF_MON, mon_state=""), cluster=None))
    assert "mon.c on store-c is without a running pod" in messages_with_code(
        plan.blocked, "NoQuorum"
    )


def test_an_osd_without_its_claim_is_not_called_running():
    blocked = with_osd().blocked
    assert f"osd.3 cannot start: its PVC {CLAIM_NAME} is gone" in messages_with_code(
        blocked, "ClaimLost"
    )
    assert not messages_with_code(blocked, "OsdStarting")


@pytest.mark.parametrize("fields", [{}, NO_DEPLOYMENT])
def test_a_mon_without_its_claim_is_made_anew_only_from_a_quorum(fields):
    plan = plan_for(SPEC, with_mon(**fields))
    assert mon_changes(plan) == ["create mon.c"]
    assert OF_MON.name in messages_with_code(plan.notices, "ClaimLost")

    plan = plan_for(SPEC, replace(with_mon(**fields), cluster=None))
    assert mon_changes(plan) == []
    assert OF_MON.name in messages_with_code(plan.blocked, "ClaimLost")


@pytest.mark.parametrize(("deleting", "expected"), [(False, ["update mon.c"]), (True, [])])
def test_a_mon_whose_claim_is_deleted_does_not_restart(deleting, expected):
    claim = replace(OF_MON, volume="pv", deleting=deleting)
    plan = plan_for(SPEC, with_mon(claim, record="old"))
    assert mon_changes(plan) == expected
    assert bool(messages_with_code(plan.notices, "ClaimDeleted")) is deleting


@pytest.mark.parametrize(
    ("name", "expected"), [("local", []), ("nosuch", [f"remove claim {OF_MON.name}"])]
)
def test_a_mons_claim_without_a_volume_is_named_and_follows_its_template(name, expected):
    claim = replace(OF_MON, storage_class=name, template={"storageClassName": name})
    plan = plan_for(SPEC, with_mon(claim))
    assert mon_changes(plan) == expected
    assert f"storage class {name}" in messages_with_code(plan.blocked, "ClaimPreparing")


def test_a_deleted_claim_holds_up_the_rotation_of_keys():
    cluster_facts = with_mon(replace(OF_MON, volume="pv", deleting=True), running_seconds=60)
    blockers = {
        user.name: user.blocker
        for user in members.in_rotation_order(cluster_facts, cluster_facts.cluster)
    }
    assert blockers["mon.c"] == "its PVC was deleted"
