"""What hosts get beside Ceph, and what keeps them from it.

These add-ons are programs such as haproxy, keepalived and Prometheus.
The healthy cluster has store-a to store-c, at 192.0.2.1 to 192.0.2.3. A plan has `steps`, of which
`first` runs next, the `postponed` changes, and the reasons why something is `blocked`. `step.hosts`
has each host's role variables.
"""

import re
from dataclasses import replace

import pytest

from orchestrator.addons import planning, probe_targets, virtual_addresses
from orchestrator.kinds.nfs.spec import NfsSpec
from orchestrator.kinds.object_stores.spec import ObjectStoreSpec
from orchestrator.model import addon_requests, terms
from orchestrator.model.daemons.packages import Offers, PackageRequest, Packages
from orchestrator.model.disks import decommissioning
from orchestrator.model.facts import Certificate, DaemonType, FoundAddon, HeldPort, Host, System
from orchestrator.model.names import ObjectKey
from orchestrator.model.objects import Child, Objects
from orchestrator.model.phases import Phase
from orchestrator.model.plan import Action, Layout, Plan, Reason
from orchestrator.model.stored_requests.retirements import HostGoal, HostRequest
from orchestrator.planning import gate
from orchestrator.planning.daemons import postponed_edits
from orchestrator.planning.moves import power_off
from orchestrator.reconcile.one_round import Result
from tests.fakes import facts
from tests.fakes.clusters import make_ceph_cluster
from tests.fakes.plans import plan_of_planner, planner_inputs

VIRTUAL_IP = "192.0.2.100"
MAINTENANCE_OF_B = HostRequest(host="store-b", goal=HostGoal.MAINTENANCE)


def make_objects(address=VIRTUAL_IP, port=8080, **annotations):
    """Return a cluster with these annotations, and an object store with this virtual IP, if any."""
    store = Child(
        key=ObjectKey("CephObjectStore", "rook-ceph", "s3"),
        spec=ObjectStoreSpec.model_validate({"gateway": {"port": port}}),
        annotations={addon_requests.ADDRESS: address} if address else {},
    )
    return Objects(cluster=replace(make_ceph_cluster(), annotations=annotations), children=(store,))


def with_gateways(cluster_facts, letters):
    """Return the facts with an RGW on each of these hosts: "ab" means store-a and store-b."""
    for letter in letters:
        host = cluster_facts.hosts[f"store-{letter}"]
        daemons = (*host.daemons, facts.daemon(DaemonType.RGW, f"s3.{letter}"))
        cluster_facts = facts.with_changes(
            cluster_facts, replace(host, daemons=daemons, interfaces={host.addresses[0]: "eth0"})
        )
    return cluster_facts


def plan_addons(objects, cluster_facts):
    return plan_of_planner(
        planning.propose, objects, cluster_facts, Layout(admin_host="store-a", fsid=facts.OUR_FSID)
    )


def converged_facts(objects, gateways="ab"):
    """Return the facts of a cluster with these RGWs, after all planned add-ons are installed."""
    cluster_facts = with_gateways(facts.healthy_cluster(), gateways)
    while step := plan_addons(objects, cluster_facts).first:
        for name, host_variables in step.hosts.items():
            new = (
                FoundAddon(
                    active="active",
                    enabled=True,
                    described=addon["record"].settings,
                    name=addon["name"],
                    record=addon["record"],
                    peers=addon["peers"],
                )
                for addon in host_variables["addons_wanted"]
            )
            cluster_facts = facts.with_changes(
                cluster_facts,
                replace(
                    cluster_facts.hosts[name], addons=(*cluster_facts.hosts[name].addons, *new)
                ),
            )
    return cluster_facts


def test_nothing_comes_unasked():
    assert plan_addons(make_objects(""), with_gateways(facts.healthy_cluster(), "ab")).converged


def test_one_host_tries_a_new_address_first():
    (step,) = plan_addons(make_objects("192.0.2.101"), converged_facts(make_objects())).steps
    assert list(step.hosts) == ["store-a"]
    assert step.hosts["store-a"]["addons_wanted"][0]["free_address"] == "192.0.2.101"


def test_the_others_learn_of_a_new_host_before_it_starts():
    planned = plan_addons(make_objects(), with_gateways(converged_facts(make_objects()), "c"))
    assert list(planned.first.hosts) == ["store-a", "store-b"]
    assert {change.host for change in planned.postponed} == {"store-c"}


