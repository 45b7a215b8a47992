"""Tests the loss of a node: what is reported, what still works, and how the node returns.

The tests run in order on one cluster. The node is back at the end.

`ceph_site` is the example's healthy cluster.
"""

import json

import pytest

from lab.kubernetes import cluster
from lab.kubernetes.cluster import Cluster
from tests.kubernetes.outage import (
    STATUS_INTERVAL_SECONDS,
    mons_in_quorum,
    node_by_mon,
    switch_off_a_node,
)
from tests.kubernetes.site import Site, wait_until
from tests.kubernetes.workstation import run_on_workstation

pytestmark = [pytest.mark.kubernetes, pytest.mark.long]

MISSED_SECONDS = STATUS_INTERVAL_SECONDS + 40.0
OPTION, VALUE = "mon_max_pg_per_osd", "321"


@pytest.fixture(scope="module")
def mon_nodes_before(ceph_site: Site) -> dict[str, str]:
    """Return the node of each mon while the cluster is still healthy."""
    ceph_site.wait_until_healthy()
    return node_by_mon(ceph_site)


@pytest.fixture(scope="module")
def lost_node(ceph_site: Site, mon_nodes_before: dict[str, str], lab: Cluster) -> str:
    """Switch off a node and return its name."""
    return switch_off_a_node(ceph_site)


def health_check_names(site: Site) -> set[str]:
    """Return the names of the Ceph health checks in the CephCluster's status."""
    return set(site.status()["ceph"].get("details") or {})


def status_message(site: Site) -> str:
    return str(site.status().get("message", ""))


def test_the_status_reports_the_outage_in_time(
    ceph_site: Site, lost_node: str, mon_nodes_before: dict[str, str]
):
    wait_until(
        lambda: {"MON_DOWN", "OSD_DOWN"} <= health_check_names(ceph_site),
        MISSED_SECONDS,
        "the status tells of the mon and of the OSDs",
    )
    assert ceph_site.status()["ceph"]["health"] == "HEALTH_WARN"
    wait_until(
        lambda: f"{lost_node}: " in status_message(ceph_site),
        STATUS_INTERVAL_SECONDS,
        "the status names the node",
    )
    assert mons_in_quorum(ceph_site) == {
        mon for mon, node in mon_nodes_before.items() if node != lost_node
    }
    assert node_by_mon(ceph_site) == mon_nodes_before


def test_no_daemon_of_the_lost_node_is_called_running(ceph_site: Site, lost_node: str):
    output = run_on_workstation(ceph_site, "daemons --type mon -o json", (0,), kubectl=True)
    rows = json.JSONDecoder().raw_decode(output[output.index("{") :])[0]["daemons"]
    assert sorted((row["host"] == lost_node, row["state"]) for row in rows) == [
        (False, "running"),
        (False, "running"),
        (True, "unknown"),
    ]


def test_other_work_goes_on(ceph_site: Site, lost_node: str):
    set_option(ceph_site, VALUE)
    wait_until(
        lambda: str(ceph_site.ceph("config", "get", "mon", OPTION)) == VALUE,
        2 * STATUS_INTERVAL_SECONDS,
        "an option is set while a node is lost",
    )


def set_option(site: Site, value: str | None) -> None:
    """Set the Ceph option in the CephCluster to a string, or remove it if `value` is None."""
    site.patch({"cephConfig": {"global": {OPTION: value}}})


def test_the_cluster_is_healthy_when_the_node_is_back(
    ceph_site: Site, lost_node: str, mon_nodes_before: dict[str, str]
):
    assert ceph_site.cluster is not None
    set_option(ceph_site, None)
    cluster.start(ceph_site.cluster, lost_node)
    ceph_site.wait_until_healthy()
    assert node_by_mon(ceph_site) == mon_nodes_before
    assert mons_in_quorum(ceph_site) == set(mon_nodes_before)
    stat = ceph_site.ceph("osd", "stat")
    assert stat["num_up_osds"] == stat["num_in_osds"] == stat["num_osds"]
