"""A cluster is deleted in a safe order, and nothing that belongs to others is removed.

The cluster's data is deleted only if the user confirms it.

An `AbsentStep` removes daemons;
its `removed_from_monmap` are mons to take out of the monmap, and its `users` Ceph users to delete.
A `CleanupStep` removes the configuration, and also the data if `destroy` is set. `Conf.ours` says
how much of ceph.conf we wrote. A daemon's `record` is the hash of the configuration that we last
applied. A plan is `converged` if nothing is left to do.
"""

from dataclasses import replace

import pytest

from orchestrator.model.facts import (
    NO_FSID,
    Conf,
    DaemonType,
    LvmOsd,
    PutAside,
    Service,
    StoredIdentity,
)
from orchestrator.model.names import OsdId
from orchestrator.model.plan import AbsentStep, CleanupStep, DataPolicy, Sanitizing
from tests.fakes import facts
from tests.fakes.plans import plan_for

CLEANUP_CONFIRMED = {"confirmation": "yes-really-destroy-data"}
DESTROY_DATA = {"cleanupPolicy": CLEANUP_CONFIRMED}


def healthy_facts():
    """Return a healthy cluster as its hosts report it. The mgrs report no fsid."""
    cluster_facts = facts.healthy_cluster()
    for name in cluster_facts.hosts:
        cluster_facts = facts.with_daemon_fields(cluster_facts, name, DaemonType.MGR, fsid=NO_FSID)
    return cluster_facts


def plan_deletion(cluster_facts, **spec):
    """Return the plan that deletes the cluster with these facts."""
    return plan_for(facts.make_spec(**spec), cluster_facts, deleting=True)


def changes_by_step(plan):
    """Return the changes of the plan as texts, in one list for each step."""
    return [
        [f"{change.action} {change.subject} on {change.host}" for change in step.changes]
        for step in plan.steps
    ]


def without_daemons(cluster_facts):
    """Return the facts after the daemons were removed. ceph.conf still exists."""
    idle = {"active": "inactive", "enabled": False, "record": ""}
    for name in cluster_facts.hosts:
        for kind in DaemonType:
            cluster_facts = facts.with_daemon_fields(cluster_facts, name, kind, **idle)
    return replace(cluster_facts, cluster=None)


def without_daemons_and_conf(cluster_facts):
    """Return the facts after both the daemons and the configuration were removed."""
    hosts = (replace(host, conf=Conf()) for host in without_daemons(cluster_facts).hosts.values())
    return replace(facts.with_changes(without_daemons(cluster_facts), *hosts), identity=None)


def test_mgrs_and_osds_stop_first_then_mons_and_configuration_goes_last():
    planned = plan_deletion(healthy_facts())

    assert [type(step) for step in planned.steps] == [AbsentStep, AbsentStep, CleanupStep]
    assert changes_by_step(planned) == [
        [
            "remove mgr.a on store-a",
            "remove mgr.b on store-b",
            "remove osd.0 on store-a",
            "remove osd.1 on store-b",
            "remove osd.2 on store-c",
        ],
        ["remove mon.a on store-a", "remove mon.b on store-b", "remove mon.c on store-c"],
        [f"remove /etc/ceph/ceph.conf on store-{letter}" for letter in "abc"],
    ]
    assert {change.reason for change in planned.changes} == {"the cluster is deleted"}
    assert not planned.blocked


def test_a_ceph_conf_of_others_stays_and_the_plan_names_the_lines_that_go():
    cluster_facts = without_daemons(facts.healthy_cluster())
    hosts = [
        replace(host, conf=replace(host.conf, ours=written_by_us))
        for host, written_by_us in zip(
            cluster_facts.hosts.values(), ("all", "lines", "nothing"), strict=True
        )
    ]

    (step,) = plan_deletion(facts.with_changes(cluster_facts, *hosts)).steps

    assert [(change.subject, change.reason) for change in step.changes] == [
        ("/etc/ceph/ceph.conf", "the cluster is deleted"),
        (
            "lines of /etc/ceph/ceph.conf",
            "the cluster is deleted; what others wrote into it stays",
        ),
    ]


