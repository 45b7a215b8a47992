"""The mon of a lost node is replaced. Then the mon count is lowered and raised.

The tests run in order on one cluster. The node is back before the last two tests.

`ceph_site` is the example's healthy cluster. `watching_quorum` polls the mons, and collects pairs
of the monmap's size and the quorum's size.
"""

from typing import Any

import pytest

from lab.kubernetes import cluster
from lab.kubernetes.cluster import Cluster
from tests.kubernetes.outage import mons_in_quorum, node_by_mon, switch_off_a_node
from tests.kubernetes.quorum import watching_quorum
from tests.kubernetes.site import Site, wait_until

pytestmark = [pytest.mark.kubernetes, pytest.mark.long]

MONS = 3
TIMEOUT = {"daemonHealth": {"mon": {"timeout": "45s"}}}


@pytest.fixture(scope="module")
def lost_node(ceph_site: Site, lab: Cluster) -> str:
    """Allow several mons on a node, switch off a node, and return its name."""
    ceph_site.wait_until_healthy()
    # Make room for the mon of a lost node. This change restarts all mons, one at a time.
    ceph_site.patch({"mon": {"allowMultiplePerNode": True}})
    ceph_site.wait_until_healthy()
    ceph_site.restart_toolbox()
    return switch_off_a_node(ceph_site)


@pytest.fixture(scope="module")
def mons_before_loss(ceph_site: Site, lost_node: str) -> dict[str, Any]:
    """Return the mon of the lost node, and the node of each mon at the time of the loss."""
    placed = node_by_mon(ceph_site)
    (mon,) = (name for name, node in placed.items() if node == lost_node)
    return {"mon": mon, "mons": placed}


def test_after_the_timeout_the_mon_fails_over_to_another_place(
    ceph_site: Site, lost_node: str, mons_before_loss: dict[str, Any]
):
    with watching_quorum(ceph_site) as mon_counts:
        ceph_site.patch({"healthCheck": TIMEOUT})
        wait_until(
            lambda: (
                mons_before_loss["mon"] not in node_by_mon(ceph_site)
                and len(mons_in_quorum(ceph_site)) == MONS
            ),
            240,
            "another mon stands in for the lost one",
        )
    placed = node_by_mon(ceph_site)
    (new,) = placed.keys() - mons_before_loss["mons"].keys()
    assert placed[new] != lost_node
    assert mons_in_quorum(ceph_site) == set(placed)
    assert {name for name in placed if name != new} == mons_before_loss["mons"].keys() - {
        mons_before_loss["mon"]
    }
    assert all(2 * present > members for members, present in mon_counts)
    assert max(members for members, _ in mon_counts) == MONS + 1


def test_the_cluster_is_healthy_when_the_node_is_back(
    ceph_site: Site, lost_node: str, mons_before_loss: dict[str, Any]
):
    assert ceph_site.cluster is not None
    placed = node_by_mon(ceph_site)
    cluster.start(ceph_site.cluster, lost_node)
    ceph_site.wait_until_healthy()
    assert node_by_mon(ceph_site) == placed
    stat = ceph_site.ceph("osd", "stat")
    assert stat["num_up_osds"] == stat["num_in_osds"] == stat["num_osds"]


def test_three_mons_become_two_and_never_one(
    ceph_site: Site, lost_node: str, mons_before_loss: dict[str, Any]
):
    with watching_quorum(ceph_site) as mon_counts:
        ceph_site.patch({"mon": {"count": 1}})
        wait_until(lambda: len(node_by_mon(ceph_site)) == MONS - 1, 120, "a mon is gone")
        ceph_site.wait_until_healthy()
    assert len(set(node_by_mon(ceph_site).values())) == len(node_by_mon(ceph_site)) == MONS - 1
    assert mons_in_quorum(ceph_site) == set(node_by_mon(ceph_site))
    assert min(members for members, _ in mon_counts) == MONS - 1
    assert all(2 * present > members for members, present in mon_counts)


def test_two_mons_become_three_again_each_on_a_node_of_its_own(
    ceph_site: Site, lost_node: str, mons_before_loss: dict[str, Any]
):
    ceph_site.patch({"mon": {"count": MONS}, "healthCheck": {"daemonHealth": None}})
    ceph_site.wait_until_healthy()
    with watching_quorum(
        ceph_site
    ) as mon_counts:  # all three start again, and not while one of them is away
        ceph_site.patch({"mon": {"allowMultiplePerNode": None}})
        ceph_site.wait_until_healthy()
    assert min(present for _, present in mon_counts) >= MONS - 1
    assert len(set(node_by_mon(ceph_site).values())) == len(node_by_mon(ceph_site)) == MONS
    assert lost_node in node_by_mon(ceph_site).values()
    assert mons_in_quorum(ceph_site) == set(node_by_mon(ceph_site))
