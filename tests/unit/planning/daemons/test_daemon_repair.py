"""Test the reasons for repairing an existing daemon. Only the first fault is named.

A daemon's `record` is the hash of its configuration, and "r" is the desired one here. A `Directive`
is what an operation asks of a daemon: with `suspension`, it is suspended. In a repair, `restarts`
means that the daemon may restart, and `conf_only` that only ceph.conf is outdated.
"""

from dataclasses import replace

import pytest

from orchestrator.model.daemons.directive import NO_DIRECTIVE, Directive, Suspension
from orchestrator.model.facts import Conf, DaemonType, Facts, Store
from orchestrator.model.mons.endpoints import Ports
from orchestrator.model.plan import Action, Change
from orchestrator.planning.daemons.daemon_repair import (
    merge_ceph_conf_changes,
    needed_repair,
    parse_mon_host,
)
from orchestrator.planning.identity import identity
from tests.fakes import facts
from tests.fakes.plans import plan_for

CEPH_CONF_PATH = "/etc/ceph/ceph.conf"
CONF = Conf(present=True, fsid=facts.OUR_FSID, mon_host=facts.MON_HOST)


def repair_for(daemon, conf=CONF, others=(), directive=NO_DIRECTIVE):
    """Return the repair that `daemon` needs, or None. `others` are daemons on the same host."""
    host = facts.host("store-a", conf=conf, daemons=(*others, daemon))
    return needed_repair(host, daemon, directive, record="r", fsid=facts.OUR_FSID, mons=facts.MONS)


def test_an_unchanged_daemon_needs_nothing():
    assert repair_for(facts.mon("a", record="r")) is None


@pytest.mark.parametrize("active", ["active", "inactive"])
def test_a_daemon_that_rests_is_in_no_step_even_if_ceph_conf_is_outdated(active):
    daemon = facts.mon("a", record="old", drifted=("/x: missing",), active=active)
    assert (
        repair_for(daemon, conf=Conf(), directive=Directive(suspension=Suspension.MAINTENANCE))
        is None
    )


def test_a_mon_that_cannot_start_is_in_no_step_even_if_ceph_conf_is_outdated():
    stuck = facts.mon("a", record="r", active="failed", store=Store.REFUSED)
    assert repair_for(stuck, conf=Conf()) is None


@pytest.mark.parametrize(
    ("daemon_fields", "action", "reason", "restarts"),
    [
        ({"active": "inactive"}, "start", "ceph-mon@a is inactive", False),
        ({"active": "failed"}, "start", "ceph-mon@a is failed", False),
        ({"active": ""}, "start", "ceph-mon@a is not loaded", False),
        (
            {"enabled": False},
            "repair",
            "ceph-mon@a is not enabled, so a reboot would leave it stopped",
            False,
        ),
        ({"keyring": False}, "repair", "its keyring is missing", False),
        ({"drifted": ("/x: missing", "/y: changed")}, "repair", "/x: missing; /y: changed", True),
        ({"keyring": False, "lost_secrets": ("s",)}, "repair", "Secret s: missing", False),
        ({"record": ""}, "update", "it was not set up by this manifest yet", True),
        ({"record": "old"}, "update", "default settings (earlier settings unknown)", True),
        (
            {"record": "old", "active": "failed"},
            "start",
            (
                "ceph-mon@a is failed; it starts with new settings: "
                "default settings (earlier settings unknown)"
            ),
            False,
        ),
    ],
)
def test_the_fault_is_named(daemon_fields, action, reason, restarts):
    repair = repair_for(facts.mon("a", **{"record": "r", **daemon_fields}))

    assert (repair.change.action, repair.change.subject, repair.change.reason) == (
        action,
        "mon.a",
        reason,
    )
    assert repair.restarts is restarts
    assert not repair.conf_only


