"""Another cluster on the hosts blocks a new cluster until the manifest names the other.

`despite` sets the annotation that names it. `keeper` is the tool that runs the other cluster.
`UNFINISHED_IDENTITY` is the stored identity of a cluster whose mons never had a quorum; such a mon
has `monmap_epoch=0`.
"""

from dataclasses import replace

import pytest

from orchestrator.model.facts import (
    Conf,
    DaemonType,
    Listener,
    LvmOsd,
    OtherCluster,
    StoredIdentity,
)
from orchestrator.model.names import OsdId
from tests.fakes import facts
from tests.fakes.plans import plan_for

SPEC = facts.make_spec(mgr={"count": 2})
EMPTY_HOSTS = facts.empty_hosts("store-a", "store-b", "store-c")
UNFINISHED_IDENTITY = StoredIdentity(fsid=facts.OUR_FSID, established=False)
PATH = f"/var/lib/ceph/{facts.FOREIGN_FSID}"
CEPHADM = OtherCluster(
    fsid=facts.FOREIGN_FSID, keeper="cephadm", path=PATH, daemons=("mon.store-b",), running=True
)
CONTAINERS = OtherCluster(
    fsid=facts.OUR_FSID, keeper="ceph-ansible", path="/etc/systemd/system/ceph-mon@.service"
)
MON_LISTENER = Listener(address="192.0.2.2", port=3300, program="ceph-mon")
FOREIGN_LVM_OSD = LvmOsd(id=OsdId(3), uuid="u3", fsid=facts.FOREIGN_FSID, path="/dev/vg/lv")


def blockers(plan):
    """Return (code, host) for each blocker of the plan."""
    return [(reason.code, reason.host) for reason in plan.blocked]


@pytest.mark.parametrize(
    ("host_fields", "expected_text"),
    [
        ({"other_clusters": (CEPHADM,)}, f"a cluster that cephadm runs: {facts.FOREIGN_FSID}"),
        ({"other_clusters": (replace(CEPHADM, running=False),)}, "a cluster that cephadm runs"),
        ({"other_clusters": (replace(CEPHADM, keeper="Rook"),)}, "a cluster that Rook runs"),
        ({"other_clusters": (replace(CEPHADM, keeper="another name"),)}, "whose name is not ceph"),
        (
            {"devices": (facts.osd_disk("sdb", osd_id=3, fsid=facts.FOREIGN_FSID),)},
            "(store-b: osd.3)",
        ),
        ({"osds_lvm": (FOREIGN_LVM_OSD,)}, "(store-b: osd.3)"),
        ({"mon_ports": (MON_LISTENER,)}, "a mon runs outside Ceph's packaged units"),
    ],
    ids=["cephadm", "cephadm at rest", "rook", "name", "disk", "volume", "port"],
)
def test_any_sign_of_another_cluster_prevents_a_new_one(host_fields, expected_text):
    plan = plan_for(SPEC, facts.with_changes(EMPTY_HOSTS, facts.host("store-b", **host_fields)))

    assert plan.steps == ()
    assert blockers(plan) == [("OtherCluster", None)]
    assert expected_text in plan.blocked[0].message


def test_the_message_says_how_to_allow_the_new_cluster():
    old = facts.host("store-b", devices=(facts.osd_disk("sdb", osd_id=3, fsid=facts.FOREIGN_FSID),))

    plan = plan_for(SPEC, facts.with_changes(EMPTY_HOSTS, old))

    assert plan.blocked[0].message == (
        f"disks hold OSDs of another cluster: {facts.FOREIGN_FSID} (store-b: osd.3); if it is "
        "still needed, add the hosts of its mons to the "
        "inventory. If it is gone and a new cluster is "
        "meant, say so in the manifest: metadata.annotations "
        f"ceph-orchestrator/new-cluster-despite: {facts.FOREIGN_FSID}"
    )


@pytest.mark.parametrize(
    "host_fields",
    [
        {"devices": (facts.osd_disk("sdb", osd_id=3, fsid=facts.FOREIGN_FSID),)},
        {"other_clusters": (replace(CEPHADM, running=False),)},
    ],
    ids=["disk", "cephadm"],
)
def test_a_cluster_named_in_the_manifest_prevents_nothing_and_its_disk_is_not_used(host_fields):
    cluster_facts = facts.with_changes(EMPTY_HOSTS, facts.host("store-b", **host_fields))

    plan = plan_for(SPEC, cluster_facts, despite={facts.FOREIGN_FSID})

    assert plan.blocked == ()
    assert plan.first.parts[0].new_cluster
    assert not [change for change in plan.changes if change.action == "prepare"]


def test_naming_a_different_cluster_allows_nothing():
    cluster_facts = facts.with_changes(
        EMPTY_HOSTS, facts.host("store-b", other_clusters=(CEPHADM,))
    )

    assert blockers(plan_for(SPEC, cluster_facts, despite={facts.OUR_FSID})) == [
        ("OtherCluster", None)
    ]


