"""Each condition of the gate has a plan that is wrong without it.

The gate delays each step that would stop a daemon which the cluster needs now. A case starts from
`make_facts()`, in which each letter is a host: by default mons on a, b and c, mgrs on a and b, and
osd.0 to osd.2 on a to c. Then it applies edits, which are functions from facts to facts.
`mons_belong_on` sets the inventory group `mons`.

In the names of cases, a count is the check whether an OSD's placement groups (PGs) have enough
other copies; `may_stop` and `may_not_stop` are its answers. A look is a gathering of facts, and a
roll is a rolling restart of OSDs. To overtake is to run before a step that waits. A name such as
"but not ..." continues the case above it.
"""

import re
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime

import pytest

from orchestrator.model.daemons.packages import Policy
from orchestrator.model.facts import DaemonType, Mgr, Outage, RequestState, VolumeClaim
from orchestrator.model.objects import Objects
from orchestrator.model.stored_requests.retirements import OsdGoal
from orchestrator.planning.decommissioning import osd_requests
from orchestrator.reconcile import planner
from tests.fakes import clusters
from tests.fakes.gate_cases import (
    cordon,
    make_facts,
    make_keys_old,
    make_outdated,
    may_not_stop,
    may_stop,
    mons_belong_on,
    osd_down,
    request_restart,
    run_as_pods,
    set_ceph_state,
    set_daemon_fields,
    set_host_fields,
    set_pg_states,
    start_maintenance,
    store_requests,
)
from tests.fakes.retirement import with_osd2_out, with_osd2_request

DAEMON = re.compile(r"\b(?:mon|mgr|osd)\.\w+$")
DELAY = re.compile(r"the change of (.*?) waits while (.*)")
NEW_KEYS = {"cephx": {"daemon": {"keyRotationPolicy": "KeyGeneration", "keyGeneration": 2}}}
TOLERANT = {"all": {"tolerations": [{"operator": "Exists"}]}}
DEGRADED = set_pg_states("active+undersized+degraded")
EVICTED = (run_as_pods, cordon("c"), osd_down(2), set_daemon_fields("osd.2", running_seconds=-1.0))
FOUR_HOSTS = make_facts("abcd")
FIVE_MONS = make_facts("abcde", mons="abcde")
THREE_MGRS = make_facts(mgrs="abc")


def make_plan(*edits, cluster_facts=None, mode=None, **spec):
    """Plan for a cluster with as many mons and mgrs as the facts have, unless `spec` differs."""
    cluster_facts = cluster_facts or make_facts()
    counts = {
        kind: {"count": len(cluster_facts.daemons(DaemonType(kind)))} for kind in ("mon", "mgr")
    }
    manifest = clusters.make_ceph_cluster(**{**counts, **spec})
    for edit in edits:
        cluster_facts = edit(cluster_facts)
    return planner.plan(
        Objects(cluster=manifest, children=()), cluster_facts, planner.Memory(mode=mode)
    )


def daemon_changes_text(changes):
    """Return the changes of mons, mgrs and OSDs as one text: "remove mon.b, create mon.d"."""
    texts = []
    for change in changes:
        match = DAEMON.search(change.subject)
        if match:
            texts.append(f"{change.action} {match[0]}")
    return ", ".join(texts)


def gate_delays(planned):
    """Return the gate's reasons, such as `mon.a: HostInMaintenance`."""
    texts = []
    for reason in planned.blocked:
        match = DELAY.match(reason.message)
        if match:
            texts.append(f"{match[1]}: {reason.code}")
    return "; ".join(texts)


@dataclass
class Case:
    """A situation, and what the gate must do in it."""

    edits: list
    now: str = ""  # The changes of daemons that are admitted.
    waits: str = ""  # The gate's reasons for those that are delayed.
    cluster_facts: object = None  # The facts before the edits, by default `make_facts()`.
    spec: dict = field(default_factory=dict)


def forced_removal(cluster_facts):
    """Request the removal of osd.2 with force, and mark it out."""
    return with_osd2_out(with_osd2_request("remove", cluster_facts, force=True))


def remove_osd1_too(cluster_facts):
    """Let osd.1 be removed too, without force. Its data has left it."""
    cluster_facts = set_ceph_state(pools=(replace(cluster_facts.cluster.pools[0], size=1),))(
        cluster_facts
    )
    cluster_facts = osd_requests.decommission(cluster_facts, [1], OsdGoal.REMOVE).predict_facts(
        cluster_facts
    )
    return set_ceph_state(
        osds=tuple(replace(osd, in_=osd.id == 0) for osd in cluster_facts.cluster.osds),
        crush_weights={0: 0.01, 1: 0, 2: 0},
        request_states=dict.fromkeys(cluster_facts.cluster.intents, RequestState(objection="")),
    )(cluster_facts)