@pytest.mark.parametrize(
    ("conf", "reason"),
    [
        (Conf(), "it is missing"),
        (replace(CONF, fsid=""), "it does not name the cluster"),
        (
            replace(CONF, mon_host="192.0.2.1,192.0.2.2"),
            "it lacks the mons 192.0.2.3",
        ),
        (
            replace(CONF, mon_host=""),
            "it lacks the mons 192.0.2.1, 192.0.2.2, 192.0.2.3",
        ),
        (
            replace(CONF, mon_host="192.0.2.1,192.0.2.2,192.0.2.9"),
            "it lacks the mons 192.0.2.3 and lists 192.0.2.9 as mons",
        ),
        (
            replace(CONF, mon_host=f"{facts.MON_HOST},[v2:192.0.2.9:3300]"),
            "it lists 192.0.2.9 as mons",
        ),
    ],
)
def test_an_outdated_ceph_conf_is_named_by_its_path(conf, reason):
    repair = repair_for(facts.mon("a", record="r"), conf)

    assert (repair.change.subject, repair.change.reason) == ("/etc/ceph/ceph.conf", reason)
    assert repair.conf_only
    assert not repair.restarts


def test_only_the_first_kind_of_daemon_repairs_ceph_conf():
    old = replace(CONF, mon_host="192.0.2.1")

    assert repair_for(facts.mgr("a", record="r"), old, others=(facts.mon("a", record="r"),)) is None
    assert repair_for(facts.mgr("a", record="r"), old).conf_only


def test_the_file_that_mons_of_a_host_share_has_one_line():
    """The plan lists the repair of ceph.conf once, although two mons on the host use it."""
    healthy = facts.healthy_cluster()
    host_a, host_b = healthy.hosts["store-a"], healthy.hosts["store-b"]
    host_fields = {"addresses": (*host_a.addresses, *host_b.addresses), "conf": Conf()}
    host_with_two_mons = replace(host_a, daemons=(*host_a.daemons, facts.mon("b")), **host_fields)
    others = tuple(daemon for daemon in host_b.daemons if daemon.type is not DaemonType.MON)
    cluster_facts = facts.with_changes(
        healthy, host_with_two_mons, replace(host_b, addresses=("192.0.2.9/24",), daemons=others)
    )
    spec = facts.make_spec(mon={"count": 3, "allowMultiplePerNode": True}, mgr={"count": 2})

    (step,) = plan_for(spec, cluster_facts).steps

    assert [(change.subject, change.host) for change in step.changes] == [
        (CEPH_CONF_PATH, "store-a")
    ]
    assert [target.id for target in step.targets] == ["a", "b"]  # each has options of its own in it


def test_the_file_that_mgrs_of_a_host_share_has_one_line():
    """The plan lists the repair of ceph.conf once, although two mgrs on the host use it."""
    host = facts.host("store-d", daemons=(facts.mgr("c"), facts.mgr("d")))
    spec = facts.make_spec(mgr={"count": 4, "allowMultiplePerNode": True})

    plan = plan_for(spec, facts.with_changes(facts.healthy_cluster(), host))

    assert [change.host for change in plan.changes if change.subject == CEPH_CONF_PATH] == [
        "store-d"
    ]


def test_one_line_has_all_reasons_and_other_lines_stay_as_they_are():
    def change(subject, reason, host="store-a"):
        return Change(action=Action.REPAIR, subject=subject, host=host, reason=reason)

    changes = [
        change(CEPH_CONF_PATH, "no mons"),
        change("mon.a", "x"),
        change(CEPH_CONF_PATH, "no mons"),
        change(CEPH_CONF_PATH, "no place"),
        change("mon.a", "x"),
        change(CEPH_CONF_PATH, "no mons", "store-b"),
    ]

    assert list(merge_ceph_conf_changes(changes)) == [
        change(CEPH_CONF_PATH, "no mons; no place"),
        change("mon.a", "x"),
        change("mon.a", "x"),
        change(CEPH_CONF_PATH, "no mons", "store-b"),
    ]


def test_a_leftover_without_data_does_not_hide_an_old_ceph_conf():
    leftover = facts.mon("a", data=False)

    assert repair_for(facts.mgr("a", record="r"), Conf(), others=(leftover,)).conf_only


def test_an_osds_folder_may_be_empty_and_its_host_still_gets_ceph_conf():
    daemon = facts.daemon(DaemonType.OSD, "0", data=False, record="r")

    assert repair_for(daemon, Conf()).conf_only


LOCATION = "root=default host=store-a zone=z"


