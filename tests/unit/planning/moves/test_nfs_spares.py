"""NFS servers replace each other only behind a virtual IP, and all commands say the same."""

from dataclasses import replace
from unittest import mock

import pytest

from orchestrator.cli.maintenance import restart
from orchestrator.kinds.nfs import access
from orchestrator.model.daemons import roster
from orchestrator.model.disks.forecast import Damage
from orchestrator.model.facts import DaemonType, FoundAddon
from orchestrator.model.stored_requests.retirements import HostGoal, HostRequest
from orchestrator.planning.decommissioning import reboots
from orchestrator.planning.moves import survived
from orchestrator.planning.moves.what_if import LossEvaluator
from orchestrator.workstation.procedures import restart as restarting
from tests.fakes import facts
from tests.fakes.retirement import three_host_facts, with_ceph_state

VIRTUAL_IP = "192.0.2.100"
WITH_AND_WITHOUT = pytest.mark.parametrize("has_virtual_ip", [True, False])


def two_servers(has_virtual_ip):
    """Return facts with NFS servers on store-a and store-b. A virtual IP is on store-a."""
    state = three_host_facts()
    keepalived = FoundAddon(
        name="keepalived.nfs.n", active="active", described={"address": VIRTUAL_IP}
    )
    settings = {"mode": "failover"} if has_virtual_ip else {}
    for letter in "ab":
        host = state.hosts[f"store-{letter}"]
        server = facts.daemon(
            DaemonType.NFS, f"n.{letter}", running_seconds=60.0, described=settings
        )
        held = (f"{VIRTUAL_IP}/24",) if has_virtual_ip and letter == "a" else ()
        host = replace(
            host,
            daemons=(*host.daemons, server),
            addons=(keepalived,) if has_virtual_ip else (),
            addresses=(*host.addresses, *held),
            moving_addresses=held,
        )
        state = facts.with_changes(state, host)
    return state


@WITH_AND_WITHOUT
def test_what_if_names_the_server_whose_clients_stop(has_virtual_ip):
    state = two_servers(has_virtual_ip)
    evaluator = LossEvaluator(state, state.cluster)
    result = evaluator.loss_result([evaluator.find("store-a")], Damage())
    assert result.gateways == (() if has_virtual_ip else ("nfs.n.a",))


@WITH_AND_WITHOUT
def test_a_reboot_warns_of_it(has_virtual_ip):
    lines = reboots.plan_lines(two_servers(has_virtual_ip), [("store-a",)])
    assert any("warning: nfs.n.a" in line for line in lines) is not has_virtual_ip


@WITH_AND_WITHOUT
def test_a_restart_warns_of_it(has_virtual_ip, monkeypatch, capsys):
    monkeypatch.setattr(restarting, "checked_restart_order", lambda *_: ["nfs.n.a"])
    restart._choose(None, two_servers(has_virtual_ip), ["nfs.n.a"], ())
    assert ("nfs.n.a have no service" in capsys.readouterr().err) is not has_virtual_ip


@pytest.mark.parametrize(
    ("has_virtual_ip", "details"),
    [(True, [f"active at {VIRTUAL_IP}", "standby"]), (False, ["", ""])],
)
def test_the_list_of_daemons_marks_the_standby(has_virtual_ip, details):
    rows = roster.rows(two_servers(has_virtual_ip))
    assert [row.detail for row in rows if row.type is DaemonType.NFS] == details


@pytest.mark.parametrize(
    ("hosts_in_maintenance", "server"),
    [((), "store-a"), (("store-a",), "store-b"), (("store-a", "store-b"), "store-a")],
)
def test_credentials_name_a_server_in_maintenance_last(hosts_in_maintenance, server):
    requests = [HostRequest(host=host, goal=HostGoal.MAINTENANCE) for host in hosts_in_maintenance]
    intents = {request.key: request.document for request in requests}
    state = with_ceph_state(two_servers(has_virtual_ip=False), intents=intents)
    child = mock.Mock(annotations={}, **{"key.name": "n", "spec.server.port": 2049})

    assert access.describe(child, None, state).values["server"] == server


def test_a_server_that_is_down_is_not_blamed_on_a_further_loss():
    state = two_servers(has_virtual_ip=False)
    host = state.hosts["store-b"]
    daemons = tuple(
        replace(daemon, active="failed") if daemon.type is DaemonType.NFS else daemon
        for daemon in host.daemons
    )
    state = facts.with_changes(state, replace(host, daemons=daemons))

    assert survived.summary(state, state.cluster)["warning"] == (
        "not known to serve now: nfs.n.b; the loss of one host can stop nfs.n.a"
    )
