"""Which hosts and servers are watched, also while they are stopped, dead or drained."""

import json
from dataclasses import replace

import pytest

from orchestrator.addons import alerts, monitoring, probe_targets
from orchestrator.kinds.nfs.spec import NfsSpec
from orchestrator.model import addon_requests
from orchestrator.model.disks import decommissioning
from orchestrator.model.facts import DaemonType, FoundAddon, HeldPort, MonMember
from orchestrator.model.names import ObjectKey
from orchestrator.model.objects import Child
from orchestrator.model.phases import Phase
from orchestrator.model.stored_requests.retirements import (
    HostGoal,
    HostRequest,
    OsdGoal,
    OsdRequest,
)
from tests.fakes import facts, stores
from tests.unit.addons.test_planning import (
    VIRTUAL_IP,
    converged_facts,
    make_objects,
    objects_with_ip_on,
    plan_addons,
    with_gateways,
)
from tests.unit.planning.services import test_host_services as host_services

HOSTS = addon_requests.PROMETHEUS_HOSTS
ON_TWO_HOSTS = make_objects("", **{HOSTS: "store-a, store-c"})
RGW_A, RGW_B = "rgw.s3.a=http://store-a:8080", "rgw.s3.b=http://store-b:8080"


def probe_target_texts(objects, state, earlier=""):
    """Return the probe targets as strings. `earlier` has the targets of the last run."""
    return probe_targets.to_text(probe_targets.find(objects, state, [earlier])).split()


def with_host(state, name, **values):
    return facts.with_changes(state, replace(state.hosts[name], **values))


def with_request(state, request):
    return decommissioning.with_requests(state, [request])


def change_lines(proposal):
    return {f"{change.action} {change.subject.name} {change.host}" for change in proposal.changes}


def rgw_port(port, address=""):
    """Return a port on which the RGW of store-a listens."""
    return HeldPort(port=port, address=address, daemon="rgw.s3.a")


@pytest.mark.parametrize(
    ("held_ports", "earlier", "expected"),
    [
        ((), "", [RGW_A]),
        ((rgw_port(443), rgw_port(8080)), "", [RGW_A]),
        # The edit to port 8080 waits, or has failed.
        ((rgw_port(7480),), "", ["rgw.s3.a=http://store-a:7480"]),
        ((), "rgw.s3.a=http://store-a:7480", ["rgw.s3.a=http://store-a:7480"]),
        ((rgw_port(443, "2001:db8::1"),), "", ["rgw.s3.a=https://[2001:db8::1]:443"]),
        ((rgw_port(8080, "127.0.0.1"),), "", []),
        ((rgw_port(8080, "::ffff:127.0.0.1"),), "", []),
    ],
)
def test_an_rgw_is_probed_where_it_listens_or_last_listened(held_ports, earlier, expected):
    state = with_host(with_gateways(facts.healthy_cluster(), "a"), "store-a", held_ports=held_ports)
    assert probe_target_texts(make_objects(""), state, earlier) == expected


def test_an_rgw_of_a_dead_host_stays_a_target_and_a_removed_one_does_not():
    state, earlier = with_gateways(facts.healthy_cluster(), "a"), f"{RGW_A} {RGW_B}"
    assert probe_target_texts(
        make_objects(""), facts.with_changes(state, facts.unreachable_host("store-b")), earlier
    ) == [*(RGW_A, RGW_B)]
    assert probe_target_texts(make_objects(""), state, earlier) == [RGW_A]


def test_a_store_that_has_lost_all_rgws_is_watched_until_it_leaves_the_manifest():
    assert probe_target_texts(make_objects(""), facts.healthy_cluster(), RGW_A) == [RGW_A]
    assert (
        probe_target_texts(replace(make_objects(""), children=()), facts.healthy_cluster(), RGW_A)
        == []
    )


def test_a_virtual_ip_is_probed_where_it_is_installed():
    assert (
        probe_target_texts(make_objects("192.0.2.101"), converged_facts(make_objects()))[-1]
        == f"http://{VIRTUAL_IP}:80"
    )


def ceph_nfs(annotations):
    spec = NfsSpec.model_validate({"server": {"active": 2}})
    return Child(key=ObjectKey("CephNFS", "rook-ceph", "n"), spec=spec, annotations=annotations)


