"""Rook's annotation starts the replacement of an OSD. A deleted Node's OSDs are removed.

`cluster()` gives the facts of three hosts with one OSD each. `with_osd` changes osd.2, `with_host`
its host store-c, and `in_ceph` Ceph's state. `out` marks osd.2 out. `changes` lists the planned
changes as texts. `reasons` has the plan's messages by their codes. `KEY` is the key of osd.2's
request. `facts.silent` is an unreachable host.
"""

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
    """Return the facts of the cluster with Kubernetes nodes as its hosts."""
    cluster_facts = cluster()
    return facts.changed(
        cluster_facts, *(replace(host, pods=True) for host in cluster_facts.hosts.values())
    )


def annotated(found, **values):
    """Return the facts with Rook's replacement annotations on osd.2 set to `values`."""
    return facts.with_daemon(found, "store-c", DaemonType.OSD, **values)


def stored(found, **spec):
    """Return the facts after the plan's first step has stored its request in the mons."""
    (order,) = plan(found, **spec).first.roles["retirement"]["retirement_orders"]
    return in_ceph(found, intents={order["key"]: order["request"]})


def replacing():
    """Return the facts after the annotation has led to a stored request to replace osd.2."""
    return stored(annotated(nodes(), replace_request="yes-really-replace-osd-2"))


def test_the_annotation_leads_through_rooks_stages():
    assert changes(replacing()) == ["set osd.2 out", "set osd.2 in-progress"]
    cluster_facts = out(annotated(replacing(), replace_stage="in-progress"))
    stop = {"retirement_deployments": [{"id": "2", "stage": "stopped"}]}
    assert plan(cluster_facts).first.hosts == {"store-c": stop}
    cluster_facts = with_osd(cluster_facts, up=False, uuid=DESTROYED)
    assert changes(cluster_facts) == ["set osd.2 ready-for-swap"]
    cluster_facts = annotated(cluster_facts, replace_stage="ready-for-swap")
    assert (changes(cluster_facts), plan(cluster_facts).blocked) == ([], ())
    swapped = with_host(cluster_facts, devices=(facts.disk("sdc"),))
    assert changes(swapped) == ["remove old osd.2", "prepare osd on /dev/disk/by-id/wwn-sdc"]


def test_the_annotation_must_name_the_osd():
    cluster_facts = annotated(nodes(), replace_request="yes-really-replace-osd-1")
    assert (changes(cluster_facts), "ReplacementNotConfirmed" in reasons(cluster_facts)) == (
        [],
        True,
    )


def test_removing_the_annotation_wins_over_the_destruction():
    cluster_facts = annotated(out(replacing()), replace_request="")
    assert changes(cluster_facts) == ["create request to keep osd.2"]


def test_osds_are_removed_only_if_the_node_is_deleted_and_their_data_is_safe():
    """The Node store-c is deleted. Another node reports its OSD as `stranded`."""
    cluster_facts = with_osd(nodes(), up=False, in_=False)
    first, second, lost = cluster_facts.hosts.values()
    first = replace(first, stranded=lost.daemons_of(DaemonType.OSD))
    cluster_facts = replace(cluster_facts, hosts=facts.hosts(first, second))
    allowed = {"removeOSDsIfOutAndSafeToRemove": True}
    assert (changes(cluster_facts, **allowed), "NodeGone" in reasons(cluster_facts)) == ([], True)
    cluster_facts = in_ceph(cluster_facts, safe_to_destroy=(2,))
    assert (
        changes(
            facts.changed(cluster_facts, replace(facts.silent("store-c"), pods=True)), **allowed
        )
        == []
    )
    assert changes(cluster_facts) == []
    removal = {"retirement_units": [{"id": "2", "data": "delete"}]}
    assert plan(out(stored(cluster_facts, **allowed))).first.hosts == {"store-a": removal}


def test_the_annotation_waits_for_room_and_for_a_node_that_may_get_the_new_osd():
    cluster_facts = annotated(nodes(), replace_request="yes-really-replace-osd-2")
    full = in_ceph(cluster_facts, forecast=Forecast(harms={KEY: "osd.1 would be 95% full"}))
    tainted = with_host(cluster_facts, taints=(Taint(key="other", effect="NoSchedule"),))
    for waiting, why in ((full, "would be 95% full"), (tainted, "store-c gets no new OSDs")):
        assert changes(waiting) == []
        assert why in reasons(waiting)["ReplacementWaits"]