def put_mon_on_claim(*, deleting):
    """Return an edit that puts mon.a on a PVC, which may be in deletion."""
    volume = VolumeClaim(name="rook-ceph-mon-a", mon="a", volume="pv", deleting=deleting)
    use_claim = set_daemon_fields("mon.a", claim=volume.name)
    add_claim = set_host_fields("a", claims=(volume,))
    return lambda cluster_facts: add_claim(use_claim(cluster_facts))


def rejected_mon(cluster_facts):
    """Since the monmap changed, mon.c finds no peer that lets it in."""
    for _, mon in cluster_facts.daemons(DaemonType.MON):
        cluster_facts = set_daemon_fields(mon.name, running_seconds=3600.0, monmap_age=100.0)(
            cluster_facts
        )
    outage = Outage(since=datetime(2030, 1, 1, tzinfo=UTC), seconds=100.0)
    return replace(
        set_daemon_fields("mon.c", mon_state="probing")(cluster_facts), outages={"c": outage}
    )


def no_quorum(cluster_facts):
    """Remove Ceph's answers from the facts, as when the mons have no quorum."""
    return replace(cluster_facts, cluster=None)


def new_packages(cluster_facts):
    """Let all hosts have the packages of 20.2.5, while the daemons still run 20.2.4."""
    for host in cluster_facts.hosts.values():
        daemons = tuple(replace(daemon, version="20.2.4") for daemon in host.daemons)
        cluster_facts = set_host_fields(host.name[-1], ceph_version="20.2.5", daemons=daemons)(
            cluster_facts
        )
    cluster_facts = set_host_fields("abc", package_policy=Policy.UNMANAGED)(cluster_facts)
    counts = {"mon": 3, "mgr": 2, "osd": 3, "overall": 8}
    versions = {kind: {"ceph version 20.2.4 (a)": count} for kind, count in counts.items()}
    status = {**cluster_facts.cluster.status, "health": {"status": "HEALTH_OK"}}
    return set_ceph_state(versions=versions, status=status, required_osd_release="tentacle")(
        cluster_facts
    )


