"""The first plan for an existing cluster says what is written on each host. Nothing restarts.

A daemon with an empty `record` (the hash of its applied settings) was not set up by the
orchestrator. `ours="all"` means that the orchestrator wrote the whole ceph.conf.
"""

from dataclasses import replace

from orchestrator.model.daemons import daemon_types
from orchestrator.model.daemons.daemon_types import DaemonType
from orchestrator.planning import takeover
from tests.fakes import facts
from tests.fakes.plans import plan_for


def facts_with_foreign_setup(name="store-a", **conf):
    """Return a healthy cluster where somebody else has set up the named host."""
    cluster_facts = facts.healthy_cluster()
    host = cluster_facts.hosts[name]
    daemons = tuple(replace(daemon, record="") for daemon in host.daemons)
    return facts.with_changes(
        cluster_facts, replace(host, daemons=daemons, conf=replace(host.conf, **conf))
    )


def takeover_notices(cluster_facts):
    """Return the code, host and message of each notice about a takeover."""
    return [
        (notice.code, notice.host, notice.message)
        for notice in takeover.notices(facts.planner_context(cluster_facts), cluster_facts)
    ]


def test_each_host_says_what_is_written_and_that_nothing_restarts():
    ((code, host, text),) = takeover_notices(facts_with_foreign_setup(mon_host="192.0.2.1"))

    assert (code, host) == ("TakenOver", "store-a")
    assert text == (
        "a run takes over mon.a, mgr.a, osd.0 without a restart. What is "
        "written there: mon_host, public_addrv of mon.a in /etc/ceph/ceph.conf; a drop-in "
        "orchestrator.conf for the unit of each; /etc/ceph/ceph.mon.keyring and "
        "/etc/ceph/ceph.client.admin.keyring; a program in /usr/local/libexec/ceph-orchestrator "
        "that finds the disks of OSDs; notes in /var/lib/ceph-orchestrator. All else stays as it is"
    )


def test_a_host_without_a_mon_gets_no_keys():
    cluster_facts = facts_with_foreign_setup()
    host = cluster_facts.hosts["store-a"]
    osds = tuple(daemon for daemon in host.daemons if daemon.type == "osd")

    ((_, _, text),) = takeover_notices(
        facts.with_changes(cluster_facts, replace(host, daemons=osds))
    )

    assert "takes over osd.0 without" in text
    assert "keyring" not in text


def test_our_own_hosts_and_interrupted_creations_are_not_taken_over():
    assert takeover_notices(facts.healthy_cluster()) == []
    assert takeover_notices(facts_with_foreign_setup(ours="all")) == []


def test_a_type_that_nothing_here_keeps_is_not_taken_over(monkeypatch):
    """With `belongs_to_cluster=False`, the orchestrator does not manage daemons of that type."""
    unmanaged_mgr = replace(DaemonType.MGR.traits, belongs_to_cluster=False)
    monkeypatch.setitem(daemon_types.DESCRIPTIONS, DaemonType.MGR, unmanaged_mgr)

    ((_, _, text),) = takeover_notices(facts_with_foreign_setup())

    assert text.startswith("a run takes over mon.a, osd.0 without")


def test_the_plan_shows_it_as_a_notice():
    plan = plan_for(
        facts.make_spec(mgr={"count": 2}), facts_with_foreign_setup(mon_host="192.0.2.1")
    )

    (note,) = [notice for notice in plan.notices if notice.code == "TakenOver"]
    assert note.host == "store-a"
    assert "mon_host, public_addrv of mon.a in /etc/ceph/ceph.conf" in note.message