def test_the_plan_names_what_others_had_before_of_a_service():
    """A unit that existed before we set up the service stays, and the plan says so."""
    cluster_facts = without_daemons(facts.healthy_cluster())
    crash = Service(name="crash", record="r", stays=("ceph-crash.service",))
    rotation = Service(name="logrotate", record="r")
    host = replace(cluster_facts.hosts["store-a"], services=(crash, rotation))

    (step,) = plan_deletion(facts.with_changes(cluster_facts, host)).steps

    assert [(change.subject, change.reason) for change in step.changes[:2]] == [
        (
            "service crash",
            "the cluster is deleted; ceph-crash.service was there before and stays",
        ),
        ("service logrotate", "the cluster is deleted"),
    ]


def test_daemons_of_others_that_lose_their_cluster_are_named():
    status = {
        "fsmap": {"by_rank": [{"name": "store-a", "status": "up:active"}]},
        "servicemap": {"services": {"rgw": {"daemons": {}}, "mgr": {}}},
    }
    cluster_facts = facts.with_changes(
        facts.healthy_cluster(), cluster=facts.ceph_state(status=status)
    )

    assert [(reason.code, reason.message) for reason in plan_deletion(cluster_facts).notices] == [
        (
            "OthersStay",
            "mds.store-a, rgw: set up by others; they are not stopped, and lose their cluster",
        )
    ]


def test_without_confirmation_no_data_is_deleted_and_ceph_is_told_nothing():
    planned = plan_deletion(healthy_facts())

    absent = [step for step in planned.steps if isinstance(step, AbsentStep)]
    assert {daemon.data for step in absent for daemon in step.daemons} == {DataPolicy.KEEP}
    assert [(step.removed_from_monmap, step.users) for step in absent] == [((), ()), ((), ())]
    last = planned.steps[-1]
    assert last.destroy is None
    assert {(host.daemons, host.devices, host.osds) for host in last.hosts} == {((), (), ())}


def test_with_confirmation_disks_data_and_keys_are_deleted_last():
    cluster_facts = healthy_facts()
    host = replace(cluster_facts.hosts["store-a"], admin_keyring=True)
    disks = {"method": "complete", "dataSource": "random", "iteration": 3}

    planned = plan_deletion(
        facts.with_changes(cluster_facts, host),
        cleanupPolicy={**CLEANUP_CONFIRMED, "sanitizeDisks": disks},
    )

    last = planned.steps[-1]
    assert last.destroy == Sanitizing(method="complete", data_source="random", iteration=3)
    assert last.hosts[0].devices == ("/dev/disk/by-id/wwn-sdb",)
    assert [f"{kind}.{name}" for kind, name in last.hosts[0].daemons] == ["mon.a", "osd.0", "mgr.a"]
    assert changes_by_step(planned)[-1][:5] == [
        "destroy osd.0 on /dev/disk/by-id/wwn-sdb on store-a",
        "destroy data of mon.a on store-a",
        "destroy data of osd.0 on store-a",
        "destroy data of mgr.a on store-a",
        "destroy keys of the cluster on store-a",
    ]
    assert planned.steps[-1].changes[0].reason == (
        "confirmed by cleanupPolicy, all of it is overwritten with random 3 times"
    )


def test_an_interrupted_deletion_continues():
    partly_deleted = facts.with_daemon_fields(
        healthy_facts(), "store-a", DaemonType.OSD, active="inactive", enabled=False, record=""
    )

    assert "remove osd.0 on store-a" not in changes_by_step(plan_deletion(partly_deleted))[0]
    assert [type(step) for step in plan_deletion(without_daemons(healthy_facts())).steps] == [
        CleanupStep
    ]


@pytest.mark.parametrize(
    "leftover_fields",
    [{"active": "failed"}, {"active": "unknown"}, {"enabled": True}, {"record": "r"}],
    ids=str,
)
def test_a_daemon_is_removed_only_when_all_its_parts_are(leftover_fields):
    """A daemon is still planned for removal while its unit or its config hash is left."""
    cluster_facts = facts.with_daemon_fields(
        without_daemons_and_conf(healthy_facts()), "store-a", DaemonType.MON, **leftover_fields
    )

    assert changes_by_step(plan_deletion(cluster_facts)) == [["remove mon.a on store-a"]]


def test_nothing_is_left_to_do_if_only_data_is_left():
    assert plan_deletion(without_daemons_and_conf(healthy_facts())).converged


