"""Tests the loss of a node: what is reported, what still works, and how the node returns.

The tests run in order on one cluster. The node is back at the end.

`built` is the example's healthy cluster, as a `Site` (see conftest.py and site.py). `mons` returns
the node of each mon.
"""

import json

import pytest

from lab.kubernetes import cluster
from lab.kubernetes.cluster import Cluster
from tests.kubernetes.outage import CHECK_SECONDS, in_quorum, lose_a_node, mons
from tests.kubernetes.site import Site, until
from tests.kubernetes.workstation import orchestrator

pytestmark = [pytest.mark.kubernetes, pytest.mark.long]

MISSED_SECONDS = CHECK_SECONDS + 40.0
OPTION, VALUE = "mon_max_pg_per_osd", "321"


@pytest.fixture(scope="module")
def placed(built: Site) -> dict[str, str]:
    """Return the node of each mon while the cluster is still healthy."""
    built.healthy()
    return mons(built)


@pytest.fixture(scope="module")
def lost(built: Site, placed: dict[str, str], lab: Cluster) -> str:
    """Switch off a node and return its name."""
    return lose_a_node(built)


def details(site: Site) -> set[str]:
    """Return the names of the Ceph health checks in the CephCluster's status."""
    return set(site.status()["ceph"].get("details") or {})


def message(site: Site) -> str:
    return str(site.status().get("message", ""))


def test_the_status_reports_the_outage_in_time(built: Site, lost: str, placed: dict[str, str]):
    until(
        lambda: {"MON_DOWN", "OSD_DOWN"} <= details(built),
        MISSED_SECONDS,
        "the status tells of the mon and of the OSDs",
    )
    assert built.status()["ceph"]["health"] == "HEALTH_WARN"
    until(lambda: f"{lost}: " in message(built), CHECK_SECONDS, "the status names the node")
    assert in_quorum(built) == {mon for mon, node in placed.items() if node != lost}
    assert mons(built) == placed


def test_no_daemon_of_the_lost_node_is_called_running(built: Site, lost: str):
    output = orchestrator(built, "daemons --type mon -o json", (0,), kubectl=True)
    rows = json.JSONDecoder().raw_decode(output[output.index("{") :])[0]["daemons"]
    assert sorted((row["host"] == lost, row["state"]) for row in rows) == [
        (False, "running"),
        (False, "running"),
        (True, "unknown"),
    ]


def test_other_work_goes_on(built: Site, lost: str):
    set_option(built, VALUE)
    until(
        lambda: str(built.ceph("config", "get", "mon", OPTION)) == VALUE,
        2 * CHECK_SECONDS,
        "an option is set while a node is lost",
    )


def set_option(site: Site, value: str | None) -> None:
    """Set the Ceph option in the CephCluster to a string, or remove it if `value` is None."""
    site.patch({"cephConfig": {"global": {OPTION: value}}})


def test_the_cluster_is_healthy_when_the_node_is_back(
    built: Site, lost: str, placed: dict[str, str]
):
    assert built.cluster is not None
    set_option(built, None)
    cluster.start(built.cluster, lost)
    built.healthy()
    assert mons(built) == placed
    assert in_quorum(built) == set(placed)
    stat = built.ceph("osd", "stat")
    assert stat["num_up_osds"] == stat["num_in_osds"] == stat["num_osds"]
