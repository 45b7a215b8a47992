"""Rook's annotation starts the replacement of an OSD. A deleted Node's OSDs are removed.

The cluster has three hosts with one OSD each. osd.2 is on the host store-c.
"""

from dataclasses import replace

from orchestrator.model.disks.decommissioning import DESTROYED
from orchestrator.model.disks.forecast import Forecast
from orchestrator.model.facts import DaemonType, Taint
from tests.fakes import facts
from tests.fakes.retirement import (
    OSD2_REQUEST_KEY,
    make_plan,
    messages_by_code,
    planned_changes,
    three_host_facts,
    with_ceph_state,
    with_osd2,
    with_osd2_out,
    with_store_c,
)


def node_facts():
    """Return the facts of the cluster with Kubernetes nodes as its hosts."""
    cluster_facts = three_host_facts()
    return facts.with_changes(
        cluster_facts, *(replace(host, pods=True) for host in cluster_facts.hosts.values())
    )


def with_replacement_annotations(cluster_facts, **values):
    """Return the facts with Rook's replacement annotations on osd.2 set to `values`."""
    return facts.with_daemon_fields(cluster_facts, "store-c", DaemonType.OSD, **values)


def after_request_stored(cluster_facts, **spec):
    """Return the facts after the plan's first step has stored its request in the mons."""
    (order,) = make_plan(cluster_facts, **spec).first.roles["retirement"]["retirement_orders"]
    return with_ceph_state(cluster_facts, intents={order["key"]: order["request"]})


def with_replacement_request():
    """Return the facts after the annotation has led to a stored request to replace osd.2."""
    return after_request_stored(
        with_replacement_annotations(node_facts(), replace_request="yes-really-replace-osd-2")
    )


def test_the_annotation_leads_through_rooks_stages():
    assert planned_changes(with_replacement_request()) == ["set osd.2 out", "set osd.2 in-progress"]
    cluster_facts = with_osd2_out(
        with_replacement_annotations(with_replacement_request(), replace_stage="in-progress")
    )
    stop = {"retirement_deployments": [{"id": "2", "stage": "stopped"}]}
    assert make_plan(cluster_facts).first.hosts == {"store-c": stop}
    cluster_facts = with_osd2(cluster_facts, up=False, uuid=DESTROYED)
    assert planned_changes(cluster_facts) == ["set osd.2 ready-for-swap"]
    cluster_facts = with_replacement_annotations(cluster_facts, replace_stage="ready-for-swap")
    assert (planned_changes(cluster_facts), make_plan(cluster_facts).blocked) == ([], ())
    swapped = with_store_c(cluster_facts, devices=(facts.disk("sdc"),))
    assert planned_changes(swapped) == [
        "remove old osd.2",
        "prepare osd on /dev/disk/by-id/wwn-sdc",
    ]


def test_the_annotation_must_name_the_osd():
    cluster_facts = with_replacement_annotations(
        node_facts(), replace_request="yes-really-replace-osd-1"
    )
    assert (
        planned_changes(cluster_facts),
        "ReplacementNotConfirmed" in messages_by_code(cluster_facts),
    ) == (
        [],
        True,
    )


def test_removing_the_annotation_wins_over_the_destruction():
    cluster_facts = with_replacement_annotations(
        with_osd2_out(with_replacement_request()), replace_request=""
    )
    assert planned_changes(cluster_facts) == ["create request to keep osd.2"]


def test_osds_are_removed_only_if_the_node_is_deleted_and_their_data_is_safe():
    """The Node store-c is deleted. Another node reports its OSD as `stranded`."""
    cluster_facts = with_osd2(node_facts(), up=False, in_=False)
    first, second, lost = cluster_facts.hosts.values()
    first = replace(first, stranded=lost.daemons_of(DaemonType.OSD))
    cluster_facts = replace(cluster_facts, hosts=facts.hosts_by_name(first, second))
    allowed = {"removeOSDsIfOutAndSafeToRemove": True}
    assert (
        planned_changes(cluster_facts, **allowed),
        "NodeGone" in messages_by_code(cluster_facts),
    ) == ([], True)
    cluster_facts = with_ceph_state(cluster_facts, safe_to_destroy=(2,))
    assert (
        planned_changes(
            facts.with_changes(
                cluster_facts, replace(facts.unreachable_host("store-c"), pods=True)
            ),
            **allowed,
        )
        == []
    )
    assert planned_changes(cluster_facts) == []
    removal = {"retirement_units": [{"id": "2", "data": "delete"}]}
    assert make_plan(with_osd2_out(after_request_stored(cluster_facts, **allowed))).first.hosts == {
        "store-a": removal
    }


def test_the_annotation_waits_for_room_and_for_a_node_that_may_get_the_new_osd():
    cluster_facts = with_replacement_annotations(
        node_facts(), replace_request="yes-really-replace-osd-2"
    )
    full = with_ceph_state(
        cluster_facts, forecast=Forecast(harms={OSD2_REQUEST_KEY: "osd.1 would be 95% full"})
    )
    tainted = with_store_c(cluster_facts, taints=(Taint(key="other", effect="NoSchedule"),))
    for waiting, why in ((full, "would be 95% full"), (tainted, "store-c gets no new OSDs")):
        assert planned_changes(waiting) == []
        assert why in messages_by_code(waiting)["ReplacementWaits"]