@pytest.mark.parametrize(("unit", "joins"), [("active", False), ("inactive", True)])
def test_no_host_joins_while_a_peer_in_maintenance_could_keep_the_address(unit, joins):
    state = with_gateways(converged_facts(make_objects()), "c")
    informed = converged_facts(make_objects(), "abc").hosts["store-a"]
    kept = state.hosts["store-b"]
    kept = replace(kept, addons=tuple(replace(addon, active=unit) for addon in kept.addons))
    state = facts.with_changes(state, informed, kept)
    state = decommissioning.with_requests(state, [MAINTENANCE_OF_B])

    planned = plan_addons(make_objects(), state)

    assert {change.host for change in planned.changes} == ({"store-c"} if joins else set())
    waits = [why for why in planned.blocked if why.code == "RestartWaits"]
    assert bool(waits) is not joins
    assert all(why.awaits_maintenance for why in waits)


def objects_with_ip_on(names):
    """Return the objects of `make_objects()`, with the virtual IP restricted to these hosts."""
    objects = make_objects()
    (store,) = objects.children
    store = replace(store, annotations={**store.annotations, addon_requests.HOSTS: names})
    return replace(objects, children=(store,))


def test_a_host_without_a_gateway_can_have_the_address():
    cluster_facts = with_gateways(facts.healthy_cluster(), "ab")
    front = cluster_facts.hosts["store-c"]
    cluster_facts = facts.with_changes(
        cluster_facts, replace(front, interfaces={front.addresses[0]: "eth0"})
    )
    (group,) = virtual_addresses.groups(objects_with_ip_on("store-c"), cluster_facts)
    assert [f"{addon.name.partition('.')[0]} {addon.host.name[-1]}" for addon in group.addons] == [
        *("haproxy c", "keepalived c", "haproxy a", "drain a", "haproxy b", "drain b")
    ]
    (conf,) = group.addons[0].files.values()
    assert ("srv_is_up" in conf, re.findall(r"server (\S+) .* port", conf)) == (
        False,
        ["192.0.2.1", "192.0.2.2"],
    )


@pytest.mark.parametrize(("hosts", "peer"), [("ab", "192.0.2.2"), ("a", VIRTUAL_IP)])
def test_keepalived_obeys_only_its_peers_and_never_uses_multicast(hosts, peer):
    (group,) = virtual_addresses.groups(
        make_objects(), with_gateways(facts.healthy_cluster(), hosts)
    )
    keepalived = next(addon for addon in group.addons if addon.protocol)
    (conf,) = keepalived.files.values()
    tokens = re.sub(r"#.*", "", conf).split()
    rules = f"check_unicast_src lower_prio_no_advert true unicast_peer {{ {peer} }}"
    assert rules in " ".join(tokens)


@pytest.mark.parametrize(
    ("hosts", "described", "is_unicast"),
    [("a", {}, False), ("ab", {}, True), ("a", {"VRRP from": "peers"}, True)],
)
def test_a_lone_keepalived_of_an_earlier_release_keeps_its_address(hosts, described, is_unicast):
    cluster_facts = with_gateways(facts.healthy_cluster(), hosts)
    lone = FoundAddon(name="keepalived.rgw.s3", peers={"store-a": "192.0.2.1"}, described=described)
    cluster_facts = facts.with_changes(
        cluster_facts, replace(cluster_facts.hosts["store-a"], addons=(lone,))
    )
    (group,) = virtual_addresses.groups(make_objects(), cluster_facts)
    (conf,) = next(addon for addon in group.addons if addon.protocol).files.values()
    assert ("unicast_peer" in conf) == is_unicast


def test_a_silent_host_stays_a_peer():
    cluster_facts = facts.with_changes(
        converged_facts(make_objects()), facts.host("store-b", reachable=False)
    )
    assert plan_addons(make_objects(), cluster_facts).steps == ()


@pytest.mark.parametrize("silent", ["store-b", "store-c"], ids=["with a mgr", "without one"])
def test_a_silent_host_changes_no_target(silent):
    objects = make_objects("", **{addon_requests.PROMETHEUS_HOSTS: "store-a"})
    cluster_facts = facts.with_changes(
        converged_facts(objects), facts.host(silent, reachable=False)
    )
    assert plan_addons(objects, cluster_facts).steps == ()


@pytest.mark.parametrize(
    ("objects", "message"),
    [
        (make_objects("198.51.100.7"), "in no network of store-a"),
        (make_objects("192.0.2.3"), "store-c has it already"),
        (make_objects("192.0.2.255"), "last address"),
        (make_objects(port=80), "both want port 80"),
    ],
)
def test_a_wrong_edit_leaves_the_address(objects, message):
    planned = plan_addons(objects, converged_facts(make_objects()))
    assert (planned.steps, message in planned.blocked[0].message) == ((), True)


def test_a_mistyped_host_leaves_the_address():
    planned = plan_addons(objects_with_ip_on("stroe-c"), converged_facts(make_objects()))
    assert (planned.steps, "stroe-c, which" in planned.blocked[0].message) == ((), True)


