"""Test which gateways count as having peers, and that this is asked only late in an upgrade."""

from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster.rgw import zone_peers


def make_period(*zones):
    """Return a realm's period that has one zone group for each of these zones."""
    return {"period_map": {"zonegroups": [{"zones": [{"id": zone}]} for zone in zones]}}


def test_a_zone_of_another_zone_group_is_a_peer_and_one_of_another_realm_is_not():
    daemons = {
        zone: {"metadata": {"id": f"{zone}.a", "zone_id": zone, "zone_name": zone}}
        for zone in ("paris", "alone")
    }
    dump = {"services": {"rgw": {"daemons": {"summary": "", **daemons}}}}
    periods = [make_period("paris", "tokyo"), make_period("alone")]
    assert zone_peers.gateways_with_peers(periods, dump) == {"paris.a": "paris"}


def test_nothing_is_asked_until_the_last_osd_is_ahead_of_the_gateways():
    """The dict is the output of `ceph versions`: one OSD still runs the gateways' version."""
    assert zone_peers.query(None, {"rgw": {"old": 1}, "osd": {"old": 1, "new": 2}}, 1) is None
