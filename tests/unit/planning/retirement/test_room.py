"""Test that the room for a drain is looked for where CRUSH can put the data."""

from dataclasses import replace

import pytest

from orchestrator.model.facts import CrushRule, Osd, OsdUsage, Pool
from orchestrator.planning.retirement.room import Forecast
from tests.fakes import facts

PLAIN = CrushRule(name="plain", root="default", failure_domain="host")
SSD, HDD = (replace(PLAIN, name=kind, device_class=kind) for kind in ("ssd", "hdd"))
STRETCHED = CrushRule(
    name="s",
    steps=("take default", "choose firstn 0 type zone", "chooseleaf firstn 2 type host", "emit"),
)
HYBRID = CrushRule(
    name="h",
    steps=(
        "take default class ssd",
        "chooseleaf firstn 1 type host",
        "emit",
        "take default class hdd",
        "chooseleaf firstn 0 type host",
        "emit",
    ),
)


def cluster(*groups, rules=(PLAIN,), size=3):
    """Each group is a host letter for each OSD, their class, and how many percent they hold."""
    disks = dict(enumerate((host, kind, used) for hosts, kind, used in groups for host in hosts))
    return facts.view(
        osds=[
            Osd(id=osd, uuid="", up=True, in_=True, host=host, device_class=kind)
            for osd, (host, kind, _) in disks.items()
        ],
        crush_hosts={
            host: {
                "root": "other" if host.isupper() else "default",
                "zone": "y" if host < "d" else "z",
            }
            for host, _, _ in disks.values()
        },
        crush_weights=dict.fromkeys(disks, 1.0),
        osd_usage={osd: OsdUsage(size=100, used=used) for osd, (_, _, used) in disks.items()},
        crush_rules=rules,
        pools=[Pool(id=1, name=rule.name, rule=rule.name, size=size) for rule in rules],
    )


@pytest.mark.parametrize(
    ("ceph", "why"),
    [
        (cluster(("aabbcc", "hdd", 55)), "OSDs in host a would be 110% full"),
        (cluster(("aabbcc", "hdd", 55), rules=(PLAIN, HDD)), "in host a would be 110% full"),
        (
            cluster(("abcd", "ssd", 80), ("abcd" * 5, "hdd", 10), rules=(SSD, HDD)),
            "OSDs of class ssd in host d would be 107% full",
        ),
        (cluster(("abcde", "hdd", 80), ("ABCDE", "hdd", 0)), "in root default would be 100% full"),
        (
            cluster(("aabbccddeeff", "hdd", 80), rules=(STRETCHED,), size=4),
            "in zone y would be 96% full",
        ),
        (cluster(("abdef", "hdd", 1), rules=(STRETCHED,), size=4), "its rule finds 3 among"),
        (
            cluster(("abc", "ssd", 70), ("def", "hdd", 5), rules=(HYBRID,)),
            "of class ssd in root default would be 105% full",
        ),
    ],
)
def test_room_that_the_rule_cannot_reach_does_not_count(ceph, why):
    assert why in Forecast(ceph, {0}).obstacle


@pytest.mark.parametrize(
    "ceph",
    [
        cluster(("aabbcc", "hdd", 44)),
        cluster(("aabbccdd", "hdd", 55)),
        cluster(("aaaa", "hdd", 46), ("bbcc", "hdd", 92)),
        cluster(("abcd", "ssd", 10), ("abcd" * 5, "hdd", 94), rules=(SSD, HDD)),
    ],
)
def test_only_osds_that_get_data_need_room(ceph):
    assert (Forecast(ceph, {0}).obstacle, Forecast(ceph, {0}).crowding) == ("", "")


def test_one_full_osd_among_many_is_only_named():
    forecast = Forecast(cluster(("abcdefg", "hdd", 40), ("h", "hdd", 88)), {0})
    assert forecast.obstacle == ""
    assert forecast.crowding == "osd.7 may become too full: Ceph stops moving data at 90%"


def test_the_data_of_an_earlier_drain_needs_room_too():
    ceph = cluster(("aaabbbccc", "hdd", 35))
    ceph = replace(ceph, osds=[replace(osd, in_=osd.id != 1) for osd in ceph.osds])
    assert "in host a would be 105% full" in Forecast(ceph, {0}).obstacle
