"""On 20 hosts, each batch that the look chooses is stopped. The tests follow each other.

The "look" is the module `ceph_host_info`, which picks the OSDs that may restart together. A
`WideCluster` runs many OSDs on one lab host, under made-up CRUSH hosts `sim-N`. Its `run` runs
shell commands, and `module` an Ansible module. `stopped` stops OSDs during a block, and yields the
PGs that are then inactive.
"""

from collections.abc import Iterator
from itertools import combinations
from typing import Any

import pytest

from tests.e2e import wide_cluster
from tests.e2e.wide_cluster import WideCluster
from tests.waiting import eventually

pytestmark = pytest.mark.long

# The id of the OSD that some tests keep down.
DOWN_OSD = 0


@pytest.fixture(scope="module")
def twenty_host_cluster() -> Iterator[WideCluster]:
    with wide_cluster.temporary_cluster("wide", hosts=20, osds_per_host=2) as cluster:
        cluster.run(
            "ceph osd pool create copies 64",
            "ceph osd erasure-code-profile set wide k=4 m=2",
            "ceph osd pool create shards 32 32 erasure wide",
        )
        cluster.wait_until_clean()
        cluster.write()
        yield cluster


def ask_ok_to_stop(twenty_host_cluster: WideCluster, waiting: set[int]) -> Any:
    """Ask which of the waiting OSDs may stop, and return the answers.

    Each has `osd`, `ok`, and the `reason` of a refusal. If the last one is `ok`, its `osds` are the
    batch.
    """
    facts = twenty_host_cluster.module(
        "ceph_host_info", restarting_osds=sorted(waiting), restarting_at_once=20
    )
    return facts["cluster"]["ok_to_stop"]


def stop_each_batch(
    twenty_host_cluster: WideCluster, waiting: set[int], held: set[int]
) -> list[list[int]]:
    """Go on until only `held` wait. Like a run, do not wait for recovery between the batches."""
    batches, waiting = [], set(waiting)
    while waiting != held:
        answers = eventually(
            lambda: ask_ok_to_stop(twenty_host_cluster, waiting),
            until=lambda answers: answers[-1]["ok"],
        )
        batch = answers[-1]["osds"]
        with twenty_host_cluster.stopped(batch) as inactive:
            assert inactive == set(), batch
            twenty_host_cluster.write()
        assert len({twenty_host_cluster.host_of(osd) for osd in batch}) == 1
        waiting.difference_update(batch)
        batches.append(batch)
    return batches


def osds_sharing_pgs(twenty_host_cluster: WideCluster, osd: int) -> set[int]:
    """Return the OSDs that share a PG with this one."""
    return {
        other for pg in twenty_host_cluster.pgs() if osd in pg["acting"] for other in pg["acting"]
    } - {osd}


def test_no_batch_makes_a_pg_inactive_while_an_osd_is_down(
    twenty_host_cluster: WideCluster,
) -> None:
    must_stay_up = osds_sharing_pgs(twenty_host_cluster, DOWN_OSD)
    with twenty_host_cluster.stopped([DOWN_OSD]):
        batches = stop_each_batch(
            twenty_host_cluster, set(twenty_host_cluster.osds) - {DOWN_OSD}, must_stay_up
        )
        refusals = ask_ok_to_stop(twenty_host_cluster, must_stay_up)
        assert {answer["osd"] for answer in refusals if not answer["ok"]} == must_stay_up
        with twenty_host_cluster.stopped([refusals[0]["osd"]]) as inactive:
            assert any(pg in refusals[0]["reason"] for pg in inactive), "the refusal was right"
    batches += stop_each_batch(twenty_host_cluster, must_stay_up, set())
    assert max(map(len, batches)) == twenty_host_cluster.osds_per_host


def test_a_pg_counts_also_if_its_last_osd_stays(twenty_host_cluster: WideCluster) -> None:
    """`ok-to-stop` of Ceph 20.2.4 allows such a pair."""
    twenty_host_cluster.wait_until_clean()
    acting_sets = [pg["acting"] for pg in twenty_host_cluster.pgs()]
    pairs = (set(pair) for acting in acting_sets for pair in combinations(acting, 2))
    # Two OSDs that share a PG, but neither is the last in the acting set of a PG that they share.
    pair = next(p for p in pairs if not any(p <= {*osds} and osds[-1] in p for osds in acting_sets))
    answer = twenty_host_cluster.module("ceph_osd_ok_to_stop_info", osds=sorted(pair))
    with twenty_host_cluster.stopped(pair) as inactive:
        assert not answer["ok"]
        assert any(pg in answer["reason"] for pg in inactive)


@pytest.fixture(scope="module")
def stretch_cluster(twenty_host_cluster: WideCluster) -> WideCluster:
    """Return the same cluster in stretch mode, without its erasure-coded pool."""
    twenty_host_cluster.run("ceph osd pool rm shards shards --yes-i-really-really-mean-it")
    locations = {"a": "zone=site-0", "b": "zone=site-1", "c": "zone=arbiter"}
    result = twenty_host_cluster.module("ceph_stretch_mode", locations=locations, tiebreaker="c")
    assert twenty_host_cluster.site.ceph("mon", "dump")["stretch_mode"], result
    eventually(lambda: {len(pg["acting"]) for pg in twenty_host_cluster.pgs()} == {4}, 600, pause=2)
    twenty_host_cluster.wait_until_clean()
    return twenty_host_cluster


def test_no_batch_takes_both_copies_of_a_site(stretch_cluster: WideCluster) -> None:
    must_stay_up = {
        osd
        for osd in osds_sharing_pgs(stretch_cluster, DOWN_OSD)
        if stretch_cluster.host_of(osd) % 2 == 0
    }
    with stretch_cluster.stopped([DOWN_OSD]):
        stop_each_batch(stretch_cluster, set(stretch_cluster.osds) - {DOWN_OSD}, must_stay_up)
        assert {
            answer["osd"]
            for answer in ask_ok_to_stop(stretch_cluster, must_stay_up)
            if not answer["ok"]
        } == must_stay_up


def begin_maintenance(wide: WideCluster, host: int) -> str:
    """Request the maintenance of a host. Return the refusal, or "" if it is accepted."""
    name = f"sim-{host}"
    request = {"goal": "maintenance", "bucket": name, "osds": wide.osds_on(host), "force": False}
    order = {"key": f"host/{name}", "action": "store", "request": request}
    return str(wide.module("ceph_retirement", orders=[order]).get("msg", ""))


def test_a_second_host_may_go_into_maintenance_only_in_the_other_site(
    stretch_cluster: WideCluster,
) -> None:
    stretch_cluster.wait_until_clean()
    hosts = sorted(
        map(stretch_cluster.host_of, stretch_cluster.pgs()[0]["acting"]), key=lambda host: host % 2
    )
    first, same_site, other_site, _ = hosts
    assert begin_maintenance(stretch_cluster, first) == ""
    assert "without a replica in each site" in begin_maintenance(stretch_cluster, same_site)
    assert begin_maintenance(stretch_cluster, other_site) == ""
    with stretch_cluster.stopped(stretch_cluster.osds_on(first)):
        with stretch_cluster.stopped(stretch_cluster.osds_on(other_site)) as inactive:
            assert inactive == set()
        with stretch_cluster.stopped(stretch_cluster.osds_on(same_site)) as inactive:
            assert inactive, "the refusal was right"