def test_the_confirmation_may_come_later():
    planned = plan_deletion(without_daemons_and_conf(healthy_facts()), **DESTROY_DATA)

    assert [type(step) for step in planned.steps] == [CleanupStep]
    assert {host.host for host in planned.steps[0].hosts} == {"store-a", "store-b", "store-c"}


def test_hosts_that_do_not_answer_are_named_and_the_others_are_cleared():
    planned = plan_deletion(facts.with_changes(healthy_facts(), facts.unreachable_host("store-c")))

    assert [(reason.code, reason.host) for reason in planned.blocked] == [
        ("HostUnreachable", "store-c")
    ]
    assert planned.blocked[0].message == (
        "it may still have parts of the cluster: connection timed out; the deletion ends only "
        "when it is reachable, or leaves the inventory"
    )
    assert {change.host for change in planned.changes} == {"store-a", "store-b"}
    assert not plan_deletion(
        facts.with_changes(
            without_daemons_and_conf(healthy_facts()), facts.unreachable_host("store-c")
        )
    ).converged


def unready_node(**host_fields):
    """Return the facts of a Kubernetes node that is not ready."""
    return replace(facts.unreachable_host("store-c"), pods=True, **host_fields)


def test_a_lost_node_only_delays_a_deletion_that_clears_its_disks():
    """A node that is not ready blocks the deletion only if data is to be destroyed."""
    cluster_facts = facts.with_changes(without_daemons_and_conf(healthy_facts()), unready_node())
    assert plan_deletion(cluster_facts).converged
    assert [reason.host for reason in plan_deletion(cluster_facts, **DESTROY_DATA).blocked] == [
        "store-c"
    ]
    with_daemons_left = plan_deletion(facts.with_changes(healthy_facts(), unready_node()))
    assert with_daemons_left.blocked == ()
    assert {change.host for change in with_daemons_left.changes} == {"store-a", "store-b"}


def test_a_node_where_a_step_failed_delays_every_deletion():
    cluster_facts = facts.with_changes(
        without_daemons_and_conf(healthy_facts()), unready_node(refusal="HostFailed")
    )
    assert [reason.code for reason in plan_deletion(cluster_facts).blocked] == ["HostFailed"]


def with_foreign_cluster(cluster_facts, name="store-b"):
    """Return the facts with daemons and disks of another cluster added to the host `name`."""
    host = cluster_facts.hosts[name]
    foreign_daemons = (
        facts.daemon(DaemonType.OSD, "7", fsid=facts.FOREIGN_FSID),
        facts.daemon(DaemonType.MON, "x", fsid=facts.FOREIGN_FSID),
    )
    return facts.with_changes(
        cluster_facts,
        replace(
            host,
            daemons=(*host.daemons, *foreign_daemons),
            devices=(*host.devices, facts.osd_disk("sdc", osd_id=7, fsid=facts.FOREIGN_FSID)),
            osds_lvm=(LvmOsd(id=OsdId(8), uuid="u8", fsid=facts.FOREIGN_FSID, path="/dev/vg/lv"),),
        ),
    )


@pytest.mark.parametrize("spec", [{}, DESTROY_DATA], ids=["kept", "destroyed"])
def test_what_belongs_to_another_cluster_is_not_in_the_plan(spec):
    assert (
        plan_deletion(with_foreign_cluster(healthy_facts()), **spec).steps
        == plan_deletion(healthy_facts(), **spec).steps
    )


def test_a_mgr_belongs_to_the_cluster_in_its_hosts_ceph_conf():
    cluster_facts = healthy_facts()
    host = replace(cluster_facts.hosts["store-b"], conf=Conf(present=True, fsid=facts.FOREIGN_FSID))

    planned = plan_deletion(
        facts.with_changes(cluster_facts, facts.host("store-d"), host), **DESTROY_DATA
    )

    assert "mgr.b" not in " ".join(change.subject for change in planned.changes)
    assert "remove /etc/ceph/ceph.conf on store-b" not in changes_by_step(planned)[-1]
    assert "destroy data of mon.b on store-b" in changes_by_step(planned)[-1]


