"""The clusters `east` and `west`. Each is built when the first test asks for it."""

from collections.abc import Iterator

import pytest

from tests.e2e import small_clusters
from tests.e2e.site import Site
from tests.e2e.small_clusters import SmallCluster


@pytest.fixture(scope="package")
def small_lab() -> Iterator[Site]:
    with small_clusters.small_lab() as site:
        yield site


@pytest.fixture(scope="package")
def east(small_lab: Site) -> SmallCluster:
    return small_clusters.built(small_lab, "east")


@pytest.fixture(scope="package")
def west(small_lab: Site) -> SmallCluster:
    return small_clusters.built(small_lab, "west")
