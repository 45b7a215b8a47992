"""What a loss does to mons and filesystems, and what the status promises."""

from dataclasses import replace

import pytest

from orchestrator.console import verdicts
from orchestrator.model.daemons import survival
from orchestrator.model.disks.forecast import Damage, Healing
from orchestrator.model.facts import CrushRule, DaemonType, Filesystem
from orchestrator.planning.moves.what_if import Judge, UnknownPartError
from tests.fakes import facts
from tests.fakes.retirement import cluster, in_ceph, with_host, with_osd


def racked(racks="112"):
    above = zip(cluster().hosts, racks, strict=True)
    return in_ceph(
        cluster(3), crush_hosts={x: {"root": "default", "rack": f"r{n}"} for x, n in above}
    )


def verdict(found, name, **damage):
    judge = Judge(found, found.cluster)
    return judge.verdict([judge.find(name)], Damage(**damage))


def test_a_rack_with_two_mons_is_the_worst_and_stops_all_pools():
    worst = Judge(racked(), racked().cluster).worst("rack", [])
    assert (str(*worst.lost), worst.has_quorum, worst.pools) == ("rack/r1", False, ("data",))
    assert verdict(racked(), "rack/r2").survives


def test_a_mon_on_a_silent_host_is_lost_with_it():
    assert verdict(facts.changed(racked(), facts.silent("store-c")), "store-c").mons_left == 2


def test_a_wrong_name_gets_examples():
    with pytest.raises(UnknownPartError, match="no rack/r9; name one such as rack/r1, rack/r2"):
        verdict(racked(), "rack/r9")


def test_a_move_gets_no_root_that_ceph_would_not_give_it():
    assert Judge(racked(), racked().cluster).move("store-a\track=r9")["location"] == {"rack": "r9"}


def test_a_filesystem_stops_with_its_last_mds_or_with_a_pool():
    files = Filesystem(name="files", metadata_pool="data", ranks=1, active=("files-a",))
    mds = facts.daemon(DaemonType.MDS, "files-a", running_seconds=9)
    found = with_host(in_ceph(racked(), filesystems=(files,)), daemons=(facts.mon("c"), mds))
    assert verdict(found, "host/store-c").filesystems == ("files",)
    assert verdict(found, "osd.2").filesystems == ()
    assert verdict(found, "osd.2", inactive_pgs={"data": 1}).filesystems == ("files",)


@pytest.mark.parametrize(
    ("healing", "said"),
    [
        (Healing(), "by itself"),
        (Healing(held_by="noout is set"), "only by hand"),
        (Healing(overfull=(1,)), "no room: osd.1"),
        (Healing(short_pgs={"data": 2}), "no: too few"),
    ],
)
def test_healing_is_told(healing, said):
    rows = dict(verdicts.rows(verdict(racked(), "osd.2", healing=healing), 0))
    assert rows["healing"].startswith(said)


BY_RACK = (CrushRule(name="r", root="default", failure_domain="rack"),)


@pytest.mark.parametrize(
    ("found", "level", "warning"),
    [
        (racked(), "host", ""),
        (racked("123"), "rack", ""),
        (with_osd(racked(), up=False), "", "host can stop the pools data"),
        (with_osd(racked(), in_=False), "", "host can stop the pools data"),
        (in_ceph(racked(), quorum_names=("a", "b")), "osd", "host can end the mons' quorum"),
        (in_ceph(racked(), crush_rules=BY_RACK), "", "rack can stop the pools data"),
        (
            in_ceph(racked(), pools=(replace(racked().cluster.pools[0], size=1, min_size=1),)),
            "",
            "",
        ),
    ],
)
def test_the_status_warns_of_less_than_pools_promise(found, level, warning):
    told = survival.summary(found.cluster, survival.levels_without_quorum(found, found.cluster))
    assert (told["level"], told["warning"].rpartition("the loss of one ")[2]) == (level, warning)


@pytest.mark.parametrize(("state", "level"), [("active+clean", "host"), ("active+undersized", "")])
def test_the_status_promises_nothing_while_pgs_lack_copies(state, level):
    found = in_ceph(cluster(3), status={"pgmap": {"pgs_by_state": [{"state_name": state}]}})
    assert survival.summary(found.cluster, ())["level"] == level