@pytest.mark.parametrize(
    ("current_location", "reason"),
    [
        ("", f"its crush_location is missing, and should be {LOCATION}"),
        (
            "root=default host=store-a",
            f"its crush_location is root=default host=store-a, and should be {LOCATION}",
        ),
        (LOCATION, None),
        (None, None),
    ],
    ids=["missing", "other", "same", "not-told"],
)
def test_the_crush_location_is_checked_even_if_a_mon_has_repaired_ceph_conf(
    current_location, reason
):
    daemon = facts.daemon(DaemonType.OSD, "0", record="r")
    conf = replace(CONF, crush_location=current_location)
    host = facts.host("store-a", conf=conf, daemons=(facts.mon("a", record="r"), daemon))

    repair = needed_repair(
        host,
        daemon,
        Directive(),
        record="r",
        fsid=facts.OUR_FSID,
        mons=facts.MONS,
        location=LOCATION,
    )

    if reason is None:
        assert repair is None
    else:
        assert repair.change.reason == reason
        assert (repair.conf_only, repair.restarts) == (True, False)


IPV4_ENDPOINTS = {("v2", "192.0.2.1", 3300), ("v1", "192.0.2.1", 6789)}
IPV6_ENDPOINTS = {("v2", "2001:db8::1", 3300), ("v1", "2001:db8::1", 6789)}


@pytest.mark.parametrize(
    ("mon_host", "expected"),
    [
        (
            "[v2:192.0.2.1:3300,v1:192.0.2.1:6789],[v2:192.0.2.2:3300]",
            IPV4_ENDPOINTS | {("v2", "192.0.2.2", 3300)},
        ),
        ("[v2:[2001:db8::1]:3300,v1:[2001:db8::1]:6789]", IPV6_ENDPOINTS),
        ("v2:192.0.2.1:3300,v1:192.0.2.1:6789", IPV4_ENDPOINTS),
        ("192.0.2.1:6789, 192.0.2.2:3300", {("v1", "192.0.2.1", 6789), ("v2", "192.0.2.2", 3300)}),
        ("[2001:db8::1]:6790", {("v1", "2001:db8::1", 6790)}),
        ("192.0.2.1", IPV4_ENDPOINTS),
        ("192.0.2.1 2001:db8::1", IPV4_ENDPOINTS | IPV6_ENDPOINTS),
        ("192.0.2.1,[2001:db8::1]", IPV4_ENDPOINTS | IPV6_ENDPOINTS),
        ("", set()),
    ],
)
def test_the_mons_in_a_ceph_conf_are_read_in_every_form(mon_host, expected):
    assert parse_mon_host(mon_host) == expected


def test_a_ceph_conf_with_the_old_messenger_is_outdated_if_mons_only_use_the_new_one():
    daemon = facts.mon("a", record="r")
    mons = tuple(replace(mon, ports=Ports(v1=0)) for mon in facts.MONS)
    host = facts.host("store-a", conf=CONF, daemons=(daemon,))

    repair = needed_repair(host, daemon, Directive(), record="r", fsid=facts.OUR_FSID, mons=mons)

    assert repair is not None
    assert repair.change.reason == (
        "it has other ports for the mons 192.0.2.1, 192.0.2.2, 192.0.2.3"
    )


def test_pods_lose_secrets_and_not_files():
    """In Kubernetes, the messages name the missing Secret instead of a file."""
    mon = facts.mon("a", record="r")
    node = facts.host("store-a", conf=Conf(), daemons=(mon,), pods=True)
    repair = needed_repair(node, mon, Directive(), record="r", fsid=facts.OUR_FSID, mons=facts.MONS)
    assert repair.change.subject == "Secret rook-ceph-config"

    node = replace(node, daemons=(replace(mon, fsid="", lost_secrets=("rook-ceph-mon",)),))
    (reason,) = identity.identify(Facts(hosts={node.name: node}), [node]).reasons
    assert reason.message.startswith("the Secret rook-ceph-mon is missing")


@pytest.mark.parametrize(
    "fault", [{"drifted": ("/x: missing",)}, {"keyring": False}, {"enabled": False}]
)
@pytest.mark.parametrize("record", ["r", "old"])
def test_a_repair_says_if_it_brings_an_edit_along(fault, record):
    reason = repair_for(facts.mon("a", record=record, **fault)).change.reason

    assert ("it restarts with new settings" in reason) == (record == "old")
