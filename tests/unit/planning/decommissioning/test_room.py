"""Test that the room for a drain is looked for where CRUSH can put the data.

`too_few_domains_message(ceph, {0})` says why a pool would lack failure domains without osd.0, or is
empty. In `make_ceph_state`, upper-case hosts are in another CRUSH root. Hosts a to c are in one
zone, and d to f in another.
"""

from dataclasses import replace

import pytest

from orchestrator.model.facts import CrushRule, Osd, Pool
from orchestrator.planning.decommissioning import room
from tests.fakes import facts

PLAIN_RULE = CrushRule(name="plain", root="default", failure_domain="host")
SSD_RULE = replace(PLAIN_RULE, name="ssd", device_class="ssd")
HDD_RULE = replace(PLAIN_RULE, name="hdd", device_class="hdd")
STRETCH_RULE = CrushRule(
    name="s",
    steps=("take default", "choose firstn 0 type zone", "chooseleaf firstn 2 type host", "emit"),
)
HYBRID_RULE = CrushRule(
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


def make_ceph_state(*groups, rules=(PLAIN_RULE,), size=3):
    """Return Ceph's state. The group ("aab", "ssd") is two SSD OSDs on host a and one on b."""
    disks = dict(enumerate((host, kind) for hosts, kind in groups for host in hosts))
    return facts.ceph_state(
        osds=[
            Osd(id=osd, uuid="", up=True, in_=True, host=host, device_class=kind)
            for osd, (host, kind) in disks.items()
        ],
        crush_hosts={
            host: {
                "root": "other" if host.isupper() else "default",
                "zone": "y" if host < "d" else "z",
            }
            for host, _ in disks.values()
        },
        crush_weights=dict.fromkeys(disks, 1.0),
        crush_rules=rules,
        pools=[Pool(id=1, name=rule.name, rule=rule.name, size=size) for rule in rules],
    )


@pytest.mark.parametrize(
    ("ceph", "domain_count"),
    [
        (make_ceph_state(("abc", "ssd"), ("abcd", "hdd"), rules=(SSD_RULE, HDD_RULE)), 2),
        (make_ceph_state(("abc", "hdd"), ("ABC", "hdd")), 2),
        (make_ceph_state(("abdef", "hdd"), rules=(STRETCH_RULE,), size=4), 3),
        (make_ceph_state(("a", "ssd"), ("def", "hdd"), rules=(HYBRID_RULE,)), 0),
    ],
)
def test_domains_that_the_rule_cannot_reach_do_not_count(ceph, domain_count):
    """The message reports how many failure domains are left without osd.0."""
    assert f"its rule finds {domain_count} among" in room.too_few_domains_message(ceph, {0})


def test_only_the_pools_of_the_osd_need_domains():
    assert not room.too_few_domains_message(
        make_ceph_state(("abcd", "ssd"), ("a", "hdd"), rules=(SSD_RULE, HDD_RULE)), {0}
    )


def test_a_drain_is_stuck_only_if_an_osd_is_too_full():
    def stuck(*checks):
        return room.backfill_full_message(
            facts.ceph_state(status={"health": {"checks": dict.fromkeys(checks)}})
        )

    assert stuck("PG_BACKFILL_FULL", "OSD_BACKFILLFULL")
    assert not stuck("PG_BACKFILL_FULL")
