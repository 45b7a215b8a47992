"""Prometheus asks each mgr at the port on which that mgr serves its metrics."""

from dataclasses import replace

import pytest

from orchestrator.addons import monitoring
from orchestrator.model.facts import DaemonType, Setting
from tests.fakes import facts
from tests.fakes.clusters import make_ceph_cluster

PORT, PORT_OF_Z = "mgr/prometheus/server_port", "mgr/prometheus/z/server_port"


@pytest.mark.parametrize(
    ("spec", "in_ceph", "ports_of_a", "port_of_b"),
    [
        ({}, {}, [9283], 9283),
        ({"monitoring": {"port": 9999}}, {PORT: "9000"}, [9999], 9999),
        ({}, {PORT_OF_Z: "9284"}, [9283, 9284], 9283),
        ({"cephConfig": {"mgr": {PORT: "9999"}}}, {}, [9999], 9999),
        ({"cephConfig": {"mgr": {PORT_OF_Z: "9300"}}}, {PORT_OF_Z: "9284"}, [9283, 9300], 9283),
        ({"cephConfig": {"mgr": {PORT: "no port"}}}, {}, [9283], 9283),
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