def test_without_a_ceph_conf_a_mgr_beside_another_cluster_is_left_alone():
    cluster_facts = without_daemons_and_conf(healthy_facts())
    subjects = [change.subject for change in plan_deletion(cluster_facts, **DESTROY_DATA).changes]
    stored = StoredIdentity(fsid=facts.OUR_FSID, established=True)
    subjects_with_foreign_cluster = [
        change.subject
        for change in plan_deletion(
            replace(with_foreign_cluster(cluster_facts), identity=stored), **DESTROY_DATA
        ).changes
    ]

    assert "data of mgr.b" in subjects
    assert "data of mgr.b" not in subjects_with_foreign_cluster
    assert "data of mon.b" in subjects_with_foreign_cluster


def test_services_are_removed_with_the_configuration():
    cluster_facts = healthy_facts()
    service = Service(name="crash", record="r")
    host = replace(cluster_facts.hosts["store-c"], services=(service, Service(name="logrotate")))

    cleanup = plan_deletion(facts.with_changes(cluster_facts, host)).steps[-1]

    assert [host.services for host in cleanup.hosts] == [(), (), ("crash",)]
    assert "service crash" in [change.subject for change in cleanup.changes]
    assert not plan_deletion(
        facts.with_changes(
            without_daemons_and_conf(cluster_facts), replace(host, daemons=(), conf=Conf())
        )
    ).converged


def kept_data_folder(kind, name, fsid=facts.OUR_FSID):
    """Return the data folder of a removed daemon, which was renamed and kept."""
    return PutAside(type=kind, id=name, fsid=fsid)


def test_a_host_that_only_has_data_of_removed_daemons_is_cleared_too():
    stores = (kept_data_folder(DaemonType.MON, "d"), kept_data_folder(DaemonType.OSD, "7"))
    cluster_facts = facts.with_changes(
        without_daemons_and_conf(healthy_facts()), facts.host("store-d", put_aside=stores)
    )

    assert changes_by_step(plan_deletion(cluster_facts, **DESTROY_DATA))[-1][-2:] == [
        "destroy data of mon.d that was put aside on store-d",
        "destroy data of osd.7 that was put aside on store-d",
    ]
    assert plan_deletion(cluster_facts).converged


@pytest.mark.parametrize("fsid", [facts.FOREIGN_FSID, NO_FSID], ids=["another", "unknown"])
def test_data_of_removed_daemons_of_another_or_no_cluster_stays(fsid):
    host = facts.host("store-d", put_aside=(kept_data_folder(DaemonType.MON, "d", fsid),))

    planned = plan_deletion(facts.with_changes(healthy_facts(), host), **DESTROY_DATA)

    assert "store-d" not in {change.host for change in planned.changes}


def test_crash_dumps_are_only_deleted_with_the_data_of_their_host():
    cluster_facts = healthy_facts()
    crashed = replace(cluster_facts.hosts["store-b"], crash_dumps=2)
    client = facts.host("store-d", crash_dumps=5)
    foreign = replace(crashed, conf=Conf(present=True, fsid=facts.FOREIGN_FSID))

    planned = plan_deletion(facts.with_changes(cluster_facts, crashed, client), **DESTROY_DATA)

    dumps = [change for change in planned.changes if "dump" in change.subject]
    assert [(change.action, change.subject, change.host) for change in dumps] == [
        ("destroy", "2 dump(s) of crashes", "store-b")
    ]
    assert "dump" not in str(plan_deletion(facts.with_changes(cluster_facts, crashed)).changes)
    assert "dump" not in str(
        plan_deletion(facts.with_changes(cluster_facts, foreign), **DESTROY_DATA).changes
    )


def test_osds_in_logical_volumes_are_deleted_by_their_uuid():
    cluster_facts = healthy_facts()
    host = cluster_facts.hosts["store-a"]
    label = facts.osd_disk("dm-0", osd_id=0, fsid=facts.OUR_FSID)
    our_osd = LvmOsd(id=OsdId(0), uuid=facts.osd_uuid(0), fsid=facts.OUR_FSID, path="/dev/vg/lv")

    cleanup = plan_deletion(
        facts.with_changes(cluster_facts, replace(host, devices=(label,), osds_lvm=(our_osd,))),
        **DESTROY_DATA,
    ).steps[-1]

    assert (cleanup.hosts[0].devices, cleanup.hosts[0].osds) == ((), (facts.osd_uuid(0),))
    assert cleanup.changes[0].subject == "osd.0 on /dev/vg/lv"


