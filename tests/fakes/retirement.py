"""Facts of a cluster with requests to retire OSDs and hosts, and its plan as short texts."""

from dataclasses import replace

from orchestrator.model.disks.decommissioning import DESTROYED
from orchestrator.model.facts import CrushRule, Pool, RequestState
from orchestrator.model.plan import ConfigStep
from orchestrator.model.stored_requests.retirements import OsdGoal
from orchestrator.planning.decommissioning import osd_requests
from tests.fakes import facts
from tests.fakes.plans import plan_for

KEY = f"osd/2/{facts.uuid(2)}"
SPEC = {"mgr": {"count": 2}, "storage": {"useAllNodes": True, "useAllDevices": True}}


def cluster(copies=2):
    """Return three hosts with one OSD each. The tests take out osd.2 or its host store-c."""
    found = facts.healthy()
    return in_ceph(
        found,
        osds=tuple(replace(one, host=f"store-{'abc'[one.id]}") for one in facts.view().osds),
        crush_hosts={name: {"root": "default"} for name in found.hosts},
        crush_weights=dict.fromkeys(range(3), 0.01),
        crush_rules=(CrushRule(name="r", root="default", failure_domain="host"),),
        pools=(Pool(id=1, name="data", size=copies, rule="r"),),
        intents={},
    )


def in_ceph(found, **values):
    return replace(found, cluster=replace(found.cluster, **values))


def with_osd(found, **values):
    return in_ceph(found, osds=(*found.cluster.osds[:2], replace(found.cluster.osds[2], **values)))


def with_host(found, **values):
    return facts.changed(found, replace(found.hosts["store-c"], **values))


def asked(goal, found=None, **options):
    found = found or cluster()
    return osd_requests.decommission(
        found, [facts.view().osds[2].id], OsdGoal(goal), **options
    ).predict_facts(found)


def noted(found, **values):
    return in_ceph(
        found, intents={**found.cluster.intents, KEY: found.cluster.intents[KEY] | values}
    )


def out(found, objection=""):
    weight = 0 if found.cluster.intents[KEY]["goal"] == "remove" else 0.01
    return in_ceph(
        with_osd(found, in_=False),
        crush_weights={**found.cluster.crush_weights, 2: weight},
        request_states={KEY: RequestState(objection=objection)},
    )


def destroyed(found):
    found = with_osd(found, in_=False, up=False, uuid=DESTROYED)
    return with_host(found, daemons=(facts.mon("c"),))


def purged(found):
    return noted(in_ceph(destroyed(found), osds=found.cluster.osds[:2]), done=True)


def plan(found, **spec):
    return plan_for(facts.spec(**SPEC, **spec), found)


def changes(found, **spec):
    steps = (step for step in plan(found, **spec).steps if not isinstance(step, ConfigStep))
    return [f"{one.action} {one.subject}" for step in steps for one in step.changes if one.host]


def reasons(found):
    return {one.code: one.message for one in (*plan(found).blocked, *plan(found).notices)}
