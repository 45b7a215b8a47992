"""Prometheus asks each mgr at the port on which that mgr serves its metrics."""

from dataclasses import replace

import pytest

from orchestrator.addons import monitoring
from orchestrator.model import addon_requests
from orchestrator.model.facts import DaemonType, FoundAddon, Setting
from orchestrator.planning.options import module_options
from tests.fakes import facts
from tests.fakes.clusters import make_ceph_cluster

PORT, PORT_OF_Z = "mgr/prometheus/server_port", "mgr/prometheus/z/server_port"


@pytest.mark.parametrize(
    ("spec", "in_ceph", "ports_of_a", "port_of_b"),
    [
        ({}, {}, [9283], 9283),
        ({"monitoring": {"port": 9999}}, {PORT: "9999"}, [9999], 9999),
        # An edit that waits has not moved the mgrs yet.
        ({"monitoring": {"port": 9999}}, {PORT: "9000"}, [9000], 9000),
        ({"monitoring": {"port": 9999}}, {}, [9283], 9283),
        ({}, {PORT_OF_Z: "9284"}, [9283, 9284], 9283),
        ({"cephConfig": {"mgr": {PORT: "9999"}}}, {}, [9283], 9283),
        ({"cephConfig": {"mgr": {PORT_OF_Z: "9300"}}}, {PORT_OF_Z: "9284"}, [9283, 9284], 9283),
        ({}, {PORT: "no port"}, [9283], 9283),
    ],
)
def test_each_mgr_is_asked_at_its_own_port(spec, in_ceph, ports_of_a, port_of_b):
    state = facts.healthy_cluster()
    host = state.hosts["store-a"]
    daemons = (*host.daemons, facts.daemon(DaemonType.MGR, "z"))
    state = facts.with_changes(state, replace(host, daemons=daemons))
    rows = tuple(Setting(section="mgr", name=name, value=value) for name, value in in_ceph.items())
    state = replace(state, cluster=replace(state.cluster, config=rows))

    assert monitoring.targets(make_ceph_cluster(**spec), state)[0]["targets"] == [
        *(f"store-a:{port}" for port in ports_of_a),
        f"store-b:{port_of_b}",
    ]


def test_no_mgr_is_asked_while_metrics_are_off():
    cluster = make_ceph_cluster(monitoring={"metricsDisabled": True})
    assert monitoring.targets(cluster, facts.healthy_cluster())[0]["targets"] == []


@pytest.mark.parametrize(
    ("names", "host"),
    [("store-b", "store-b"), ("misspelled", "store-a"), ("store-b, misspelled", "store-a")],
)
def test_the_dashboard_follows_only_an_accepted_edit_and_needs_no_restart(names, host):
    state = facts.healthy_cluster()
    programs = (monitoring.PROMETHEUS, monitoring.ALERTMANAGER)
    addons = tuple(FoundAddon(name=name, active="active") for name in programs)
    state = facts.with_changes(state, replace(state.hosts["store-a"], addons=addons))
    cluster = make_ceph_cluster(dashboard={"enabled": True})
    cluster = replace(cluster, annotations={addon_requests.PROMETHEUS_HOSTS: names})

    urls = {name: url for name, url in monitoring.mgr_options(cluster, state) if "_API_" in name}

    assert set(urls.values()) == {f"http://{host}:9093", f"http://{host}:9095"}
    assert not any(module_options.module_to_restart(name, ["a"]) for name in urls)