def test_the_port_of_another_program_is_not_taken():
    cluster_facts = with_gateways(facts.healthy_cluster(), "ab")
    busy = replace(cluster_facts.hosts["store-b"], held_ports=(HeldPort(port=80, program="nginx"),))
    planned = plan_addons(make_objects(), facts.with_changes(cluster_facts, busy))
    assert (planned.steps, planned.blocked[0].code) == ((), "PortInUse")


def test_haproxy_is_announced_while_its_own_gateway_leaves_the_port():
    cluster_facts = with_gateways(facts.healthy_cluster(), "ab")
    old_port = HeldPort(port=80, daemon="rgw.s3.b")
    old_gateway = replace(cluster_facts.hosts["store-b"], held_ports=(old_port,))
    planned = plan_addons(make_objects(), facts.with_changes(cluster_facts, old_gateway))
    assert [(why.code, why.transient) for why in planned.blocked] == [("RestartWaits", True)]
    assert "haproxy.rgw.s3" in {change.subject.name for change in planned.postponed}


@pytest.mark.parametrize(
    ("cause", "is_awaited", "is_good_pass"),
    [
        (postponed_edits.reason("rgw.s3.b", postponed_edits.UPGRADE_ORDER), False, False),
        (Reason(code="ApprovalNeeded", message=""), False, True),
        (Reason(code="StepFailed", message=""), False, False),
        (Reason(code="NotServing", message="", transient=True), True, False),
    ],
)
def test_what_holds_the_gateway_decides_whether_a_run_waits_for_its_haproxy(
    cause, is_awaited, is_good_pass
):
    state = with_listening(with_gateways(facts.healthy_cluster(), "ab"), "b", 80)
    plan = Plan(blocked=(cause, *plan_addons(make_objects(), state).blocked))

    assert plan.worth_waiting_for == ((cause,) if is_awaited else ())
    assert Result(plan=plan).only_waits_on_terms is is_good_pass


def with_hanging(cluster_facts, host_name, program):
    host = cluster_facts.hosts[host_name]
    addons = (
        replace(addon, ports=(80,), not_serving="it hangs" * addon.name.startswith(program))
        for addon in host.addons
    )
    return facts.with_changes(cluster_facts, replace(host, addons=tuple(addons)))


@pytest.mark.parametrize("program", ["haproxy", "keepalived", "nothing"])
def test_a_host_is_needed_while_the_other_could_not_serve_the_address(program):
    cluster_facts = with_hanging(converged_facts(make_objects()), "store-a", "nothing")
    cluster_facts = with_hanging(cluster_facts, "store-b", program)
    needs = [*power_off.dependents(cluster_facts, cluster_facts.cluster, "store-a")]
    expected = "no other host serves the clients of haproxy.rgw.s3.store-a"
    assert (expected in needs) is (program != "nothing")


@pytest.mark.parametrize("host_name", ["store-a", "store-b"])
def test_a_host_that_has_missed_an_edit_of_the_address_replaces_no_other(host_name):
    old = with_hanging(converged_facts(make_objects("192.0.2.77")), "store-b", "nothing")
    new = with_hanging(converged_facts(make_objects()), "store-a", "nothing")
    mixed = facts.with_changes(new, old.hosts["store-b"])
    needs = [*power_off.dependents(mixed, mixed.cluster, host_name)]
    assert f"no other host serves the clients of haproxy.rgw.s3.{host_name}" in needs


@pytest.mark.parametrize(
    ("has_virtual_ip", "needs"),
    [(True, []), (False, ["no other host serves the clients of nfs.n.a"])],
)
def test_nfs_servers_replace_each_other_only_behind_a_virtual_ip(has_virtual_ip, needs):
    state = facts.healthy_cluster()
    keepalived = FoundAddon(
        name="keepalived.nfs.n", active="active", described={"address": VIRTUAL_IP}
    )
    for letter in "ab":
        host = state.hosts[f"store-{letter}"]
        server = facts.daemon(DaemonType.NFS, f"n.{letter}", running_seconds=60.0)
        addons = (keepalived,) if has_virtual_ip else ()
        host = replace(host, daemons=(*host.daemons, server), addons=addons)
        state = facts.with_changes(state, host)
    assert [*power_off.dependents(state, state.cluster, "store-a")] == needs


@pytest.mark.parametrize(("not_serving", "cause"), [("", "if that hangs"), ("down", "no RGW of")])
def test_a_hanging_haproxy_that_keeps_the_address_is_an_outage(not_serving, cause):
    cluster_facts = with_hanging(converged_facts(make_objects()), "store-a", "haproxy")
    for host in cluster_facts.hosts.values():
        daemons = (
            replace(daemon, not_serving=not_serving, running_seconds=60.0)
            if daemon.type is DaemonType.RGW
            else daemon
            for daemon in host.daemons
        )
        cluster_facts = facts.with_changes(cluster_facts, replace(host, daemons=tuple(daemons)))
    host = cluster_facts.hosts["store-a"]
    address = f"{VIRTUAL_IP}/24"
    holder = replace(host, addresses=(*host.addresses, address), moving_addresses=(address,))
    planned = plan_addons(make_objects(), facts.with_changes(cluster_facts, holder))
    assert planned.blocked[0].message.startswith(f"clients of {VIRTUAL_IP} are not served")
    assert cause in planned.blocked[0].message


