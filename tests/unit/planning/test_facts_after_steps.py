"""A later step does not list what an earlier step has already written."""

from dataclasses import replace

from orchestrator.model.facts import Conf
from orchestrator.model.names import HostName
from orchestrator.model.phases import Phase
from orchestrator.model.plan import MgrStep, PlacedDaemon
from orchestrator.planning import facts_after_steps
from orchestrator.planning.daemons import daemon_repair
from tests.fakes import facts
from tests.fakes.plans import plan_for

STALE = Conf(present=True, fsid=facts.OUR_FSID, mon_host="192.0.2.1")
STEP = MgrStep(
    phase=Phase.MGRS,
    changes=(),
    fsid=facts.OUR_FSID,
    mons=facts.MONS,
    admin_host=HostName("store-a"),
    targets=(PlacedDaemon(id="c", host=HostName("store-b"), config_hash=""),),
    modules=(),
)


def hosts_with_stale_conf(context):
    """Return the hosts whose ceph.conf does not have the current `mon_host`."""
    return [
        str(host.name)
        for host in context.view.hosts.values()
        if daemon_repair.parse_mon_host(host.conf.mon_host)
        != daemon_repair.parse_mon_host(facts.MON_HOST)
    ]


def test_a_step_only_writes_the_ceph_conf_of_its_own_hosts():
    healthy = facts.healthy_cluster()
    stale = [replace(host, conf=STALE) for host in healthy.hosts.values()]
    context = facts.planner_context(facts.with_changes(healthy, *stale))

    assert hosts_with_stale_conf(context) == ["store-a", "store-b", "store-c"]
    assert hosts_with_stale_conf(facts_after_steps.predict_context(context, [STEP])) == [
        "store-a",
        "store-c",
    ]
    assert facts_after_steps.predict_context(context, []) is context


def test_if_a_mon_is_removed_the_next_kind_of_daemon_maintains_ceph_conf():
    """After a mon is removed, the next type of daemon on its host must maintain ceph.conf.

    The plan lists that change after the removal, so it matches what the run does.
    """
    spec = facts.make_spec(mon={"count": 2}, mgr={"count": 2})

    plan = plan_for(spec, facts.healthy_cluster())

    changes = [(change.subject, change.host) for change in plan.changes]
    assert changes[0] == ("mon.c", "store-c")
    assert ("/etc/ceph/ceph.conf", "store-c") in changes
