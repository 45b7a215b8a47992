"""Test how the plan decides whether the cluster exists already or is new.

If that is uncertain, nothing is changed.

The answer is `Fresh` (the mons never had a quorum; an fsid may be chosen already), `Known` (they
had one) or `Unknown` (with reasons). `UNFINISHED_IDENTITY` is the orchestrator's own note of the
fsid; `established` says whether there was a quorum.
"""

from dataclasses import replace

import pytest

from orchestrator.model.facts import Conf, DaemonType, LvmOsd, OsdLabel, StoredIdentity
from orchestrator.model.names import OsdId
from orchestrator.planning.identity.identity import Fresh, Known, Unknown, identify
from tests.fakes import facts

EMPTY_HOSTS = facts.empty_hosts("store-a", "store-b", "store-c")
UNFINISHED_IDENTITY = StoredIdentity(fsid=facts.OUR_FSID, established=False)
NEVER_IN_QUORUM = {"monmap_epoch": 0}


def identify_cluster(cluster_facts):
    """Return which cluster the facts show, if every host may hold a mon."""
    return identify(cluster_facts, tuple(cluster_facts.hosts.values()))


def host_with_daemons(name, *daemons, conf=None):
    """Return a host with these daemons and this ceph.conf."""
    return facts.host(name, daemons=daemons, conf=conf or Conf())


def unknown_identity_reasons(cluster_facts):
    """Assert that the identity is unknown, and return (code, host) for each reason."""
    answer = identify_cluster(cluster_facts)
    assert isinstance(answer, Unknown)
    return [(reason.code, reason.host) for reason in answer.reasons]


def first_reason_message(cluster_facts):
    """Return the message of the first reason why the identity is unknown."""
    return identify_cluster(cluster_facts).reasons[0].message


@pytest.mark.parametrize(
    ("cluster_facts", "expected"),
    [
        (EMPTY_HOSTS, Fresh(fsid=None)),
        (replace(EMPTY_HOSTS, identity=UNFINISHED_IDENTITY), Fresh(fsid=facts.OUR_FSID)),
        (
            facts.with_changes(
                EMPTY_HOSTS, host_with_daemons("store-a", facts.mon("a", **NEVER_IN_QUORUM))
            ),
            Fresh(fsid=facts.OUR_FSID),
        ),
        (
            facts.with_changes(EMPTY_HOSTS, host_with_daemons("store-a", facts.mon("a"))),
            Known(fsid=facts.OUR_FSID),
        ),
        (
            facts.with_changes(
                EMPTY_HOSTS, host_with_daemons("store-a", facts.mon("a", monmap_epoch=-1))
            ),
            Known(fsid=facts.OUR_FSID),
        ),
        (facts.healthy_cluster(), Known(fsid=facts.OUR_FSID)),
        (replace(facts.healthy_cluster(), identity=None), Known(fsid=facts.OUR_FSID)),
        (replace(facts.healthy_cluster(), cluster=None), Known(fsid=facts.OUR_FSID)),
    ],
    ids=["nothing", "stored", "begun", "mon", "unread epoch", "healthy", "new desk", "no quorum"],
)
def test_the_data_on_hosts_says_which_cluster_it_is(cluster_facts, expected):
    assert identify_cluster(cluster_facts) == expected


@pytest.mark.parametrize("error", ["timed out", "error connecting", "no answer", "unreachable"])
def test_no_cluster_is_created_while_a_host_does_not_answer(error):
    unreachable = replace(facts.unreachable_host("store-a"), error=error)
    cluster_facts = facts.with_changes(EMPTY_HOSTS, unreachable)

    assert unknown_identity_reasons(cluster_facts) == [("ClusterStateUnknown", "store-a")]
    assert first_reason_message(cluster_facts).startswith("cluster state unknown: ")
    assert f"({error})" in first_reason_message(cluster_facts)


@pytest.mark.parametrize(
    ("established", "consequence"),
    [(False, "no new cluster is begun"), (True, "nothing is changed until a host with a mon")],
)
def test_a_known_cluster_without_power_is_not_called_new(established, consequence):
    cluster_facts = replace(
        facts.with_changes(EMPTY_HOSTS, facts.unreachable_host("store-a")),
        identity=replace(facts.healthy_cluster().identity, established=established),
    )

    assert consequence in first_reason_message(cluster_facts)


