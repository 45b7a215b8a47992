"""Test the OSDs' disruption budgets, and Rook's ConfigMap about the drained domain.

`NO_DRAIN` and `NODE_1_DRAINING` are drain settings. `draining` is the failure domain that is being
drained, `level` its CRUSH type, and `domains` are the others. "most" is maxUnavailable while
nothing is drained. In a report, `record` is the hash of the applied settings, and `drifted` lists
missing or edited budgets.
"""

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    budgets as kubernetes_budgets,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    cluster as kubernetes_cluster,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import desired
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.updates import (
    drift as kubernetes_drift,
)

RAW = {"metadata": {"name": "c", "namespace": "rook-ceph", "uid": "u-1"}, "spec": {}}
CLUSTER = kubernetes_cluster.parse(RAW)
NO_DRAIN = {"level": "host", "draining": "", "most": 1, "domains": [], "noout": False}
NODE_1_DRAINING = {
    "level": "host",
    "draining": "node-1",
    "most": 0,
    "domains": ["node-2", "node-3"],
    "noout": True,
}
NOON = "2030-01-02T12:00:00Z"
LATER = "2030-01-02T12:01:00Z"
NOON_SECONDS = 1893585600.0


def test_one_budget_covers_all_osds():
    (budget,) = kubernetes_budgets.budgets(CLUSTER, "policy/v1", NO_DRAIN)
    assert budget["metadata"]["name"] == "rook-ceph-osd"
    assert budget["spec"] == {
        "maxUnavailable": 1,
        "selector": {"matchLabels": {"app": "rook-ceph-osd"}},
    }


def test_while_a_domain_is_drained_the_others_are_protected():
    budgets = kubernetes_budgets.budgets(CLUSTER, "policy/v1", NODE_1_DRAINING)
    assert {budget["metadata"]["name"]: budget["spec"] for budget in budgets} == {
        f"rook-ceph-osd-host-{name}": {
            "maxUnavailable": 0,
            "selector": {"matchLabels": {"app": "rook-ceph-osd", "topology-location-host": name}},
        }
        for name in ("node-2", "node-3")
    }
    names = [budget["metadata"]["name"] for budget in budgets]
    assert all(map(kubernetes_budgets.is_osd_budget, [*names, "rook-ceph-osd"]))
    assert not kubernetes_budgets.is_osd_budget("rook-ceph-mon-pdb")


def test_a_budget_has_a_valid_name_for_any_domain():
    drain = {
        **NODE_1_DRAINING,
        "level": "rack",
        "domains": ["Rack-2", "rack_3", "rack-3", "r" * 200],
    }
    budgets = kubernetes_budgets.budgets(CLUSTER, "policy/v1", drain)
    assert [budget["metadata"]["name"] for budget in budgets] == [
        "rook-ceph-osd-rack-rack-2",
        "rook-ceph-osd-rack-cb46bb05b0cff8675cdc702ae6915ca1",
        "rook-ceph-osd-rack-rack-3",
        f"rook-ceph-osd-rack-{'r' * 200}",
    ]
    selectors = [budget["spec"]["selector"]["matchLabels"] for budget in budgets]
    assert [selector["topology-location-rack"] for selector in selectors] == drain["domains"]


def drain_config_map(drain_settings, live=None, now=NOON):
    """Return the drain's ConfigMap for these settings. `live` is the existing one."""
    return kubernetes_budgets.drain_config_map(CLUSTER, drain_settings, "r1", live, now)


def test_the_start_of_a_drain_stays():
    first = drain_config_map(NODE_1_DRAINING)
    assert first["metadata"]["name"] == "rook-ceph-pdbstatemap"
    assert first["data"] == {
        "draining-failure-domain": "node-1",
        "draining-failure-domain-duration": NOON,
        "set-no-out": "true",
        "budgets": "rook-ceph-osd-host-node-2,rook-ceph-osd-host-node-3",
    }
    start_key = "draining-failure-domain-duration"
    assert (
        drain_config_map({**NODE_1_DRAINING, "noout": False}, first, LATER)["data"][start_key]
        == NOON
    )
    assert (
        drain_config_map({**NODE_1_DRAINING, "draining": "node-2"}, first, LATER)["data"][start_key]
        == LATER
    )
    assert drain_config_map(NO_DRAIN, first, LATER)["data"][start_key] == ""


def applied_budgets(drain_settings):
    """Return the budgets for these drain settings as they are after we applied them, by name."""
    budgets = kubernetes_budgets.budgets(CLUSTER, "policy/v1", drain_settings)
    return {
        budget["metadata"]["name"]: kubernetes_drift.with_last_applied(budget) for budget in budgets
    }


def test_the_state_of_budgets_is_reported():
    report = kubernetes_budgets.report_state(
        drain_config_map(NODE_1_DRAINING), applied_budgets(NODE_1_DRAINING), NOON_SECONDS + 90
    )
    assert (report["name"], report["record"], report["drifted"]) == ("budgets", "r1", [])
    assert report["notes"] == {"draining": "node-1", "seconds": "90", "noout": "true"}
    without_drain = kubernetes_budgets.report_state(
        drain_config_map(NO_DRAIN), applied_budgets(NO_DRAIN), NOON_SECONDS
    )
    assert without_drain["notes"] == {"draining": "", "seconds": "0", "noout": ""}
    missing = kubernetes_budgets.report_state(None, {}, NOON_SECONDS)
    assert (missing["record"], missing["active"], missing["drifted"]) == ("", "", [])


def test_missing_or_edited_budgets_are_reported():
    live_budgets = applied_budgets(NODE_1_DRAINING)
    live_budgets["rook-ceph-osd-host-node-2"]["spec"]["maxUnavailable"] = 5
    del live_budgets["rook-ceph-osd-host-node-3"]
    assert kubernetes_budgets.report_state(
        drain_config_map(NODE_1_DRAINING), live_budgets, NOON_SECONDS
    )["drifted"] == [
        "PodDisruptionBudget rook-ceph-osd-host-node-2 was edited: spec.maxUnavailable",
        "PodDisruptionBudget rook-ceph-osd-host-node-3: missing",
    ]


@pytest.mark.parametrize(("count", "max_unavailable"), [(3, 0), (5, 1)])
def test_a_mon_in_maintenance_may_go_and_uses_up_its_part_of_the_budget(count, max_unavailable):
    """The budget excludes mon.b, and lets one mon fewer of the others be evicted."""
    spec = {"mon": {"count": count}, "disruptionManagement": {"managePodBudgets": True}}
    cluster = kubernetes_cluster.parse({**RAW, "spec": spec})
    (without_drain,) = desired.budgets(cluster, {"mon"}, "policy/v1", ())
    (in_maintenance,) = desired.budgets(cluster, {"mon"}, "policy/v1", ["b"])
    assert in_maintenance["spec"]["maxUnavailable"] == max_unavailable
    assert in_maintenance["spec"]["selector"]["matchExpressions"] == [
        {"key": "mon", "operator": "NotIn", "values": ["b"]}
    ]

    drain = {**NO_DRAIN, "draining": "node-2", "mons_away": ["b"]}
    state = kubernetes_budgets.drain_config_map(cluster, drain, "r", None, NOON)

    def drift(budget):
        live = {kubernetes_budgets.OF_MONS: budget} if budget else {}
        return kubernetes_budgets.report_state(state, live, 0, of_mons=in_maintenance)["drifted"]

    assert len(drift(without_drain)) == 1
    assert drift(in_maintenance) == []
    assert drift(None) == ["PodDisruptionBudget rook-ceph-mon-pdb: missing"]
