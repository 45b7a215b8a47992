"""With LRC and SHEC, `what-if` names the PGs that Ceph stops, or says that it cannot tell.

`wide_cluster.temporary_cluster` yields a cluster with many CRUSH hosts on one lab host. Its
`stopped` stops OSDs and yields the PGs that become inactive. In a loss that `what-if` reports,
`inactive_pgs` counts these PGs for each pool, and `unknown` says what it cannot tell.
"""

import json
from collections import Counter

import pytest

from tests.e2e import wide_cluster

pytestmark = pytest.mark.long

PROFILES = {"lrc": "plugin=lrc k=4 m=2 l=3", "shec": "plugin=shec k=4 m=3 c=2"}


@pytest.fixture(scope="module")
def cluster():
    """Yield a cluster of nine OSDs, with a pool that has data for each of PROFILES."""
    with wide_cluster.temporary_cluster("codes", hosts=9, osds_per_host=1) as cluster:
        for name, profile in PROFILES.items():
            cluster.run(
                f"ceph osd erasure-code-profile set {name} {profile}",
                f"ceph osd pool create {name} 32 32 erasure {name}",
            )
        cluster.wait_until_clean()
        cluster.write()
        yield cluster


@pytest.mark.parametrize("osds", [[0], [1, 2], [3, 5, 7]], ids=str)
def test_the_pgs_that_stop_are_those_that_were_named(cluster, osds):
    cluster.wait_until_clean()
    lost = ",".join(f"osd.{osd}" for osd in osds)
    done = cluster.site.cli_through_host(wide_cluster.HOST, "what-if", "--lose", lost, "-o", "json")
    (forecast,) = json.loads(done.out)["losses"]
    names = {
        str(pool["pool"]): pool["pool_name"] for pool in cluster.site.ceph("osd dump")["pools"]
    }
    with cluster.stopped(osds) as inactive:
        stopped = Counter(names[pg.partition(".")[0]] for pg in inactive)
    assert stopped["lrc"] == forecast["inactive_pgs"].get("lrc", 0)
    is_unsure = any("shec" in text for text in forecast["unknown"])
    assert is_unsure or stopped["shec"] == forecast["inactive_pgs"].get("shec", 0)
    # SHEC with c=2 survives the loss of any two OSDs, but not that of any three.
    assert is_unsure == (len(osds) == 3)