@pytest.mark.parametrize(
    "objects",
    [make_objects("192.0.2.101"), make_objects("198.51.100.7"), make_objects(port=80)],
    ids=["new address", "refused address", "refused port"],
)
def test_an_edit_does_not_hide_a_hanging_haproxy(objects):
    cluster_facts = with_hanging(converged_facts(make_objects()), "store-a", "haproxy")
    holder = with_address(cluster_facts.hosts["store-a"])
    planned = plan_addons(objects, facts.with_changes(cluster_facts, holder))
    assert any(
        why.message.startswith(f"clients of {VIRTUAL_IP} are not") for why in planned.blocked
    )
    is_refused = not all(why.transient for why in planned.blocked)
    assert bool(planned.worth_waiting_for) is not is_refused


def test_it_goes_with_its_annotation_and_stays_with_an_unlisted_store():
    """Dropping the annotation removes three add-ons from two hosts. Omitting the store does not."""
    cluster_facts = converged_facts(make_objects())
    assert [change.action for change in plan_addons(make_objects(""), cluster_facts).changes] == [
        "remove"
    ] * 6
    assert plan_addons(replace(make_objects(), children=()), cluster_facts).converged


def plan_with_approval(objects, cluster_facts, *approvals):
    """Return the add-ons' plan after the gate, if only these plans are approved."""
    signatures = (
        text for plan in approvals for texts in plan.signatures.values() for text in texts
    )
    view = replace(cluster_facts, terms=terms.Terms(approved=frozenset(signatures)))
    return gate.admit(plan_addons(objects, view), planner_inputs(view, objects))


def without_gateways(cluster_facts, letters):
    for letter in letters:
        host = cluster_facts.hosts[f"store-{letter}"]
        daemons = tuple(daemon for daemon in host.daemons if daemon.type is not DaemonType.RGW)
        cluster_facts = facts.with_changes(cluster_facts, replace(host, daemons=daemons))
    return cluster_facts


@pytest.mark.parametrize(
    ("objects", "gone", "removed", "waiting"),
    [
        (make_objects(""), "", 0, 6),
        (replace(make_objects(), children=()), "ab", 6, 0),
        (make_objects(), "ab", 6, 0),
        (make_objects(), "b", 3, 0),
    ],
    ids=["annotation dropped", "store deleted", "deleted but listed", "one gateway less"],
)
def test_a_removal_waits_only_if_clients_lose_the_address(objects, gone, removed, waiting):
    cluster_facts = without_gateways(converged_facts(make_objects()), gone)

    planned = plan_with_approval(objects, cluster_facts)

    assert [change.action for change in planned.changes].count("remove") == removed
    assert (len(planned.postponed), bool(planned.approvals)) == (waiting, bool(waiting))
    assert not plan_with_approval(objects, cluster_facts, *planned.approvals).postponed


def test_other_removals_do_not_wait_with_an_address():
    cluster_facts = converged_facts(make_objects())
    host = replace(cluster_facts.hosts["store-c"], addons=(FoundAddon(name="keepalived.rgw.old"),))
    planned = plan_with_approval(make_objects(""), facts.with_changes(cluster_facts, host))
    assert [change.subject.name for change in planned.changes] == ["keepalived.rgw.old"]


def test_one_approval_covers_all_hosts_of_a_new_address():
    planned = plan_with_approval(make_objects("192.0.2.101"), converged_facts(make_objects()))
    (approval,) = planned.approvals
    keepalived = [change for change in planned.postponed if "keepalived" in change.subject.name]
    assert {change.host for change in keepalived} == {"store-a", "store-b"}
    assert {*map(terms.signature, keepalived)} <= {*approval.signatures["CephCluster"]}


def nfs_behind_keepalived(in_failover):
    """Return facts with two NFS servers. Those on the hosts `in_failover` have not restarted."""
    cluster_facts = facts.healthy_cluster()
    keepalived = FoundAddon(name="keepalived.nfs.n", described={"address": VIRTUAL_IP})
    for letter in "ab":
        settings = {"mode": "failover"} if letter in in_failover else {}
        server = facts.daemon(DaemonType.NFS, f"n.{letter}", described=settings)
        host = cluster_facts.hosts[f"store-{letter}"]
        host = replace(host, daemons=(*host.daemons, server), addons=(keepalived,))
        cluster_facts = facts.with_changes(cluster_facts, host)
    return cluster_facts