@pytest.mark.parametrize("served_port", [2049, 12049], ids=["as asked", "the edit waits"])
@pytest.mark.parametrize("active", ["a", "b"])
def test_a_failover_of_nfs_changes_no_target(active, served_port):
    state, url = facts.healthy_cluster(), f"nfs://{VIRTUAL_IP}:{served_port}"
    for letter in "ab":
        address = "" if letter == active else "::ffff:127.0.0.1"
        port = HeldPort(port=served_port, address=address, daemon=f"nfs.n.{letter}")
        server = facts.daemon(DaemonType.NFS, f"n.{letter}")
        state = with_host(state, f"store-{letter}", daemons=(server,), held_ports=(port,))
        state = with_host(state, f"store-{letter}", addons=(FoundAddon(name="keepalived.nfs.n"),))
    objects = replace(ON_TWO_HOSTS, children=(ceph_nfs({addon_requests.ADDRESS: VIRTUAL_IP}),))
    assert probe_target_texts(objects, state) == [f"nfs.n.active={url}", url]


def test_nfs_servers_and_mdss_reach_the_exporter():
    nfs = ceph_nfs({})
    daemons = (facts.daemon(DaemonType.NFS, "n.a"), facts.daemon(DaemonType.MDS, "files-a"))
    ports = tuple(HeldPort(port=port, daemon="nfs.n.a") for port in (875, 2049))
    state = with_host(facts.healthy_cluster(), "store-b", daemons=daemons, held_ports=ports)

    groups = monitoring.groups(replace(ON_TWO_HOSTS, children=(nfs,)), state)

    exporter = next(group for group in groups if group.names == ("probe",)).addons[0]
    urls = json.loads(exporter.files["/etc/ceph-orchestrator/probe/targets.json"])["urls"]
    assert {series.removeprefix("ceph_orchestrator_"): url for series, url in urls.items()} == {
        'daemon_serves{type="mds",service="mds.files",daemon="mds.files-a"}': "mds:mds.files-a",
        'daemon_serves{type="nfs",service="nfs.n",daemon="nfs.n.a"}': "nfs://store-b:2049",
    }


@pytest.mark.parametrize(
    ("addrs", "host", "port"),
    [
        (facts.addrs("192.0.2.9"), "192.0.2.9", 3300),
        (("v1:192.0.2.9:6790/0",), "192.0.2.9", 6790),
        (("v2:[2001:db8::9]:3301/0",), "[2001:db8::9]", 3301),
    ],
)
def test_the_probe_follows_the_monmap_even_to_a_mon_on_no_known_host(addrs, host, port):
    state = converged_facts(ON_TWO_HOSTS)
    mons = (*state.cluster.mons, MonMember(name="d", rank=3, addrs=addrs))

    plan = plan_addons(ON_TWO_HOSTS, replace(state, cluster=replace(state.cluster, mons=mons)))

    assert change_lines(plan) == {"update probe store-a", "update probe store-c"}
    (exporter,) = plan.first.hosts["store-a"]["addons_wanted"]
    assert str(exporter["files"]).count("mon://") == len(mons)
    assert f"mon://{host}:{port}" in str(exporter["files"])


@pytest.mark.parametrize(
    ("hosts", "codes"), [("store-a", ["PrometheusAlone"]), ("store-a store-b", [])]
)
def test_one_prometheus_gets_a_warning(hosts, codes):
    proposal = plan_addons(make_objects("", **{HOSTS: hosts}), facts.healthy_cluster())
    assert [notice.code for notice in proposal.notices] == codes


def facts_with_drained_host(state, name, condition):
    """Return the facts with a drained host that is reachable, dead, or no more in the inventory."""
    state = with_request(state, HostRequest(host=name, goal=HostGoal.DRAIN, done=True))
    if condition == "reachable":
        return with_host(state, name, daemons=())
    if condition == "dead":
        return facts.with_changes(state, facts.unreachable_host(name))
    return state.with_hosts({other: host for other, host in state.hosts.items() if other != name})


@pytest.mark.parametrize("condition", ["reachable", "dead", "unlisted"])
def test_a_drained_host_is_called_drained_and_the_other_prometheus_follows(condition):
    proposal = plan_addons(
        ON_TWO_HOSTS, facts_with_drained_host(converged_facts(ON_TWO_HOSTS), "store-c", condition)
    )

    assert proposal.blocked == ()
    assert [notice.code for notice in proposal.notices] == [
        "PrometheusHostDrained",
        "PrometheusAlone",
    ]
    assert "names store-c, which is drained" in proposal.notices[0].message
    assert "update prometheus store-a" in change_lines(proposal)
    assert ("remove prometheus store-c" in change_lines(proposal)) == (condition == "reachable")