def test_unreadable_logical_volumes_only_delay_the_deletion_of_data():
    cluster_facts = healthy_facts()
    cluster_facts = facts.with_changes(
        cluster_facts, replace(cluster_facts.hosts["store-a"], volumes_error="it gave no answer")
    )
    (reason,) = plan_deletion(cluster_facts, **DESTROY_DATA).blocked
    assert (reason.code, reason.host) == ("VolumesNotListed", "store-a")
    assert reason.message.endswith("on its logical volumes: it gave no answer")
    assert plan_deletion(cluster_facts).blocked == ()


def test_if_hosts_have_two_clusters_and_nothing_decides_both_are_named_and_refused():
    cluster_facts = replace(with_foreign_cluster(healthy_facts()), cluster=None, identity=None)

    planned = plan_deletion(cluster_facts, **DESTROY_DATA)

    assert planned.steps == ()
    assert [reason.code for reason in planned.blocked] == ["FsidMismatch"]
    assert facts.OUR_FSID in planned.blocked[0].message
    assert facts.FOREIGN_FSID in planned.blocked[0].message


def test_a_stored_identity_decides_between_two_clusters():
    cluster_facts = replace(with_foreign_cluster(healthy_facts()), cluster=None)

    assert {change.host for change in plan_deletion(cluster_facts).changes} == {
        "store-a",
        "store-b",
        "store-c",
    }
    stored = StoredIdentity(fsid=facts.FOREIGN_FSID, established=True)
    foreign_plan = plan_deletion(replace(cluster_facts, identity=stored))
    assert changes_by_step(foreign_plan) == [
        ["remove osd.7 on store-b"],
        ["remove mon.x on store-b"],
    ]


def test_a_stored_identity_that_the_mons_contradict_is_refused():
    stored = StoredIdentity(fsid=facts.FOREIGN_FSID, established=True)

    planned = plan_deletion(replace(healthy_facts(), identity=stored))

    assert [reason.code for reason in planned.blocked] == ["FsidMismatch"]
    assert planned.steps == ()


def test_hosts_without_anything_need_nothing():
    assert plan_deletion(facts.empty_hosts("store-a")).converged
    assert not plan_deletion(
        facts.with_changes(facts.empty_hosts("store-a"), facts.unreachable_host("store-b"))
    ).converged


POOLS_WITH_DATA = {"df": {"pools": {"rbd": 7, "cephfs": 12}}}


def test_a_confirmed_deletion_waits_while_pools_have_data():
    planned = plan_deletion(
        facts.with_changes(healthy_facts(), cluster=facts.ceph_state(**POOLS_WITH_DATA)),
        **DESTROY_DATA,
    )

    assert planned.steps == ()
    assert [reason.code for reason in planned.blocked] == ["VolumesExist"]
    assert planned.blocked[0].message == (
        "pools of the cluster hold data that would be destroyed: cephfs (12 objects), rbd "
        "(7 objects); remove them, or set spec.cleanupPolicy.allowUninstallWithVolumes"
    )


UNKNOWN_POOL_CASES = {
    "no quorum": (None, "the mons have no quorum"),
    "not asked": (facts.ceph_state(df={}, errors=("df: too slow",)), "df: too slow"),
    "odd": (facts.ceph_state(df={"pools": None}), "Ceph did not say"),
}


@pytest.mark.parametrize(("cluster", "why"), UNKNOWN_POOL_CASES.values(), ids=UNKNOWN_POOL_CASES)
def test_pools_are_not_taken_for_empty_if_ceph_does_not_answer(cluster, why):
    cluster_facts = replace(healthy_facts(), cluster=cluster)

    planned = plan_deletion(cluster_facts, **DESTROY_DATA)

    assert planned.steps == ()
    assert [(reason.code, reason.transient) for reason in planned.blocked] == [
        ("VolumesUnknown", True)
    ]
    assert planned.blocked[0].message == (
        f"it is unknown whether pools of the cluster hold data ({why}), and it would be "
        "destroyed: bring the mons back, or set spec.cleanupPolicy.allowUninstallWithVolumes"
    )
    allowed = {"cleanupPolicy": {**CLEANUP_CONFIRMED, "allowUninstallWithVolumes": True}}
    assert len(plan_deletion(cluster_facts, **allowed).steps) == 3
    assert len(plan_deletion(cluster_facts).steps) == 3