@pytest.mark.parametrize(("in_failover", "removed"), [("ab", ""), ("b", "a"), ("", "ab")])
def test_keepalived_stays_until_its_nfs_server_serves_without_it(in_failover, removed):
    nfs = Child(
        key=ObjectKey("CephNFS", "rook-ceph", "n"),
        spec=NfsSpec.model_validate({"server": {"active": 2}}),
    )
    objects = replace(make_objects(), children=(nfs,))
    (first_approval,) = plan_with_approval(objects, nfs_behind_keepalived("ab")).approvals
    cluster_facts = nfs_behind_keepalived(in_failover)

    for planned in (
        plan_addons(objects, cluster_facts),
        plan_with_approval(objects, cluster_facts, first_approval),
    ):
        assert "".join(change.host[-1] for change in planned.changes) == removed
        assert "".join(change.host[-1] for change in planned.postponed) == in_failover


@pytest.mark.parametrize(
    ("name", "value"),
    [
        ("virtual-address", "192.0.2.9:80"),
        ("virtual-port", "0"),
        ("orch-backend", "yes"),
        ("virtual-adress", VIRTUAL_IP),
    ],
)
def test_mistakes_in_annotations(name, value):
    assert len(list(addon_requests.mistakes({f"ceph-orchestrator/{name}": value}))) == 1


def test_a_muted_check_gives_no_alert():
    policies = {"OSD_DOWN": {"policy": "unmute"}, "MON_DISK_LOW": {"policy": "mute"}}
    cluster = replace(
        make_ceph_cluster(healthCheck={"muteHealthWarning": policies}),
        annotations={addon_requests.PROMETHEUS_HOSTS: "store-a"},
    )
    text = str(
        [
            step.hosts
            for step in plan_addons(Objects(cluster=cluster), facts.healthy_cluster()).steps
        ]
    )
    assert ("ceph_health_detail;MON_DISK_LOW" in text, "OSD_DOWN" in text) == (True, False)


def with_fields_on_all_hosts(cluster_facts, **values):
    """Return the facts with these values set on every host."""
    return facts.with_changes(
        cluster_facts, *(replace(host, **values) for host in cluster_facts.hosts.values())
    )


def test_needrestart_is_told_to_leave_packaged_daemons_alone():
    cluster_facts = with_fields_on_all_hosts(
        facts.healthy_cluster(), system=System(needrestart=True)
    )
    container = facts.daemon(DaemonType.MON, "b", unit=f"ceph-{facts.OUR_FSID}@mon.b.service")
    cluster_facts = facts.with_changes(
        cluster_facts,
        replace(cluster_facts.hosts["store-b"], daemons=(container,)),
        replace(cluster_facts.hosts["store-c"], daemons=()),
    )

    (step,) = plan_addons(make_objects(""), cluster_facts).steps

    assert (list(step.hosts), list(step.roles)) == (["store-a"], ["addons"])
    (entry,) = step.hosts["store-a"]["addons_wanted"]
    text = entry["files"]["/etc/needrestart/conf.d/ceph-orchestrator.conf"]
    assert r"$nrconf{override_rc}->{qr(^ceph.*\@)} = 0;" in text.splitlines()


SELINUX = System(selinux=True, limits_haproxy=True)


def addons_on_store_a(objects, cluster_facts):
    """Return the add-ons that the first step gives store-a, by the name of their program."""
    wanted = plan_addons(objects, cluster_facts).first.hosts["store-a"]["addons_wanted"]
    return {addon["name"].partition(".")[0]: addon for addon in wanted}


@pytest.mark.parametrize(("system", "is_there"), [(System(), True), (SELINUX, False)])
def test_selinux_may_move_haproxy_and_keepalived_into_their_domains(system, is_there):
    addons = addons_on_store_a(
        make_objects(),
        with_fields_on_all_hosts(with_gateways(facts.healthy_cluster(), "ab"), system=system),
    )
    units = [addons[name]["unit"] for name in ("haproxy", "keepalived")]
    assert ["NoNewPrivileges=true" in unit for unit in units] == [is_there] * 2


def test_an_address_that_is_set_up_does_not_restart_for_selinux():
    assert (
        plan_addons(
            make_objects(port=7480),
            with_fields_on_all_hosts(converged_facts(make_objects(port=7480)), system=SELINUX),
        ).steps
        == ()
    )


def test_a_port_that_selinux_refuses_is_named():
    cluster_facts = with_gateways(facts.healthy_cluster(), "a")
    planned = plan_addons(
        make_objects(port=7480), with_fields_on_all_hosts(cluster_facts, system=SELINUX)
    )
    assert planned.steps == ()
    assert planned.blocked[0].message.endswith(
        "SELinux keeps haproxy on store-a from port 7480; run `setsebool -P haproxy_connect_any "
        "on` there, or use only 80, 443, 8080 and 8443"
    )
    assert (
        plan_addons(
            make_objects(port=7480),
            with_fields_on_all_hosts(cluster_facts, system=System(selinux=True)),
        ).blocked
        == ()
    )