def test_a_new_workstation_recognises_a_cluster_by_its_mon_data():
    cluster_facts = facts.with_changes(
        EMPTY_HOSTS, host_with_daemons("store-a", facts.mon("a", active="inactive"))
    )

    assert identify_cluster(cluster_facts) == Known(fsid=facts.OUR_FSID)


def test_an_existing_cluster_is_recognised_although_a_host_is_silent():
    assert identify_cluster(
        facts.with_changes(facts.healthy_cluster(), facts.unreachable_host("store-c"))
    ) == Known(fsid=facts.OUR_FSID)


def test_a_host_with_unreadable_data_is_not_taken_for_empty():
    cluster_facts = facts.with_changes(
        EMPTY_HOSTS, host_with_daemons("store-a", facts.mon("a", fsid=""))
    )

    assert unknown_identity_reasons(cluster_facts) == [("ClusterStateUnknown", "store-a")]
    assert "/var/lib/ceph/mon/ceph-a" in first_reason_message(cluster_facts)


@pytest.mark.parametrize(
    "host",
    [
        host_with_daemons("store-b", conf=Conf(present=True, fsid=facts.OUR_FSID)),
        host_with_daemons("store-b", facts.daemon(DaemonType.OSD, "3")),
    ],
    ids=["ceph.conf", "a running OSD"],
)
def test_traces_of_a_cluster_with_mons_elsewhere_prevent_a_new_one(host):
    cluster_facts = facts.with_changes(EMPTY_HOSTS, host)

    assert unknown_identity_reasons(cluster_facts) == [("MonsLost", None)]
    assert facts.OUR_FSID in first_reason_message(cluster_facts)
    assert "store-b" in first_reason_message(cluster_facts)


def test_an_established_cluster_without_any_mon_is_lost_and_not_new():
    cluster_facts = replace(EMPTY_HOSTS, identity=replace(UNFINISHED_IDENTITY, established=True))

    assert unknown_identity_reasons(cluster_facts) == [("MonsLost", None)]
    assert first_reason_message(cluster_facts) == (
        f"cluster {facts.OUR_FSID} had mons in quorum, yet no host holds any of its data now. "
        "Restore a mon, or add its host to the inventory. If it is "
        "gone and a new cluster is meant, say "
        "so in the manifest: metadata.annotations "
        f"ceph-orchestrator/new-cluster-despite: {facts.OUR_FSID}"
    )


@pytest.mark.parametrize(
    "host", [facts.host("store-b"), host_with_daemons("store-b", facts.mon("b"))]
)
def test_the_manifest_can_give_up_a_lost_cluster_but_not_a_running_one(host):
    cluster_facts = replace(
        facts.with_changes(EMPTY_HOSTS, host),
        identity=replace(UNFINISHED_IDENTITY, established=True),
    )
    expected = Known(fsid=facts.OUR_FSID) if host.daemons else Fresh(fsid=None)
    given_up_fsids = {facts.OUR_FSID}

    assert identify(cluster_facts, tuple(cluster_facts.hosts.values()), given_up_fsids) == expected


def test_a_lost_secret_does_not_lead_to_a_new_cluster_in_kubernetes():
    nodes = [facts.host(f"store-{letter}", pods=True) for letter in "abc"]
    cluster_facts = replace(
        facts.with_changes(EMPTY_HOSTS, *nodes),
        identity=replace(UNFINISHED_IDENTITY, established=True),
    )

    assert unknown_identity_reasons(cluster_facts) == [("MonsLost", None)]
    assert (
        "Restore the Secret rook-ceph-mon and the ConfigMap rook-ceph-mon"
        in first_reason_message(cluster_facts)
    )
    assert f"ceph-orchestrator/new-cluster-despite: {facts.OUR_FSID}" in first_reason_message(
        cluster_facts
    )


OSD = facts.daemon(DaemonType.OSD, "3")
LVM_OSD = LvmOsd(id=OsdId(3), uuid="u3", fsid=facts.OUR_FSID, path="/dev/vg/lv")