MONMAP = {
    "a removal must not leave the quorum to a host in maintenance": Case(
        [mons_belong_on("ac"), start_maintenance("c")],
        waits="mon.b: HostInMaintenance",
        spec={"mon": {"count": 2}},
    ),
    "an addition does not overtake that removal": Case(
        [mons_belong_on("cd"), start_maintenance("c")],
        waits="mon.b, mon.a: HostInMaintenance",
        cluster_facts=FOUR_HOSTS,
        spec={"mon": {"count": 2}},
    ),
    "other work does overtake it": Case(
        [mons_belong_on("ac"), start_maintenance("c")],
        now="create mgr.b",
        waits="mon.b: HostInMaintenance",
        cluster_facts=make_facts(mgrs="a"),
        spec={"mon": {"count": 2}, "mgr": {"count": 2}},
    ),
    "the repair of a mon overtakes it too": Case(
        [mons_belong_on("ac"), start_maintenance("c"), set_daemon_fields("mon.a", enabled=False)],
        now="repair mon.a",
        waits="mon.b: HostInMaintenance",
        spec={"mon": {"count": 2}},
    ),
    "a mon that is added first counts for the removal": Case(
        [mons_belong_on("acd"), start_maintenance("c")],
        now="create mon.d, remove mon.b",
        cluster_facts=FOUR_HOSTS,
    ),
    "an addition overtakes a restart that waits": Case(
        [mons_belong_on("acd"), start_maintenance("c"), make_outdated("mon.a")],
        now="create mon.d, remove mon.b",
        waits="mon.a: HostInMaintenance",
        cluster_facts=FOUR_HOSTS,
    ),
    "a quorum that depends on a maintenance already may lose a mon that is out": Case(
        [start_maintenance("c")],
        now="remove mon.e, remove mon.d",
        cluster_facts=make_facts("abcde", mons="abcde", out_of_quorum="de"),
        spec={"mon": {"count": 3}},
    ),
    "a mon that is stopped does not count for a removal": Case(
        [
            mons_belong_on("abcd"),
            start_maintenance("c"),
            set_daemon_fields("mon.d", active="inactive"),
        ],
        now="start mon.d",
        waits="mon.e: HostInMaintenance",
        cluster_facts=make_facts("abcde", mons="abcde", out_of_quorum="d"),
        spec={"mon": {"count": 4}},
    ),
    "a new mon does not make up for one that is out": Case(
        [mons_belong_on("acd"), start_maintenance("c")],
        now="create mon.d, remove mon.b",
        cluster_facts=make_facts("abcd", out_of_quorum="b"),
    ),
}
MONS = {
    "a mon restarts to let another into the quorum": Case(
        [rejected_mon], now="restart mon.b", cluster_facts=make_facts(out_of_quorum="c")
    ),
    "but not while its host is in maintenance": Case(
        [rejected_mon, start_maintenance("b")],
        waits="mon.b: HostInMaintenance",
        cluster_facts=make_facts(out_of_quorum="c"),
    ),
    "even if the quorum could spare it": Case(
        [rejected_mon, start_maintenance("b")],
        waits="mon.b: HostInMaintenance",
        cluster_facts=make_facts("abcde", mons="abcde", out_of_quorum="c"),
    ),
    "without a quorum no mon is needed": Case(
        [make_outdated("mon.a"), no_quorum], now="update mon.a"
    ),
    "a lone mon does not hold up a mgr": Case(
        [mons_belong_on("a"), request_restart("mgr.a")],
        now="restart mgr.a",
        cluster_facts=make_facts(mons="a"),
        spec={"mon": {"count": 3}},
    ),
    "but it does not restart before the others are made": Case(
        [mons_belong_on("a"), request_restart("mon.a")],
        waits="mon.a: RestartWaits",
        cluster_facts=make_facts(mons="a"),
        spec={"mon": {"count": 3}},
    ),
    "two do not either": Case(
        [mons_belong_on("ab"), request_restart("mon.a")],
        waits="mon.a: RestartWaits",
        cluster_facts=make_facts(mons="ab"),
        spec={"mon": {"count": 3}},
    ),
    "two do if no more are wanted": Case(
        [request_restart("mon.a")], now="restart mon.a", cluster_facts=make_facts(mons="ab")
    ),
    "three do while two more are wanted": Case(
        [request_restart("mon.a")], now="restart mon.a", spec={"mon": {"count": 5}}
    ),
    "two of three in quorum stay": Case(
        [make_outdated("mon.a")],
        waits="mon.a: MonOutOfQuorum",
        cluster_facts=make_facts(out_of_quorum="c"),
    ),
    "the third may restart": Case(
        [request_restart("mon.c")], now="restart mon.c", cluster_facts=make_facts(out_of_quorum="c")
    ),
    "half of the mons are no majority": Case(
        [start_maintenance("c"), request_restart("mon.a")],
        waits="mon.a: HostInMaintenance",
        cluster_facts=make_facts("abcd", mons="abcd"),
    ),
    "five can spare two": Case(
        [start_maintenance("c"), request_restart("mon.a")],
        now="restart mon.a",
        cluster_facts=FIVE_MONS,
    ),
    "but not the one on a cordoned node": Case(
        [run_as_pods, cordon("c"), request_restart("mon.c")],
        waits="mon.c: NodeCordoned",
        cluster_facts=FIVE_MONS,
    ),
    "a cordon that it tolerates is none": Case(
        [cordon("c"), request_restart("mon.a")], now="restart mon.a", spec={"placement": TOLERANT}
    ),
    "a mon keeps its pod while its PVC is deleted": Case(
        [run_as_pods, put_mon_on_claim(deleting=True), request_restart("mon.a")],
        waits="mon.a: RestartWaits",
    ),
    "a PVC alone is no objection": Case(
        [run_as_pods, put_mon_on_claim(deleting=False), request_restart("mon.a")],
        now="restart mon.a",
    ),
    "the request names the mons of a node in maintenance": Case(
        [run_as_pods, start_maintenance("c"), request_restart("mon.a")],
        waits="mon.a: HostInMaintenance",
    ),
    "a mon without a quorum could not start again on a cordoned node": Case(
        [run_as_pods, cordon("a"), make_outdated("mon.a"), no_quorum], waits="mon.a: NodeCordoned"
    ),
    "one whose pod is gone already may get new settings": Case(
        [
            run_as_pods,
            cordon("a"),
            make_outdated("mon.a"),
            set_daemon_fields("mon.a", running_seconds=-1.0),
            no_quorum,
        ],
        now="update mon.a",
    ),
}
MGRS = {
    "the last one outside a maintenance stays": Case(
        [start_maintenance("b"), make_outdated("mgr.a")], waits="mgr.a: HostInMaintenance"
    ),
    "and is not removed": Case(
        [start_maintenance("a")], waits="mgr.b: HostInMaintenance", spec={"mgr": {"count": 1}}
    ),
    "a third mgr stands in": Case(
        [start_maintenance("b"), make_outdated("mgr.a")],
        now="update mgr.a",
        cluster_facts=THREE_MGRS,
    ),
    "unless Ceph does not list it": Case(
        [
            start_maintenance("b"),
            make_outdated("mgr.a"),
            set_ceph_state(mgr=Mgr(available=True, active="a", standbys=("b",))),
        ],
        waits="mgr.a: HostInMaintenance",
        cluster_facts=THREE_MGRS,
    ),
    "the OSDs in maintenance do not keep a surplus mgr": Case(
        [start_maintenance("c")], now="remove mgr.b", spec={"mgr": {"count": 1}}
    ),
    "Kubernetes moves the mgr of a node in maintenance": Case(
        [run_as_pods, start_maintenance("b"), request_restart("mgr.a")], now="restart mgr.a"
    ),
    "and that of a cordoned node": Case(
        [run_as_pods, cordon("b"), request_restart("mgr.a")], now="restart mgr.a"
    ),
    "a request that cannot be read holds up no mgr": Case(
        [store_requests({"host/store-c": {"goal": "zzz"}}), request_restart("mgr.a")],
        now="restart mgr.a",
    ),
}
OSDS = {
    "a maintenance without OSDs holds up none": Case(
        [start_maintenance("d"), request_restart("osd.0")],
        now="restart osd.0",
        cluster_facts=FIVE_MONS,
    ),
    "the request names the OSDs of a node in maintenance": Case(
        [run_as_pods, start_maintenance("c"), request_restart("osd.0")],
        waits="osd.0: HostInMaintenance",
    ),
    "a forced removal waits for the maintenance of another host": Case(
        [forced_removal, start_maintenance("a")], waits="osd.2: HostInMaintenance"
    ),
    "the reason leaves out an empty one that goes with it": Case(
        [forced_removal, remove_osd1_too, start_maintenance("a")],
        waits="osd.2: HostInMaintenance",
    ),
    "a forced removal does not wait for its own host": Case(
        [forced_removal, start_maintenance("c")], now="destroy osd.2"
    ),
    "a roll and a mon each get their reason": Case(
        [start_maintenance("c"), make_outdated("mon.a"), make_outdated("osd.0")],
        waits="osd.0: HostInMaintenance; mon.a: HostInMaintenance",
    ),
    "one that is evicted holds up the others": Case(
        [*EVICTED, request_restart("osd.0")],
        waits="osd.0: NodeCordoned",
    ),
    "one that is down gets new settings during a maintenance": Case(
        [
            start_maintenance("b"),
            make_outdated("osd.0"),
            make_outdated("osd.2"),
            osd_down(2),
            may_stop(2),
        ],
        now="update osd.2",
    ),
    "those that Ceph has not listed may serve": Case(
        [
            start_maintenance("c"),
            set_ceph_state(osds=(), unanswered=("osds",)),
            request_restart("osd.0"),
        ],
        waits="osd.0: HostInMaintenance",
    ),
    "one that is down needs a count, whatever the PGs last said": Case(
        [osd_down(2), request_restart("osd.0")], waits="osd.0: RestartWaits"
    ),
    "a roll needs no count for the rest of its batch": Case(
        [DEGRADED, make_outdated("osd.0"), make_outdated("osd.1"), may_stop(1, 0)],
        now="update osd.0, update osd.1",
    ),
    "one that is down may be destroyed during a maintenance": Case(
        [forced_removal, osd_down(2), start_maintenance("a")], now="destroy osd.2"
    ),
    "one that has failed on a cordoned node may restart": Case(
        [
            cordon("c"),
            osd_down(2),
            set_daemon_fields("osd.2", active="failed"),
            request_restart("osd.2"),
        ],
        now="start osd.2, restart osd.2",
    ),
    "and it is not taken for evicted": Case(
        [
            cordon("c"),
            osd_down(2),
            set_daemon_fields("osd.2", active="failed"),
            may_stop(0),
            request_restart("osd.0"),
        ],
        now="start osd.2, restart osd.0",
    ),
    "the manifest may ask for clean PGs": Case(
        [set_pg_states("active+remapped+backfilling"), request_restart("osd.0")],
        waits="osd.0: PgsNotClean",
        spec={"upgradeOSDRequiresHealthyPGs": True},
    ),
    "and gets them": Case(
        [set_pg_states("active+clean"), request_restart("osd.0")],
        now="restart osd.0",
        spec={"upgradeOSDRequiresHealthyPGs": True},
    ),
    "PGs that only move need no count": Case(
        [set_pg_states("active+remapped+backfilling"), request_restart("osd.0")],
        now="restart osd.0",
    ),
    **{
        f"PGs that are {state} need a count": Case(
            [set_pg_states("active+clean", state), request_restart("osd.0")],
            waits="osd.0: RestartWaits",
        )
        for state in ("active+degraded", "active+undersized", "stale+active", "down", "incomplete")
    },
    "unless the manifest skips the checks": Case(
        [DEGRADED, request_restart("osd.0")], now="restart osd.0", spec={"skipUpgradeChecks": True}
    ),
    "or the OSD is down": Case(
        [DEGRADED, osd_down(0), request_restart("osd.0")], now="restart osd.0"
    ),
    "or it is no OSD": Case([DEGRADED, request_restart("mon.a")], now="restart mon.a"),
    "the count for another OSD says nothing": Case(
        [DEGRADED, may_stop(1), request_restart("osd.0")], waits="osd.0: RestartWaits"
    ),
    **{
        f"odd states of PGs are no objection: {states}": Case(
            [set_ceph_state(status={"pgmap": {"pgs_by_state": states}}), request_restart("osd.0")],
            now="restart osd.0",
        )
        for states in (None, ["odd"])
    },
}
KEYS = {
    "a key does not overtake one that waits": Case(
        [run_as_pods, make_keys_old("mon", "mgr"), cordon("c")],
        waits="mon.a, mon.b, mon.c: NodeCordoned",
        spec={"security": NEW_KEYS},
    ),
    "other work does overtake it": Case(
        [run_as_pods, make_keys_old("mon"), cordon("c"), request_restart("mgr.a")],
        now="restart mgr.a",
        waits="mon.a, mon.b, mon.c: NodeCordoned",
        spec={"security": NEW_KEYS},
    ),
    "a key overtakes other work that waits": Case(
        [run_as_pods, make_keys_old("mgr"), cordon("c"), make_outdated("mon.a")],
        now="rotate mgr.b, rotate mgr.a",
        waits="mon.a: NodeCordoned",
        spec={"security": NEW_KEYS},
    ),
}
NEW_CEPH = {"cephVersion": {"image": "example.test/ceph:v20.2.5"}}
MONS_UPGRADE = "upgrade mon.a, upgrade mon.b, upgrade mon.c"
UNFINISHED_ROTATION = [
    make_keys_old("mgr"),
    store_requests({"keys/mgr/mgr.b": {"keyGeneration": 2, "oldKey": "old"}}),
]
UPGRADE = {
    "a daemon restarts in its turn": Case([new_packages], now=MONS_UPGRADE, spec=NEW_CEPH),
    "and not before, for its key": Case(
        [*UNFINISHED_ROTATION, new_packages],
        now=MONS_UPGRADE,
        waits="mgr.b: RestartWaits",
        spec=NEW_CEPH,
    ),
    "unless it does not serve": Case(
        [*UNFINISHED_ROTATION, new_packages, set_ceph_state(mgr=Mgr(available=True, active="a"))],
        now=f"rotate mgr.b, {MONS_UPGRADE}",
        spec=NEW_CEPH,
    ),
}
TABLES = {
    "monmap": MONMAP,
    "mons": MONS,
    "mgrs": MGRS,
    "OSDs": OSDS,
    "keys": KEYS,
    "upgrade": UPGRADE,
}
CASES = {f"{topic}: {name}": table[name] for topic, table in TABLES.items() for name in table}


