"""On made-up maps, no batch makes a placement group inactive, and no OSD waits without need.

`FakeMaps` is a fake Ceph client. Its OSDs are numbered host by host; even hosts are in one site,
odd hosts in the other. A batch is a set of OSDs that stop together.
"""

from dataclasses import dataclass

from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster.osds import stoppable
from hypothesis import given, settings
from hypothesis import strategies as st

from tests.fakes.pg_maps import NO_OSD, FakeMaps

POOLS = [("copies", 2, 1), ("copies", 3, 2), ("shards", 6, 5), ("shards", 7, 5), ("sites", 4, 2)]
"""Kinds of pools, with size and min_size."""


@dataclass(frozen=True)
class Truth:
    """A placement group as it really is.

    `members` are its running OSDs. `whole` has the site of each OSD with all objects. `sites` is
    the number of sites that it needs to be active.
    """

    members: set[int]
    whole: dict[int, int]
    min_size: int
    sites: int

    def suffers_from(self, stopped):
        """Return whether it has one of the `stopped` OSDs, and is inactive without them."""
        sites = [site for osd, site in self.whole.items() if osd not in stopped]
        serves = len(sites) >= self.min_size and len(set(sites)) >= self.sites
        return bool(self.members & set(stopped)) and not serves


def random_acting_set(random, maps, kind, size):
    """Return random OSDs for one placement group of this kind of pool."""
    if random.random() < 0.03:  # while data moves, copies can be anywhere
        return random.sample(range(len(maps.osds)), size)
    if kind == "sites":
        hosts = random.sample(maps.hosts[::2], 2) + random.sample(maps.hosts[1::2], 2)
    else:
        hosts = random.sample(maps.hosts, size)
    return [random.choice(host) for host in hosts]


def add_pg(maps, kind, osds, down, whole):
    """Add a placement group as Ceph reports it. `whole` are its OSDs with all objects."""
    state = "active+clean" if len(whole) == len(osds) else "active+degraded"
    state += "+undersized" if down & set(osds) else ""
    if kind == "shards":
        shards = [f"{osd}({osds.index(osd)})" for osd in whole]
        maps.add_pg([NO_OSD if osd in down else osd for osd in osds], state, shards)
    else:
        maps.add_pg([osd for osd in osds if osd not in down], state, [*map(str, whole)])


@st.composite
def random_clusters(draw):
    """Generate a fake Ceph, and the `Truth` of each of its placement groups."""
    random, per_host = draw(st.randoms(use_true_random=True)), draw(st.integers(1, 4))
    maps, truths = FakeMaps(draw(st.integers(7, 24)), per_host), []
    some_osds = st.sets(st.integers(0, len(maps.osds) - 1), max_size=2)
    # The reports of the PGs don't show yet that `just_down` are down. `behind` lack objects.
    down, just_down, behind = draw(some_osds), draw(some_osds), draw(some_osds)
    for osd in down | just_down:
        maps.osds[osd]["up"] = 0
    for kind, size, min_size in draw(st.lists(st.sampled_from(POOLS), min_size=1, max_size=3)):
        maps.add_pool(min_size, stretched=kind == "sites")
        for _ in range(draw(st.integers(1, 40))):
            osds = random_acting_set(random, maps, kind, size)
            whole = [osd for osd in osds if osd not in down | behind]
            add_pg(maps, kind, osds, down, whole)
            sites = {osd: osd // per_host % 2 for osd in whole if osd not in just_down}
            members = set(osds) - down - just_down
            truths.append(Truth(members, sites, min_size, 2 if kind == "sites" else 1))
    return maps, truths


@settings(max_examples=200)
@given(random_clusters(), st.integers(1, 5), st.data())
def test_each_batch_is_safe_and_only_needed_osds_are_left(cluster, most, data):
    maps, truths = cluster
    waiting = data.draw(st.permutations(range(len(maps.osds))))
    # The last result has the batch, if there is one. 600 is the timeout in seconds.
    while waiting and (batch := stoppable.check_until_ok(maps, waiting, most, 600)[-1]["osds"]):
        assert not any(pg.suffers_from(batch) for pg in truths)
        assert len(batch) <= most
        assert any(set(batch) <= set(host) & set(waiting) for host in maps.hosts)
        assert maps.sent[-1] == ("osd ok-to-stop", {"target": "mgr", "ids": [*map(str, batch)]})
        waiting = [osd for osd in waiting if osd not in batch]
    assert all(any(pg.suffers_from([osd]) for pg in truths) for osd in waiting)


@settings(max_examples=200)
@given(random_clusters(), st.data())
def test_any_osds_may_stop_exactly_if_no_placement_group_suffers(cluster, data):
    maps, truths = cluster
    osds = sorted(data.draw(st.sets(st.integers(0, len(maps.osds) - 1), min_size=1, max_size=4)))
    assert stoppable.check_osds(maps, osds).ok is not any(pg.suffers_from(osds) for pg in truths)