@pytest.mark.parametrize(
    ("system", "command", "first_line"),
    [
        (System(), "/usr/bin/bash /etc/ceph-orchestrator/keepalived.nfs.n/follow.sh", "# Written"),
        (SELINUX, "/usr/libexec/keepalived/ceph-orchestrator/keepalived.nfs.n", "#!/usr/bin/bash"),
    ],
)
def test_keepalived_calls_a_script_that_may_use_systemctl(system, command, first_line):
    nfs = Child(
        key=ObjectKey("CephNFS", "rook-ceph", "n"),
        spec=NfsSpec.model_validate({"server": {"active": 1}}),
        annotations={addon_requests.ADDRESS: VIRTUAL_IP},
    )
    cluster_facts = with_gateways(facts.healthy_cluster(), "a")
    host = replace(
        cluster_facts.hosts["store-a"],
        system=system,
        daemons=(facts.daemon(DaemonType.NFS, "n.a"),),
    )

    files = addons_on_store_a(
        replace(make_objects(), children=(nfs,)), facts.with_changes(cluster_facts, host)
    )["keepalived"]["files"]

    assert files[command.split()[-1]].startswith(first_line)
    conf = files["/etc/ceph-orchestrator/keepalived.nfs.n/keepalived.conf"]
    assert f'  notify_master "{command} active"' in conf.splitlines()


MONITORED = make_objects("", **{addon_requests.PROMETHEUS_HOSTS: "store-a"})


def test_only_hosts_with_dnf_are_asked_for_the_packages_of_monitoring():
    def queries(cluster_facts, manager):
        cluster_facts = with_fields_on_all_hosts(
            cluster_facts, packages=Packages(manager=manager), ceph_version="20.2.4"
        )
        return plan_addons(MONITORED, cluster_facts).package_queries

    others = ("alertmanager", "ceph-prometheus-alerts", "node-exporter", "prometheus")
    assert queries(facts.healthy_cluster(), "dnf")["store-a"] == PackageRequest(
        names=(), others=others, release="20.2.4"
    )
    assert (
        queries(facts.healthy_cluster(), "apt") == queries(converged_facts(MONITORED), "dnf") == {}
    )


def test_both_repositories_that_prometheus_lacks_are_named():
    offers = Offers(missing=("ceph-prometheus-alerts", "prometheus"))
    planned = plan_addons(
        MONITORED,
        with_fields_on_all_hosts(
            facts.healthy_cluster(), packages=Packages(manager="dnf", offers=offers)
        ),
    )

    installed = {change.subject.name for change in planned.changes}
    assert installed == {"node-exporter", "alertmanager", "probe"}
    (reason,) = planned.blocked
    assert (reason.code, reason.host, planned.package_queries) == (
        "PackageUnavailable",
        "store-a",
        {},
    )
    assert reason.message == (
        "no repository has prometheus, ceph-prometheus-alerts for prometheus; enable EPEL on the "
        "host, and set ceph_package_repository in the inventory (such as: upstream)"
    )


def with_listening(cluster_facts, letter, port):
    """Return the facts in which a host's RGW listens on this port."""
    host = cluster_facts.hosts[f"store-{letter}"]
    ports = (*host.held_ports, HeldPort(port=port, daemon=f"rgw.s3.{letter}"))
    return facts.with_changes(cluster_facts, replace(host, held_ports=ports))


def backends_of(plan):
    """Return the addresses to which the haproxy of store-a will send requests."""
    addons = plan.first.hosts["store-a"]["addons_wanted"]
    (conf,) = next(addon for addon in addons if "haproxy" in addon["name"])["files"].values()
    return set(re.findall(r" server \S+ (\S+)", conf))


def test_haproxy_keeps_the_ports_of_gateways_whose_edit_waits():
    cluster_facts = converged_facts(make_objects())
    for letter in "ab":
        cluster_facts = with_listening(cluster_facts, letter, 8080)

    plan = plan_addons(make_objects(port=9100), cluster_facts)

    assert not plan.steps
    assert "RGW port 9100, was 8080" in {change.reason for change in plan.postponed}


@pytest.mark.parametrize(("taken", "follows"), [(9100, False), (9101, True)])
def test_haproxy_does_not_announce_a_port_that_the_gateways_are_refused(taken, follows):
    state = with_listening(with_listening(converged_facts(make_objects()), "a", 8080), "b", 8080)
    host = state.hosts["store-b"]
    host = replace(host, held_ports=(*host.held_ports, HeldPort(port=taken, program="nginx")))

    plan = plan_addons(make_objects(port=9100), facts.with_changes(state, host))

    assert not plan.steps
    assert bool(plan.postponed) is follows


