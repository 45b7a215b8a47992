"""The order of reboots, and how a later call goes on.

`three_host_facts()` has the hosts store-a to store-c, and the active mgr on store-a. `intents` are
the requests stored in the mons. `STARTED_REBOOT` is the request of a reboot that has begun: it has
the boot id and ticks from before, and the daemons that must return. `predict_facts` gives the facts
after a request was stored.
"""

from contextlib import nullcontext
from dataclasses import replace

import pytest

from orchestrator.model.stored_requests.requests import RebootRequest
from orchestrator.planning.decommissioning import host_requests, reboots
from orchestrator.planning.decommissioning.request_change import RefusedError
from tests.fakes import facts
from tests.fakes.retirement import three_host_facts, with_ceph_state, with_osd2, with_store_c

STARTED_REBOOT = {"boot": "old 1", "daemons": ["mon.c", "osd.2"]}


def test_a_rack_goes_together_but_no_two_mons_and_the_active_mgr_last():
    """store-a is in rack 1, and the others are in rack 2. Only store-d has no mon."""
    cluster_facts = facts.with_changes(three_host_facts(), facts.host("store-d"))
    racks = {name: {"rack": rack} for name, rack in zip(cluster_facts.hosts, "1222", strict=True)}
    cluster_facts = with_ceph_state(cluster_facts, crush_hosts=racks, failure_domains=("rack",))
    assert reboots.reboot_groups(cluster_facts, cluster_facts.hosts) == [
        ("store-b", "store-d"),
        ("store-c",),
        ("store-a",),
    ]
    assert (
        len(
            reboots.reboot_groups(
                with_ceph_state(cluster_facts, failure_domains=("host", "rack")),
                cluster_facts.hosts,
            )
        )
        == 4
    )


def test_a_later_call_begins_with_the_host_that_is_down():
    cluster_facts = with_ceph_state(
        three_host_facts(), intents={"reboot/store-b": {}, "reboot/store-c": STARTED_REBOOT}
    )
    cluster_facts = facts.with_changes(cluster_facts, facts.unreachable_host("store-c"))
    left = reboots.choose_hosts(cluster_facts, (), only_asking=True)
    assert reboots.reboot_groups(cluster_facts, left) == [("store-c",), ("store-b",)]
    with pytest.raises(RefusedError, match="has not ended for store-b, store-c"):
        reboots.choose_hosts(cluster_facts, ["store-a"], only_asking=False)


@pytest.mark.parametrize(
    ("found", "why"),
    [
        (
            with_store_c(three_host_facts(), boot_id="old", boot_ticks="1"),
            ["store-c has not gone down yet"],
        ),
        (with_osd2(three_host_facts(), up=False), ["store-c is up without osd.2"]),
        (three_host_facts(), []),
    ],
)
def test_a_host_is_back_with_another_boot_and_all_daemons(found, why):
    assert (
        list(reboots.not_back_reasons(found, {"store-c": RebootRequest.parse(STARTED_REBOOT)}))
        == why
    )


def test_a_reboot_does_not_upgrade():
    host = facts.host("store-a", ceph_version="20.2.4", daemons=(facts.mon("a", version="19.2.3"),))
    assert "would come back with 20.2.4" in next(reboots.version_change_reasons(host))
    assert not any(reboots.version_change_reasons(replace(host, ceph_version="19.2.3")))


@pytest.mark.parametrize("for_reboot", [True, False])
def test_a_reboot_goes_on_with_its_own_maintenance_and_ends_no_other(for_reboot):
    cluster_facts = with_ceph_state(three_host_facts(), intents={"reboot/store-c": {}})
    cluster_facts = host_requests.maintenance(
        cluster_facts, "store-c", for_reboot=for_reboot
    ).predict_facts(cluster_facts)
    assert len(list(reboots.return_to_service(cluster_facts, ["store-c"]))) == for_reboot
    with nullcontext() if for_reboot else pytest.raises(RefusedError, match="in maintenance"):
        assert reboots.choose_hosts(cluster_facts, (), only_asking=False) == ["store-c"]


@pytest.mark.parametrize(("marks", "ends"), [({"marks": True}, 0), ({}, 1)])
def test_a_maintenance_that_a_colleague_took_over_stays_unless_release_0_2_began_it(marks, ends):
    """Release 0.2 of this tool did not mark a reboot's maintenance, and stored no `marks`."""
    cluster_facts = with_ceph_state(
        three_host_facts(), intents={"reboot/store-c": {"boot": "1", **marks}}
    )
    cluster_facts = host_requests.maintenance(cluster_facts, "store-c").predict_facts(cluster_facts)
    assert len(list(reboots.return_to_service(cluster_facts, ["store-c"]))) == ends
