"""The clusters `east` and `west`. Each is built when the first test asks for it.

Each has one host of a temporary lab.
"""

from collections.abc import Iterator

import pytest

from tests import sharing
from tests.e2e import small_clusters
from tests.e2e.site import Site, temporary_lab
from tests.e2e.small_clusters import SmallCluster


@pytest.fixture(scope="package")
def small_lab() -> Iterator[Site]:
    with temporary_lab("small", "--hosts", str(len(small_clusters.HOSTS)), "--disks", "1") as site:
        yield site


@pytest.fixture(scope="package")
def east(small_lab: Site) -> Iterator[SmallCluster]:
    cluster = small_clusters.get_or_create(small_lab, "east")
    with sharing.checked_after_each_file("the cluster east", cluster.assert_healthy_and_converged):
        yield cluster


@pytest.fixture(scope="package")
def west(small_lab: Site) -> Iterator[SmallCluster]:
    cluster = small_clusters.get_or_create(small_lab, "west")
    with sharing.checked_after_each_file("the cluster west", cluster.assert_healthy_and_converged):
        yield cluster