def test_pools_are_not_asked_about_again_once_the_osds_have_stopped():
    cluster_facts = without_daemons(healthy_facts())
    mon = facts.with_daemon_fields(cluster_facts, "store-a", DaemonType.MON, enabled=True)

    assert [type(step) for step in plan_deletion(cluster_facts, **DESTROY_DATA).steps] == [
        CleanupStep
    ]
    assert [type(step) for step in plan_deletion(mon, **DESTROY_DATA).steps] == [
        AbsentStep,
        CleanupStep,
    ]


def without_quorum(mon_removed_on=(), *, unreachable=()):
    """Return the facts of a cluster without a quorum. Both arguments are names of hosts."""
    idle = {"active": "inactive", "enabled": False, "record": ""}
    cluster_facts = replace(healthy_facts(), cluster=None)
    for name in mon_removed_on:
        cluster_facts = facts.with_daemon_fields(cluster_facts, name, DaemonType.MON, **idle)
    return facts.with_changes(
        cluster_facts, *(facts.unreachable_host(name) for name in unreachable)
    )


@pytest.mark.parametrize(
    ("cluster_facts", "waits_for_pools"),
    [
        (without_quorum(("store-a", "store-b")), False),
        (without_quorum(("store-a",), unreachable=("store-b",)), True),
        (without_quorum(("store-a", "store-b"), unreachable=("store-c",)), False),
        (without_quorum(unreachable=("store-a", "store-b", "store-c")), False),
    ],
    ids=["taken", "may come back", "cannot come back", "nobody"],
)
def test_the_deletion_waits_for_pools_while_a_quorum_may_come_back(cluster_facts, waits_for_pools):
    codes = [reason.code for reason in plan_deletion(cluster_facts, **DESTROY_DATA).blocked]

    assert ("VolumesUnknown" in codes) is waits_for_pools


def test_osds_are_not_destroyed_while_their_mons_are_on_silent_hosts():
    cluster_facts = without_quorum(unreachable=("store-b", "store-c"))
    host = cluster_facts.hosts["store-a"]
    osds = tuple(daemon for daemon in host.daemons if daemon.type is DaemonType.OSD)
    cluster_facts = facts.with_changes(cluster_facts, replace(host, daemons=osds))
    alone = replace(cluster_facts, hosts={"store-a": cluster_facts.hosts["store-a"]})

    assert [reason.code for reason in plan_deletion(cluster_facts, **DESTROY_DATA).blocked][:1] == [
        "VolumesUnknown"
    ]
    assert [type(step) for step in plan_deletion(alone, **DESTROY_DATA).steps] == [
        AbsentStep,
        CleanupStep,
    ]


@pytest.mark.parametrize(
    "policy",
    [{}, {**CLEANUP_CONFIRMED, "allowUninstallWithVolumes": True}],
    ids=["kept", "allowed"],
)
def test_pools_delay_no_deletion_that_keeps_them_or_may_destroy_them(policy):
    cluster_facts = facts.with_changes(healthy_facts(), cluster=facts.ceph_state(**POOLS_WITH_DATA))

    assert len(plan_deletion(cluster_facts, cleanupPolicy=policy).steps) == 3


def test_the_confirmation_alone_deletes_nothing():
    """The manifest has the confirmation, but the cluster is not being deleted."""
    planned = plan_for(facts.make_spec(**DESTROY_DATA), healthy_facts())

    assert [reason.code for reason in planned.blocked] == ["CleanupConfirmed"]


def test_a_confirmed_wipe_without_an_identity_names_what_stays():
    cluster_facts = without_daemons_and_conf(healthy_facts())
    cluster_facts = facts.with_changes(
        cluster_facts, *(replace(host, daemons=()) for host in cluster_facts.hosts.values())
    )

    refused = plan_deletion(cluster_facts, **DESTROY_DATA)

    assert refused.steps == ()
    (reason,) = refused.blocked
    assert reason.code == "WipeImpossible"
    assert f"Data of cluster {facts.OUR_FSID} is still in /dev/" in reason.message
    assert plan_deletion(cluster_facts).converged

    named = replace(cluster_facts.hosts["store-a"], conf=Conf(fsid=facts.OUR_FSID))
    wiped = plan_deletion(facts.with_changes(cluster_facts, named), **DESTROY_DATA).changes
    assert {change.host for change in wiped if change.subject.startswith("osd.")} == set(
        cluster_facts.hosts
    )