def test_a_used_port_prevents_a_new_cluster_whatever_the_manifest_names():
    host = facts.host("store-b", other_clusters=(CEPHADM,), mon_ports=(MON_LISTENER,))

    plan = plan_for(SPEC, facts.with_changes(EMPTY_HOSTS, host), despite={facts.FOREIGN_FSID})

    assert blockers(plan) == [("PortInUse", "store-b")]
    assert plan.blocked[0].message.startswith(
        "ceph-mon listens on port 3300, which mon.b needs; stop it"
    )


@pytest.mark.parametrize(
    ("address", "port", "code"),
    [("0.0.0.0", 6789, "PortInUse"), ("::", 3300, "PortInUse"), ("10.9.9.9", 3300, None)],  # noqa: S104
)
def test_a_program_blocks_a_mon_only_if_it_listens_at_the_mons_address(address, port, code):
    other = Listener(address=address, port=port, program="nzbget")

    plan = plan_for(
        SPEC, facts.with_changes(EMPTY_HOSTS, facts.host("store-b", mon_ports=(other,)))
    )

    assert [reason.code for reason in plan.blocked] == ([code] if code else [])


@pytest.mark.parametrize("identity", [UNFINISHED_IDENTITY, None], ids=["stored", "a mon's data"])
def test_a_creation_that_began_beside_old_disks_continues(identity):
    begun = facts.host("store-a", daemons=(facts.mon("a", monmap_epoch=0),))
    old = facts.host("store-b", devices=(facts.osd_disk("sdb", osd_id=3, fsid=facts.FOREIGN_FSID),))
    cluster_facts = facts.with_changes(EMPTY_HOSTS, begun, old, identity=identity)

    plan = plan_for(SPEC, cluster_facts)

    assert plan.blocked == ()
    assert plan.first.fsid == facts.OUR_FSID


def test_a_creation_that_began_beside_a_running_cluster_stops_and_names_its_leftovers():
    leftover_mon = facts.mon("a", monmap_epoch=0, active="failed")
    host = facts.host("store-a", daemons=(leftover_mon,), other_clusters=(CEPHADM,))

    plan = plan_for(SPEC, facts.with_changes(EMPTY_HOSTS, host, identity=UNFINISHED_IDENTITY))

    assert blockers(plan) == [("OtherCluster", None)]
    assert plan.blocked[0].message.endswith(
        ". mon.a on store-a would take its ports after a reboot"
    )


@pytest.mark.parametrize("identity", [None, replace(UNFINISHED_IDENTITY, established=True)])
def test_a_cluster_that_cephadm_adopted_is_not_called_lost(identity):
    adopted = replace(CEPHADM, fsid=facts.OUR_FSID, running=False)
    conf = Conf(present=True, fsid=facts.OUR_FSID)
    disk = facts.osd_disk("sdb", osd_id=3)
    host = facts.host("store-b", conf=conf, other_clusters=(adopted,), devices=(disk,))

    plan = plan_for(SPEC, facts.with_changes(EMPTY_HOSTS, host, identity=identity))

    assert blockers(plan) == [("OtherCluster", None)]
    assert "this tool does not manage it" in plan.blocked[0].message


def test_a_host_that_cephadm_took_over_gets_no_second_mon():
    adopted = replace(CEPHADM, fsid=facts.OUR_FSID)
    host = replace(facts.healthy_cluster().hosts["store-c"], daemons=(), other_clusters=(adopted,))

    plan = plan_for(SPEC, facts.with_changes(facts.healthy_cluster(), host))

    assert blockers(plan) == [("OtherCluster", "store-c")]
    assert plan.steps == ()


def test_units_that_start_containers_are_not_mistaken_for_ours():
    cluster_facts = facts.healthy_cluster()
    hosts = [replace(host, other_clusters=(CONTAINERS,)) for host in cluster_facts.hosts.values()]

    stopped = plan_for(SPEC, replace(facts.with_changes(cluster_facts, *hosts), cluster=None))
    running = plan_for(SPEC, facts.with_changes(cluster_facts, *hosts))

    expected = [("OtherCluster", f"store-{letter}") for letter in "abc"]
    assert blockers(stopped) == expected
    assert [(code, host) for code, host in blockers(running) if code == "OtherCluster"] == expected
    assert (stopped.steps, running.steps) == ((), ())


def test_an_existing_cluster_continues_beside_another_one_on_its_hosts():
    host = replace(facts.healthy_cluster().hosts["store-c"], other_clusters=(CEPHADM,))
    cluster_facts = facts.with_daemon_fields(
        facts.with_changes(facts.healthy_cluster(), host),
        "store-c",
        DaemonType.OSD,
        active="failed",
    )

    plan = plan_for(SPEC, cluster_facts)

    assert plan.blocked == ()
    assert [change.subject for change in plan.changes] == ["osd.2"]