@pytest.mark.parametrize("is_other_reachable", [True, False])
def test_haproxy_follows_only_the_gateway_that_has_the_new_port(is_other_reachable):
    cluster_facts = with_listening(converged_facts(make_objects()), "a", 9100)
    cluster_facts = with_listening(cluster_facts, "b", 8080)
    if not is_other_reachable:
        cluster_facts = facts.with_changes(cluster_facts, Host(name="store-b", reachable=False))

    plan = plan_addons(make_objects(port=9100), cluster_facts)

    assert backends_of(plan) == {"192.0.2.1:9100", "192.0.2.2:8080"}
    assert plan.steps[0].phase < Phase.RESOURCES_BEFORE_RESTARTS  # or no RGW would be left


@pytest.mark.parametrize("has_https", [False, True])
def test_haproxy_opens_https_only_once_a_gateway_has_it(has_https):
    cluster_facts = with_listening(converged_facts(make_objects()), "a", 8080)
    cluster_facts = with_listening(cluster_facts, "b", 8080)
    host = cluster_facts.hosts["store-a"]
    started = {"securePort": "8444"} if has_https else {}
    gateway = facts.daemon(DaemonType.RGW, "s3.a", described=started)
    host = replace(host, daemons=(*host.daemons[:-1], gateway), certificates={"tls": Certificate()})
    objects = make_objects()
    https = {"gateway": {"port": 8080, "securePort": 8444, "sslCertificateRef": "tls"}}
    store = replace(objects.children[0], spec=ObjectStoreSpec.model_validate(https))

    plan = plan_addons(replace(objects, children=(store,)), facts.with_changes(cluster_facts, host))

    def opens_https(changes):
        return any("HTTPS port 443, was 0" in change.reason for change in changes)

    assert opens_https(plan.changes) is has_https
    assert has_https or opens_https(plan.postponed)


@pytest.mark.parametrize("still_has_https", [True, False])
def test_haproxy_keeps_https_while_an_edit_of_the_frontends_has_not_reached_a_gateway(
    still_has_https,
):
    cluster_facts = with_listening(converged_facts(make_objects()), "a", 8080)
    host = cluster_facts.hosts["store-a"]
    started = {"securePort": "8444"} if still_has_https else {}
    proxies = tuple(
        replace(addon, record="old", described={**addon.hashed_settings, "secure_port": "443"})
        for addon in host.addons
    )
    host = replace(
        host,
        daemons=(*host.daemons[:-1], facts.daemon(DaemonType.RGW, "s3.a", described=started)),
        addons=proxies,
        certificates={"tls": Certificate()},
    )
    gateway = {"port": 8080, "securePort": 8444, "sslCertificateRef": "tls"}
    gateway["rgwCommandFlags"] = {"rgw_frontends": "beast port=8080"}
    objects = make_objects()
    store = replace(objects.children[0], spec=ObjectStoreSpec.model_validate({"gateway": gateway}))

    plan = plan_addons(replace(objects, children=(store,)), facts.with_changes(cluster_facts, host))

    of_proxy = [
        change.reason
        for change in plan.changes
        if (change.host, change.subject.name) == ("store-a", "haproxy.rgw.s3")
    ]
    assert ["HTTPS port 0, was 443" in reason for reason in of_proxy] == [not still_has_https]


def nfs_in_port_edit(ports, holder):
    """Return a manifest with the port 2050, and facts with a server at each of these ports."""
    nfs = Child(
        key=ObjectKey("CephNFS", "rook-ceph", "n"),
        spec=NfsSpec.model_validate({"server": {"active": 2, "port": 2050}}),
        annotations={addon_requests.ADDRESS: VIRTUAL_IP},
    )
    state = with_gateways(facts.healthy_cluster(), "ab")
    keepalived = FoundAddon(name="keepalived.nfs.n", described={"address": VIRTUAL_IP})
    for letter, port in zip("ab", ports, strict=True):
        settings = {"mode": "failover", "port": str(port)}
        server = facts.daemon(DaemonType.NFS, f"n.{letter}", described=settings)
        host = replace(
            state.hosts[f"store-{letter}"],
            daemons=(server,),
            addons=(keepalived,),
            held_ports=(HeldPort(port=port, daemon=server.name),),
        )
        state = facts.with_changes(state, with_address(host) if letter == holder else host)
    return replace(make_objects(), children=(nfs,)), state


def with_address(host):
    cidr = f"{VIRTUAL_IP}/24"
    return replace(host, addresses=(*host.addresses, cidr), moving_addresses=(cidr,))


@pytest.mark.parametrize(
    ("ports", "holder", "probed"),
    [((2049, 2049), "a", 2049), ((2050, 2049), "b", 2049), ((2049, 2050), "b", 2050)],
)
def test_nfs_is_probed_at_the_port_of_the_active_server(ports, holder, probed):
    objects, state = nfs_in_port_edit(ports, holder)
    (group,) = virtual_addresses.groups(objects, state)
    targets = probe_targets.find(objects, state, ())
    urls = {*(addon.probe for addon in group.addons), *(target.url for target in targets)}
    assert urls == {f"nfs://{VIRTUAL_IP}:{probed}"}
    assert bool(group.later_addons) is (probed != 2050)


