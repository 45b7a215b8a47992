"""Facts of a cluster with requests to retire OSDs and hosts, and its plan as short texts.

`found` is always the facts of the cluster. `intents` are the requests that are stored in the mons,
and `KEY` is the key of the request for osd.2.
"""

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
    cluster_facts = facts.healthy()
    return in_ceph(
        cluster_facts,
        osds=tuple(replace(osd, host=f"store-{'abc'[osd.id]}") for osd in facts.view().osds),
        crush_hosts={name: {"root": "default"} for name in cluster_facts.hosts},
        crush_weights=dict.fromkeys(range(3), 0.01),
        crush_rules=(CrushRule(name="r", root="default", failure_domain="host"),),
        pools=(Pool(id=1, name="data", size=copies, rule="r"),),
        intents={},
    )


def in_ceph(found, **values):
    """Return the facts with these fields of Ceph's state replaced."""
    return replace(found, cluster=replace(found.cluster, **values))


def with_osd(found, **values):
    """Return the facts with these fields of osd.2 replaced."""
    return in_ceph(found, osds=(*found.cluster.osds[:2], replace(found.cluster.osds[2], **values)))


def with_host(found, **values):
    """Return the facts with these fields of the host store-c replaced."""
    return facts.changed(found, replace(found.hosts["store-c"], **values))


def asked(goal, found=None, **options):
    """Return the facts after a request for osd.2 was stored, such as "drain" or "remove"."""
    found = found or cluster()
    return osd_requests.decommission(
        found, [facts.view().osds[2].id], OsdGoal(goal), **options
    ).predict_facts(found)


def noted(found, **values):
    """Return the facts with these values added to the stored request for osd.2."""
    return in_ceph(
        found, intents={**found.cluster.intents, KEY: found.cluster.intents[KEY] | values}
    )


def out(found, objection=""):
    """Return the facts after osd.2 was marked out.

    `objection` says why it must not be destroyed yet.
    """
    weight = 0 if found.cluster.intents[KEY]["goal"] == "remove" else 0.01
    return in_ceph(
        with_osd(found, in_=False),
        crush_weights={**found.cluster.crush_weights, 2: weight},
        request_states={KEY: RequestState(objection=objection)},
    )


def destroyed(found):
    """Return the facts after `ceph osd destroy` of osd.2, with only a mon left on its host."""
    found = with_osd(found, in_=False, up=False, uuid=DESTROYED)
    return with_host(found, daemons=(facts.mon("c"),))


def purged(found):
    """Return the facts after osd.2 has left the OSD map and its request was marked as done."""
    return noted(in_ceph(destroyed(found), osds=found.cluster.osds[:2]), done=True)


def plan(found, **spec):
    return plan_for(facts.spec(**SPEC, **spec), found)


def changes(found, **spec):
    """Return "ACTION SUBJECT" for each planned change on a host, apart from Ceph's options."""
    steps = (step for step in plan(found, **spec).steps if not isinstance(step, ConfigStep))
    return [
        f"{change.action} {change.subject}"
        for step in steps
        for change in step.changes
        if change.host
    ]


def reasons(found):
    """Return the messages of the plan's blockers and notices, by their codes."""
    return {reason.code: reason.message for reason in (*plan(found).blocked, *plan(found).notices)}
