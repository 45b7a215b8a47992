"""Rook's annotation starts the replacement of an OSD. A deleted Node's OSDs are removed."""

from dataclasses import replace

from orchestrator.model.disks.decommissioning import DESTROYED
from orchestrator.model.disks.forecast import Forecast
from orchestrator.model.facts import DaemonType, Taint
from tests.fakes import facts
from tests.fakes.retirement import (
    KEY,
    changes,
    cluster,
    in_ceph,
    out,
    plan,
    reasons,
    with_host,
    with_osd,
)


def nodes():
    found = cluster()
    return facts.changed(found, *(replace(one, pods=True) for one in found.hosts.values()))


def annotated(found, **values):
    return facts.with_daemon(found, "store-c", DaemonType.OSD, **values)


def stored(found, **spec):
    (order,) = plan(found, **spec).first.roles["retirement"]["retirement_orders"]
    return in_ceph(found, intents={order["key"]: order["request"]})


def replacing():
    return stored(annotated(nodes(), replace_request="yes-really-replace-osd-2"))


def test_the_annotation_leads_through_rooks_stages():
    assert changes(replacing()) == ["set osd.2 out", "set osd.2 in-progress"]
    found = out(annotated(replacing(), replace_stage="in-progress"))
    stop = {"retirement_deployments": [{"id": "2", "stage": "stopped"}]}
    assert plan(found).first.hosts == {"store-c": stop}
    found = with_osd(found, up=False, uuid=DESTROYED)
    assert changes(found) == ["set osd.2 ready-for-swap"]
    found = annotated(found, replace_stage="ready-for-swap")
    assert (changes(found), plan(found).blocked) == ([], ())
    swapped = with_host(found, devices=(facts.disk("sdc"),))
    assert changes(swapped) == ["remove old osd.2", "prepare osd on /dev/disk/by-id/wwn-sdc"]


def test_the_annotation_must_name_the_osd():
    found = annotated(nodes(), replace_request="yes-really-replace-osd-1")
    assert (changes(found), "ReplacementNotConfirmed" in reasons(found)) == ([], True)


def test_removing_the_annotation_wins_over_the_destruction():
    found = annotated(out(replacing()), replace_request="")
    assert changes(found) == ["create request to keep osd.2"]


def test_osds_are_removed_only_if_the_node_is_deleted_and_their_data_is_safe():
    found = with_osd(nodes(), up=False, in_=False)
    first, second, lost = found.hosts.values()
    first = replace(first, stranded=lost.daemons_of(DaemonType.OSD))
    found = replace(found, hosts=facts.hosts(first, second))
    allowed = {"removeOSDsIfOutAndSafeToRemove": True}
    assert (changes(found, **allowed), "NodeGone" in reasons(found)) == ([], True)
    found = in_ceph(found, safe_to_destroy=(2,))
    assert (
        changes(facts.changed(found, replace(facts.silent("store-c"), pods=True)), **allowed) == []
    )
    assert changes(found) == []
    removal = {"retirement_units": [{"id": "2", "data": "delete"}]}
    assert plan(out(stored(found, **allowed))).first.hosts == {"store-a": removal}


def test_the_annotation_waits_for_room_and_for_a_node_that_may_get_the_new_osd():
    found = annotated(nodes(), replace_request="yes-really-replace-osd-2")
    full = in_ceph(found, forecast=Forecast(harms={KEY: "osd.1 would be 95% full"}))
    tainted = with_host(found, taints=(Taint(key="other", effect="NoSchedule"),))
    for waiting, why in ((full, "would be 95% full"), (tainted, "store-c gets no new OSDs")):
        assert changes(waiting) == []
        assert why in reasons(waiting)["ReplacementWaits"]