@pytest.mark.parametrize(
    "host",
    [
        host_with_daemons("store-b", OSD),
        host_with_daemons("store-b", replace(OSD, active="inactive")),
        facts.host("store-b", devices=(facts.osd_disk("sdb", osd_id=3),)),
        facts.host("store-b", osds_lvm=(LVM_OSD,)),
    ],
    ids=["runs", "stopped", "disk", "volume"],
)
@pytest.mark.parametrize("creation_trace", ["stored", "mon"])
def test_a_cluster_with_osds_gets_no_new_mons(host, creation_trace):
    unfinished_mon = facts.mon("d", **NEVER_IN_QUORUM)
    mon_host = (
        host_with_daemons("store-a", unfinished_mon)
        if creation_trace == "mon"
        else facts.host("store-a")
    )
    cluster_facts = facts.with_changes(EMPTY_HOSTS, host, mon_host)
    cluster_facts = replace(
        cluster_facts, identity=UNFINISHED_IDENTITY if creation_trace == "stored" else None
    )

    assert unknown_identity_reasons(cluster_facts) == [("MonsLost", None)]
    assert "it has OSDs (osd.3 on store-b), yet no host holds" in first_reason_message(
        cluster_facts
    )


def test_lost_mons_beside_osds_are_not_called_lost_data():
    cluster_facts = facts.with_changes(
        EMPTY_HOSTS,
        host_with_daemons("store-b", OSD),
        identity=replace(UNFINISHED_IDENTITY, established=True),
    )

    assert "the data is still on the OSDs" in first_reason_message(cluster_facts)
    assert "new-cluster-despite" not in first_reason_message(cluster_facts)


def test_osds_of_others_do_not_prevent_a_creation():
    host_with_foreign_osd = facts.host(
        "store-b", devices=(facts.osd_disk("sdb", osd_id=3, fsid=facts.FOREIGN_FSID),)
    )
    unfinished = facts.disk("sdc", osd=OsdLabel(id=OsdId(-1), uuid="u", fsid=facts.OUR_FSID))
    cluster_facts = facts.with_changes(
        EMPTY_HOSTS, host_with_foreign_osd, facts.host("store-c", devices=(unfinished,))
    )

    assert identify_cluster(replace(cluster_facts, identity=UNFINISHED_IDENTITY)) == Fresh(
        fsid=facts.OUR_FSID
    )


@pytest.mark.parametrize(
    ("host", "place"),
    [
        (
            host_with_daemons("store-a", facts.mon("a", fsid=facts.FOREIGN_FSID)),
            "store-a:/var/lib/ceph/mon/ceph-a",
        ),
        (
            host_with_daemons("store-b", conf=Conf(present=True, fsid=facts.FOREIGN_FSID)),
            "store-b:/etc/ceph/ceph.conf",
        ),
        (
            host_with_daemons(
                "store-c", facts.daemon(DaemonType.OSD, "1", fsid=facts.FOREIGN_FSID)
            ),
            "osd.1",
        ),
    ],
)
def test_old_data_of_another_cluster_is_refused_with_both_fsids_and_the_path(host, place):
    cluster_facts = replace(facts.with_changes(EMPTY_HOSTS, host), identity=UNFINISHED_IDENTITY)

    assert unknown_identity_reasons(cluster_facts) == [("FsidMismatch", None)]
    for part in (
        facts.OUR_FSID,
        facts.FOREIGN_FSID,
        place,
        "the stored identity",
        "nothing was changed",
    ):
        assert part in first_reason_message(cluster_facts)


def test_data_of_our_own_interrupted_creation_is_used_again():
    begun = facts.with_changes(
        EMPTY_HOSTS, host_with_daemons("store-a", facts.mon("a", **NEVER_IN_QUORUM))
    )

    assert identify_cluster(replace(begun, identity=UNFINISHED_IDENTITY)) == Fresh(
        fsid=facts.OUR_FSID
    )


def test_all_places_of_the_other_cluster_are_named_up_to_a_limit():
    others = [
        host_with_daemons(f"store-{letter}", conf=Conf(present=True, fsid=facts.FOREIGN_FSID))
        for letter in "abcdefg"
    ]
    cluster_facts = replace(facts.with_changes(EMPTY_HOSTS, *others), identity=UNFINISHED_IDENTITY)

    assert "store-c:/etc/ceph/ceph.conf and 4 more places" in first_reason_message(cluster_facts)


def test_a_stopped_osd_of_another_cluster_does_not_count():
    leftover = facts.daemon(DaemonType.OSD, "3", fsid=facts.FOREIGN_FSID, active="inactive")

    assert identify_cluster(
        facts.with_changes(EMPTY_HOSTS, host_with_daemons("store-a", leftover))
    ) == Fresh(fsid=None)


def test_an_answer_of_the_mons_without_an_fsid_proves_nothing():
    cluster_facts = replace(facts.healthy_cluster(), cluster=facts.ceph_state(fsid=""))

    assert identify_cluster(cluster_facts) == Known(fsid=facts.OUR_FSID)
