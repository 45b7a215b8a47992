"""The order of reboots, and how a later call goes on."""

from contextlib import nullcontext
from dataclasses import replace

import pytest

from orchestrator.model.stored_requests.requests import RebootRequest
from orchestrator.planning.decommissioning import host_requests, reboots
from orchestrator.planning.decommissioning.request_change import RefusedError
from tests.fakes import facts
from tests.fakes.retirement import cluster, in_ceph, with_host, with_osd

BEGUN = {"boot": "old 1", "daemons": ["mon.c", "osd.2"]}


def test_a_rack_goes_together_but_no_two_mons_and_the_active_mgr_last():
    found = facts.changed(cluster(), facts.host("store-d"))
    racks = {name: {"rack": rack} for name, rack in zip(found.hosts, "1222", strict=True)}
    found = in_ceph(found, crush_hosts=racks, failure_domains=("rack",))
    assert reboots.reboot_groups(found, found.hosts) == [
        ("store-b", "store-d"),
        ("store-c",),
        ("store-a",),
    ]
    assert (
        len(reboots.reboot_groups(in_ceph(found, failure_domains=("host", "rack")), found.hosts))
        == 4
    )


def test_a_later_call_begins_with_the_host_that_is_down():
    found = in_ceph(cluster(), intents={"reboot/store-b": {}, "reboot/store-c": BEGUN})
    found = facts.changed(found, facts.silent("store-c"))
    left = reboots.choose_hosts(found, (), only_asking=True)
    assert reboots.reboot_groups(found, left) == [("store-c",), ("store-b",)]
    with pytest.raises(RefusedError, match="has not ended for store-b, store-c"):
        reboots.choose_hosts(found, ["store-a"], only_asking=False)


@pytest.mark.parametrize(
    ("found", "why"),
    [
        (with_host(cluster(), boot_id="old", boot_ticks="1"), ["store-c has not gone down yet"]),
        (with_osd(cluster(), up=False), ["store-c is up without osd.2"]),
        (cluster(), []),
    ],
)
def test_a_host_is_back_with_another_boot_and_all_daemons(found, why):
    assert list(reboots.not_back_reasons(found, {"store-c": RebootRequest.parse(BEGUN)})) == why


def test_a_reboot_does_not_upgrade():
    host = facts.host("store-a", ceph_version="20.2.4", daemons=(facts.mon("a", version="19.2.3"),))
    assert "would come back with 20.2.4" in next(reboots.version_change_reasons(host))
    assert not any(reboots.version_change_reasons(replace(host, ceph_version="19.2.3")))


@pytest.mark.parametrize("for_reboot", [True, False])
def test_a_reboot_goes_on_with_its_own_maintenance_and_ends_no_other(for_reboot):
    found = in_ceph(cluster(), intents={"reboot/store-c": {}})
    found = host_requests.maintenance(found, "store-c", for_reboot=for_reboot).predict_facts(found)
    assert len(list(reboots.return_to_service(found, ["store-c"]))) == for_reboot
    with nullcontext() if for_reboot else pytest.raises(RefusedError, match="in maintenance"):
        assert reboots.choose_hosts(found, (), only_asking=False) == ["store-c"]


@pytest.mark.parametrize(("marks", "ends"), [({"marks": True}, 0), ({}, 1)])
def test_a_maintenance_that_a_colleague_took_over_stays_unless_release_0_2_began_it(marks, ends):
    found = in_ceph(cluster(), intents={"reboot/store-c": {"boot": "1", **marks}})
    found = host_requests.maintenance(found, "store-c").predict_facts(found)
    assert len(list(reboots.return_to_service(found, ["store-c"]))) == ends
