"""Test the explanation of why each host was or was not chosen for mons, mgrs and OSDs.

A host's `standing` is one word, such as `holds` (it has the daemon), `chosen` (it gets one) or
`leaves` (its daemon is removed).
"""

from dataclasses import replace

from orchestrator.console.placements import placements_document, placements_text
from orchestrator.model.facts import Taint
from orchestrator.planning import explain
from tests.fakes import facts
from tests.fakes.plans import plan_for

USE_ALL_DEVICES = {"useAllNodes": True, "useAllDevices": True}


def explanations_by_pair(cluster_facts, **spec):
    """Return the explanation for each pair of daemon type and host name."""
    wanted = facts.make_spec(**{"mgr": {"count": 2}, "storage": USE_ALL_DEVICES, **spec})
    plan = plan_for(wanted, cluster_facts)
    return {
        (str(verdict.daemon), str(verdict.host)): verdict
        for verdict in explain(wanted, cluster_facts, plan)
    }


def test_every_host_has_a_standing_and_a_reason():
    cluster_facts = facts.healthy_cluster()
    tainted = replace(cluster_facts.hosts["store-b"], taints=(Taint(key="db", effect="NoExecute"),))
    silent = facts.unreachable_host("store-d")
    only_mon_installed = facts.host("store-e", binaries=("ceph-mon",))
    cluster_facts = facts.with_changes(cluster_facts, tainted, silent, only_mon_installed)

    explanations = {
        key: (str(verdict.result), verdict.reason)
        for key, verdict in explanations_by_pair(cluster_facts).items()
    }

    assert explanations["mon", "store-a"] == ("holds", "mon.a")
    assert explanations["mon", "store-d"] == ("unknown", "connection timed out")
    assert explanations["mon", "store-e"] == ("chosen", "mon.d")
    why = "nothing tolerates its taint db:NoExecute"
    assert explanations["mgr", "store-b"] == ("leaves", f"mgr.b: {why}")
    assert explanations["mgr", "store-e"] == ("excluded", "ceph-mgr is not installed")
    assert explanations["osd", "store-b"] == (
        "holds",
        f"osd.1; no new ones: placement of osd: {why}",
    )
    assert explanations["osd", "store-e"] == ("fits", "no device is selected")


def test_a_host_outside_storage_nodes_is_excluded_from_storage():
    named = {"nodes": ({"name": "store-a", "useAllDevices": True},)}
    cluster_facts = facts.with_changes(facts.healthy_cluster(), facts.host("store-e"))

    explanations = explanations_by_pair(cluster_facts, storage=named, dataDirHostPath="/a")

    assert explanations["osd", "store-e"].reason == "this host is not in storage.nodes"
    assert str(explanations["osd", "store-e"].result) == "excluded"


def test_the_explanation_can_be_shown_as_a_table_and_as_a_document():
    store_a_verdicts = [
        verdict
        for key, verdict in explanations_by_pair(facts.healthy_cluster()).items()
        if key[1] == "store-a"
    ]

    assert placements_text(store_a_verdicts) == (
        "\nplacement:\n"
        "  mon  store-a  holds     mon.a\n"
        "  mgr  store-a  holds     mgr.a\n"
        "  osd  store-a  holds     osd.0"
    )
    assert placements_document(store_a_verdicts)["placement"][0] == {
        "daemon": "mon",
        "host": "store-a",
        "standing": "holds",
        "reason": "mon.a",
    }