@pytest.mark.parametrize("case", CASES.values(), ids=CASES)
def test_what_the_gate_admits(case):
    planned = make_plan(*case.edits, cluster_facts=case.cluster_facts, **case.spec)
    assert (daemon_changes_text(planned.changes), gate_delays(planned)) == (case.now, case.waits)


def test_changes_of_the_monmap_that_wait_keep_their_order():
    planned = make_plan(
        mons_belong_on("cd"), start_maintenance("c"), cluster_facts=FOUR_HOSTS, mon={"count": 2}
    )
    assert daemon_changes_text(planned.postponed) == "remove mon.b, create mon.d, remove mon.a"


def test_a_delay_keeps_the_changes_that_were_to_follow():
    planned = make_plan(start_maintenance("c"), request_restart("mon.a", "mon.b"))
    assert daemon_changes_text(planned.postponed) == "restart mon.a, restart mon.b"


@pytest.mark.parametrize("name", ["mon.a", "osd.0"])
def test_a_request_that_cannot_be_read_is_told_once(name):
    planned = make_plan(store_requests({"host/store-c": {"goal": "zzz"}}), request_restart(name))
    assert (planned.steps, [reason.code for reason in planned.blocked]) == (
        (),
        ["RequestUnreadable"],
    )


def test_a_mon_that_is_not_in_the_monmap_is_no_lone_mon():
    edits = (request_restart("mon.b"), set_ceph_state(mons=make_facts(mons="a").cluster.mons))
    cluster_facts = make_facts(mons="ab", out_of_quorum="b")
    planned = make_plan(
        *edits, cluster_facts=cluster_facts, mode=planner.Restarts(), mon={"count": 3}
    )
    assert daemon_changes_text(planned.changes) == "restart mon.b"