@pytest.mark.parametrize(
    ("wanted", "absence", "is_refused"),
    [
        ("192.0.2.101", "dead", True),
        ("192.0.2.101", "maintenance", True),
        ("192.0.2.101", "", False),
        (VIRTUAL_IP, "dead", False),
        (VIRTUAL_IP, "maintenance", False),
    ],
)
def test_nfs_gets_no_new_address_while_one_of_its_hosts_is_away(wanted, absence, is_refused):
    objects, state = nfs_in_port_edit((2050, 2050), "a")
    nfs = replace(objects.children[0], annotations={addon_requests.ADDRESS: wanted})
    (keepalived,) = state.hosts["store-a"].addons
    keepalived = replace(keepalived, peers={"store-a": "192.0.2.1", "store-b": "192.0.2.2"})
    state = facts.with_changes(state, replace(state.hosts["store-a"], addons=(keepalived,)))
    if absence == "dead":
        state = facts.with_changes(state, Host(name="store-b", reachable=False))
    elif absence:
        state = decommissioning.with_requests(state, [MAINTENANCE_OF_B])

    (group,) = virtual_addresses.groups(replace(objects, children=(nfs,)), state)

    assert [why.code for why in group.validation_errors] == ["VirtualAddressRefused"] * is_refused


def test_a_host_that_has_missed_a_new_address_needs_no_approval():
    objects = make_objects("192.0.2.101")
    missed = converged_facts(make_objects()).hosts["store-b"]

    planned = plan_with_approval(objects, facts.with_changes(converged_facts(objects), missed))

    assert planned.approvals == ()
    assert "keepalived.rgw.s3" in [change.subject.name for change in planned.changes]


@pytest.mark.parametrize(("edit", "follows"), [("gateway_port", True), ("port", False)])
def test_a_proxy_in_maintenance_follows_the_rgws_or_says_that_it_waits(edit, follows):
    state = converged_facts(make_objects())
    host = state.hosts["store-b"]
    addons = (
        replace(addon, record="older", described={**addon.described, edit: 1234})
        if addon.name.startswith("haproxy.")
        else addon
        for addon in host.addons
    )
    state = facts.with_changes(state, replace(host, addons=tuple(addons)))
    state = decommissioning.with_requests(state, [MAINTENANCE_OF_B])

    planned = plan_addons(make_objects(), state)

    assert [change.host for change in planned.changes] == ["store-b"] * follows
    assert any("haproxy.rgw.s3 on store-b" in why.message for why in planned.blocked) is not follows


WITH_PROMETHEUS = make_objects("", **{addon_requests.PROMETHEUS_HOSTS: "store-a, store-b"})


@pytest.mark.parametrize(
    ("before", "after", "name"),
    [
        (make_objects(), make_objects(""), "keepalived.rgw.s3"),
        (make_objects(), make_objects(""), "haproxy.rgw.s3"),
        (make_objects(), objects_with_ip_on("store-a"), "keepalived.rgw.s3"),
        (WITH_PROMETHEUS, make_objects(""), "prometheus"),
        (WITH_PROMETHEUS, make_objects(""), "alertmanager"),
        (WITH_PROMETHEUS, make_objects(""), "probe"),
    ],
)
def test_a_removal_on_a_host_in_maintenance_says_that_it_waits(before, after, name):
    state = facts.with_changes(converged_facts(after), converged_facts(before).hosts["store-b"])

    held = plan_addons(after, decommissioning.with_requests(state, [MAINTENANCE_OF_B]))
    back = plan_addons(after, state)

    assert not [change for change in held.changes if change.action is Action.REMOVE]
    (why,) = (why for why in held.blocked if f"{name} on store-b (its removal)" in why.message)
    assert (why.code, why.transient, why.awaits_maintenance) == ("RestartWaits", True, True)
    assert name in [
        change.subject.name for change in back.changes if change.action is Action.REMOVE
    ]
    assert "RestartWaits" not in {why.code for why in back.blocked}


@pytest.mark.parametrize(
    ("before", "after"),
    [
        (make_objects(), make_objects()),
        (WITH_PROMETHEUS, WITH_PROMETHEUS),
        (make_objects(), make_objects(port=80)),
        (make_objects(), replace(make_objects(), children=())),
    ],
    ids=["same address", "same Prometheus", "a refused edit", "an unlisted store"],
)
def test_no_removal_waits_for_an_add_on_that_stays(before, after):
    state = decommissioning.with_requests(converged_facts(before), [MAINTENANCE_OF_B])
    assert "RestartWaits" not in {why.code for why in plan_addons(after, state).blocked}