def test_the_only_prometheus_stays_on_its_drained_host():
    objects = make_objects("", **{HOSTS: "store-c"})
    proposal = plan_addons(
        objects, facts_with_drained_host(converged_facts(objects), "store-c", "reachable")
    )
    assert [change for change in change_lines(proposal) if change.startswith("remove")] == []


def test_a_drained_host_does_not_freeze_a_virtual_ip():
    state = facts_with_drained_host(with_gateways(facts.healthy_cluster(), "ab"), "store-c", "dead")
    assert plan_addons(objects_with_ip_on("store-a store-c"), state).blocked == ()


def osd_request(goal, **values):
    return OsdRequest(id=1, uuid=facts.osd_uuid(1), goal=goal, host="store-b", disks={}, **values)


@pytest.mark.parametrize(
    ("request_of_osd", "stays"),
    [
        (osd_request(OsdGoal.REPLACE), True),
        (osd_request(OsdGoal.REPLACE, done=True), False),
        (osd_request(OsdGoal.REMOVE), False),
    ],
)
def test_a_host_that_waits_for_a_disk_stays_watched(request_of_osd, stays):
    collector = host_services.running_service(facts.make_spec(), "crash")
    state = with_host(converged_facts(ON_TWO_HOSTS), "store-b", daemons=(), services=(collector,))
    state = with_request(state, request_of_osd)

    scraped = json.dumps(monitoring.targets(ON_TWO_HOSTS.cluster, state))

    assert ("store-b:9100" in scraped) == stays
    assert (
        "remove node-exporter store-b" not in change_lines(plan_addons(ON_TWO_HOSTS, state))
    ) == stays
    assert (host_services.service_change_lines(state) == []) == stays


@pytest.mark.parametrize(
    ("host_request", "kinds"),
    [
        (HostRequest(host="store-b", goal=HostGoal.DRAIN), ["drain"]),
        (HostRequest(host="store-b", goal=HostGoal.DRAIN, done=True), []),
        (HostRequest(host="store-b", goal=HostGoal.MAINTENANCE), ["maintenance"]),
    ],
)
def test_only_operations_that_should_end_can_stall(host_request, kinds):
    operations = alerts.open_operations(
        ON_TWO_HOSTS.cluster, with_request(facts.healthy_cluster(), host_request), stores.NOW
    )
    assert [operation["kind"] for operation in operations] == kinds


def test_operations_are_unknown_without_a_quorum():
    state = replace(facts.healthy_cluster(), cluster=None)
    assert alerts.open_operations(ON_TWO_HOSTS.cluster, state, stores.NOW) is None


@pytest.mark.parametrize(("unit", "is_updated"), [("active", True), ("inactive", False)])
def test_a_running_probe_follows_an_edit_on_a_host_in_maintenance(unit, is_updated):
    state = converged_facts(ON_TWO_HOSTS)
    addons = tuple(replace(addon, active=unit) for addon in state.hosts["store-c"].addons)
    state = with_gateways(with_host(state, "store-c", addons=addons), "c")
    state = with_request(state, HostRequest(host="store-c", goal=HostGoal.MAINTENANCE))

    lines = change_lines(plan_addons(ON_TWO_HOSTS, state))

    assert {line for line in lines if "store-c" in line} == (
        {"update probe store-c"} if is_updated else set()
    )


def test_a_virtual_ip_that_is_not_set_up_yet_is_not_probed():
    state = converged_facts(ON_TWO_HOSTS)
    with_address = make_objects(**{HOSTS: "store-a, store-c"})

    planned = plan_addons(with_address, state)

    assert probe_target_texts(with_address, state) == [RGW_A, RGW_B]
    with_dead_host = facts.with_changes(state, facts.unreachable_host("store-c"))
    assert probe_target_texts(with_address, with_dead_host, RGW_A) == [RGW_A, RGW_B]
    assert "probe" not in {change.subject.name for step in planned.steps for change in step.changes}
    assert "probe" in {change.subject.name for change in planned.postponed}


def test_the_probe_follows_one_rgw_before_the_next_is_restarted():
    moved = with_host(converged_facts(ON_TWO_HOSTS), "store-a", held_ports=(rgw_port(7480),))
    (step,) = plan_addons(ON_TWO_HOSTS, moved).steps
    assert step.phase < Phase.RESOURCES_BEFORE_RESTARTS