@pytest.mark.parametrize(
    ("edit", "mentions_cancel"), [(request_restart, True), (make_outdated, False)]
)
def test_only_a_requested_restart_can_be_given_up(edit, mentions_cancel):
    (reason,) = make_plan(start_maintenance("c"), edit("mon.a")).blocked
    assert reason.message.endswith("orchestrator restart --cancel") is mentions_cancel


def test_the_reason_has_cephs_answer():
    (reason,) = make_plan(DEGRADED, may_not_stop(0), request_restart("osd.0")).blocked
    assert reason.message.startswith("the change of osd.0 waits while pg 1.0 would become inactive")


@pytest.mark.parametrize(
    ("pgmap", "expected_text"),
    [
        ({"num_pgs": 2}, "no state known, of 2"),
        ({"num_pgs": 2, "pgs_by_state": [{"count": 2}]}, "no state known, of 2"),
        ({"num_pgs": 2, "pgs_by_state": [{"state_name": "peering"}]}, "0 peering, of 2"),
        ({"num_pgs": 0.0}, "Ceph did not tell their states"),
    ],
)
def test_pgs_of_unknown_state_are_not_clean(pgmap, expected_text):
    edits = (set_ceph_state(status={"pgmap": pgmap}), request_restart("osd.0"))
    (reason,) = make_plan(*edits, upgradeOSDRequiresHealthyPGs=True).blocked
    assert f"placement groups are not clean ({expected_text})" in reason.message


OUTDATED_OSD1 = make_outdated("osd.1")
QUESTIONS = {
    "nothing is in doubt": ([request_restart("osd.0")], (), False),
    "a restart asks": ([DEGRADED, request_restart("osd.0")], (0,), True),
    "and waits with the answer": (
        [DEGRADED, may_not_stop(0), request_restart("osd.0")],
        (0,),
        False,
    ),
    "it asks beside other work": (
        [DEGRADED, make_outdated("mgr.a"), request_restart("osd.0")],
        (0,),
        True,
    ),
    "a roll asks first": ([DEGRADED, OUTDATED_OSD1, request_restart("osd.0")], (1,), True),
    "and goes on": ([DEGRADED, OUTDATED_OSD1, may_stop(1), request_restart("osd.0")], (1,), False),
    "unless it is refused": (
        [DEGRADED, OUTDATED_OSD1, may_not_stop(1), request_restart("osd.0")],
        (0,),
        True,
    ),
}


@pytest.mark.parametrize(("edits", "osds", "requests_check"), QUESTIONS.values(), ids=QUESTIONS)
def test_for_which_osd_the_next_look_counts_the_copies(edits, osds, requests_check):
    """`osds` has the OSDs to check next."""
    planned = make_plan(*edits)
    assert (planned.restarts.waiting, planned.needs_ok_to_stop) == (osds, requests_check)


@pytest.mark.parametrize(("groups", "osd"), [(["osd"], 0), (["mon", "osd"], 2)])
def test_the_count_is_for_the_first_step_that_could_run(groups, osd):
    """The keys of the OSDs come after those of the mons, which wait for the cordon."""
    edits = (run_as_pods, make_keys_old(*groups), cordon("d"), DEGRADED, request_restart("osd.2"))
    planned = make_plan(*edits, cluster_facts=make_facts("abcd", mons="abd"), security=NEW_KEYS)
    assert (planned.restarts.waiting, planned.needs_ok_to_stop) == ((osd,), True)
