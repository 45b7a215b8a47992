"""Tests the controller with a real API server.

The tests check what triggers a reconcile, what stops it, and what it reports.

A pass is one reconcile. `site` is the test's namespace. Within `site.running_operator()` the
operator runs, with simulated hosts. `site.apply(**spec)` creates or edits the CephCluster `c1`.
`site.runner()` is the fake Ansible runner of the cluster: its `machines` are the simulated hosts
and Ceph, and `machines.runs` lists the playbooks that ran. A playbook pauses while the runner's
event `held` is set, and the event `busy` is set during that pause. `canceled` counts the canceled
runs. `site.runners.prepare` is called with each new cluster's runner. An event is a tuple of type,
reason and message. The label `again` only starts a pass. `CREATION` lists the playbooks that create
a cluster.
"""

import threading
from collections.abc import Iterator
from typing import Any

import pytest

from lab.kubernetes.plane import ControlPlane
from orchestrator.controller import operator
from orchestrator.model import ownership
from orchestrator.model.confirmations import NEW_CLUSTER_DESPITE
from orchestrator.model.names import ClusterKey
from orchestrator.stores.kubernetes.connection import (
    CEPH_CLUSTER,
    CONFIG_MAP,
    CRON_JOB,
    ENDPOINT_SLICE,
    NODE,
    SECRET,
    SERVICE_MONITOR,
    Connection,
    Kind,
)
from orchestrator.stores.kubernetes.statuses import StatusSubresource
from tests.fakes.operators import ScriptedRunner
from tests.integration.apiserver.monitoring import install_service_monitor_crd
from tests.integration.apiserver.site import CRD, Site, create_or_get
from tests.waiting import eventually

CREATION = ["facts.yml", "site.yml"]


def test_a_cluster_is_made_and_its_status_says_so(site: Site) -> None:
    with site.running_operator():
        site.apply()
        eventually(site.is_ready)
        eventually(lambda: (site.status().get("ceph") or {}).get("health"))
        eventually(lambda: site.count_passes("converged"))

        cluster = site.get()
        assert site.runner().machines.runs == CREATION
        assert cluster["metadata"]["finalizers"] == ["cephcluster.ceph.rook.io"]
        assert cluster["status"]["state"] == "Created"
        assert cluster["status"]["ceph"]["health"] == "HEALTH_OK"
        assert cluster["status"]["observedGeneration"] == 1
        assert site.condition("Ready")["message"] == "Cluster created successfully"
        assert site.events() == [
            (
                "Normal",
                "ReconcileSucceeded",
                f'successfully configured CephCluster "{site.namespace}/c1"',
            )
        ]


def test_the_operators_own_writes_start_no_pass(site: Site) -> None:
    with site.running_operator():
        site.apply()
        eventually(lambda: site.count_passes("converged"))
        before = site.count_passes()
        for number in range(20):
            site.write_status(message=f"by hand {number}")
        site.apply(mgr={"count": 1})
        eventually(lambda: site.is_ready(generation=2))
        eventually(lambda: site.count_passes() > before)

        assert site.count_passes() == before + 1


def test_missing_service_monitors_give_an_event_and_no_failure(site: Site) -> None:
    def without_crd(runner: ScriptedRunner) -> None:
        """Make each host report that the ServiceMonitor CRD is not installed."""
        for machine in runner.machines.machines.values():
            machine.services.append({"name": "monitors", "installed": False})

    site.runners.prepare = without_crd
    with site.running_operator():
        site.apply(monitoring={"enabled": True})
        eventually(site.is_ready)
        eventually(lambda: len(site.events()) > 1)
        kinds = [(kind, reason) for kind, reason, _message in site.events()]
        assert sorted(kinds) == [
            ("Normal", "ReconcileSucceeded"),
            ("Warning", "ServiceMonitorsNotServed"),
        ]


def test_the_status_says_when_an_image_is_asked(site: Site) -> None:
    site.apply()
    meta = site.get()["metadata"]
    key = ClusterKey(site.namespace, "c1")
    operator._report_version_detection(StatusSubresource(site.connection, meta["uid"]), key)

    condition = site.condition("Progressing")
    assert (condition["status"], condition["reason"]) == ("True", "ClusterProgressing")
    assert condition["message"] == site.status()["message"] == "Detecting Ceph version"


def test_the_status_counts_refusals_of_all_restarts(site: Site) -> None:
    """If Ceph refuses to let any OSD stop, the status says since when, and what comes next."""
    with site.running_operator():
        site.apply(continueUpgradeAfterChecksEvenIfNotHealthy=True)
        eventually(lambda: site.count_passes("converged"))
        machines = site.runner().machines
        machines.refusals = dict.fromkeys(range(3), "pg 11.3 would become inactive")
        for _machine, unit in machines.units("osd"):
            # The recorded config hash is now outdated, so the OSD needs a restart.
            unit.record = "0000.net"
        site.label("c1", again="x")
        eventually(lambda: (site.status().get("storage") or {}).get("restartsRefusedSince"))
        assert "restarts anyway in 10 min" in site.status()["message"]
        assert machines.restarted == []


def test_an_edit_in_mid_run_cancels_that_clusters_run_and_no_other(site: Site) -> None:
    site.runners.prepare = lambda runner: runner.held.set()
    other = Site(
        site.connection, f"{site.namespace}-other", site.home, site.runners, site.metrics
    ).create_namespace()
    with site.running_operator(namespace=""):
        site.apply()
        other.apply()
        edited_runner = site.runner()
        other_runner = other.runner()
        eventually(edited_runner.busy.is_set)
        eventually(other_runner.busy.is_set)

        site.apply(mgr={"count": 1})
        eventually(lambda: edited_runner.canceled)
        edited_runner.held.clear()
        eventually(lambda: site.is_ready(generation=2))

        assert site.status()["observedGeneration"] == 2
        assert len([unit for _, unit in edited_runner.machines.units("mgr")]) == 1
        assert other_runner.busy.is_set()
        assert other_runner.canceled == 0
        assert other.status()["phase"] == "Progressing"

        other_runner.held.clear()
        eventually(other.is_ready)
        assert other_runner.machines.runs == CREATION


def test_a_cancelled_run_is_no_error_of_the_cluster(site: Site) -> None:
    site.runners.prepare = lambda runner: runner.held.set()
    with site.running_operator():
        site.apply()
        runner = site.runner()
        eventually(runner.busy.is_set)
        runner.busy.clear()
        site.apply(mgr={"count": 1})
        eventually(lambda: runner.canceled and runner.busy.is_set())

        assert site.status()["state"] == "Creating"
        assert site.count_passes("failed") == 0
        assert site.events() == []
        runner.held.clear()
        eventually(lambda: site.is_ready(generation=2))


def test_an_invalid_spec_is_reported_and_a_corrected_one_is_applied(site: Site) -> None:
    with site.running_operator():
        site.apply(mon={"count": 3}, network={"addressRanges": {"public": ["10.0.0.0/99"]}})
        eventually(lambda: site.count_passes("invalid"))

        assert "10.0.0.0/99" in site.status()["message"]
        assert site.condition("UpToDate")["reason"] == "ManifestInvalid"
        assert site.runner().machines.runs == []

        site.apply(network=None)
        eventually(lambda: site.is_ready(generation=2))


def test_a_failed_run_is_tried_again_without_any_edit(site: Site) -> None:
    def cut(runner: ScriptedRunner) -> None:
        """Make the next run fail after its first operation."""
        runner.machines.cut_after = 1

    site.runners.prepare = cut
    with site.running_operator():
        site.apply()
        eventually(site.is_ready)

        assert site.count_passes("failed") == 1
        assert ("Warning", "ReconcileFailed") in [event[:2] for event in site.events()]
        assert len(site.runner().machines.fsids) == 1


def test_a_field_without_effect_gives_an_event(site: Site) -> None:
    with site.running_operator():
        site.apply(security={"keyRotation": {"enabled": True}})
        eventually(lambda: site.count_passes("converged"))

        messages = [text for _, reason, text in site.events() if reason == "FieldWithoutEffect"]
        (text,) = messages
        assert "spec.security.keyRotation: is only for device sets" in text


def test_the_label_do_not_reconcile_stops_all_passes(site: Site) -> None:
    with site.running_operator():
        site.apply()
        eventually(site.is_ready)
        site.label("c1", **{"ceph.rook.io/do-not-reconcile": "true"})
        eventually(lambda: site.count_passes("skipped"))
        runs = list(site.runner().machines.runs)
        site.apply(mgr={"count": 1})
        eventually(lambda: site.count_passes("skipped") == 2)

        assert site.runner().machines.runs == runs
        assert ("Normal", "ReconcileSkipped") in [event[:2] for event in site.events()]

        site.label("c1", **{"ceph.rook.io/do-not-reconcile": None})
        eventually(lambda: site.is_ready(generation=2))


def test_two_clusters_in_a_namespace_wait_for_each_other(site: Site) -> None:
    with site.running_operator():
        site.apply("c1")
        eventually(site.is_ready)
        fsid = site.status()["ceph"]["fsid"]
        site.apply("c2")
        eventually(
            lambda: site.count_passes("blocked", "c1") and site.count_passes("blocked", "c2")
        )

        assert "other CephClusters too: c2" in site.status("c1")["message"]
        assert "other CephClusters too: c1" in site.status("c2")["message"]
        assert site.condition("Ready", "c1")["status"] == "True"
        assert site.runner("c2").machines.runs == []
        assert site.runner("c1").machines.runs == CREATION

        site.delete("c2")
        eventually(lambda: not site.get("c2"))
        site.apply("c1", mgr={"count": 1})
        eventually(lambda: site.is_ready(generation=2))

        assert site.connection.get(SECRET, site.namespace, "rook-ceph-mon")
        assert site.status()["ceph"]["fsid"] == fsid


def test_an_owned_object_that_was_changed_by_hand_wakes_a_pass(site: Site) -> None:
    with site.running_operator():
        site.apply()
        eventually(lambda: site.count_passes("converged"))
        before = eventually(lambda: site.count_passes("converged"))
        body = {"data": {"data": "somebody=else"}}
        site.connection.patch(CONFIG_MAP, site.namespace, "rook-ceph-mon-endpoints", body)

        eventually(lambda: site.count_passes("converged") > before)


POD = {
    "restartPolicy": "Never",
    "containers": [{"name": "prune", "image": "localhost/none"}],
}
DAILY = {"schedule": "0 0 * * *", "jobTemplate": {"spec": {"template": {"spec": POD}}}}
BODY_BY_KIND: dict[Kind, dict[str, Any]] = {
    CRON_JOB: {"spec": DAILY},
    ENDPOINT_SLICE: {"addressType": "IPv4", "endpoints": []},
    SERVICE_MONITOR: {"spec": {"selector": {}, "endpoints": []}},
}


@pytest.fixture
def _service_monitor_served(control_plane: ControlPlane, connection: Connection) -> Iterator[None]:
    """Install the ServiceMonitor CRD for one test. Other tests need a server without this CRD."""
    install_service_monitor_crd(control_plane.kubeconfig)
    yield
    connection.delete(CRD, "", "servicemonitors.monitoring.coreos.com")
    eventually(lambda: not connection.served(SERVICE_MONITOR.api_version))


@pytest.mark.usefixtures("_service_monitor_served")
@pytest.mark.parametrize("kind", BODY_BY_KIND, ids=lambda kind: kind.name)
def test_a_deleted_object_of_the_cluster_starts_a_pass(site: Site, kind: Kind) -> None:
    with site.running_operator():
        site.apply()
        eventually(lambda: site.count_passes("converged"))
        cluster_metadata = site.get()["metadata"]
        meta = {
            "name": "beside",
            "namespace": site.namespace,
            "labels": {"rook_cluster": site.namespace},
            "ownerReferences": [ownership.reference(cluster_metadata)],
        }
        version = site.connection.resource(kind).group_version
        body = {"apiVersion": version, "kind": kind.name, "metadata": meta, **BODY_BY_KIND[kind]}
        site.connection.create(kind, body)
        before = site.count_passes("converged")
        site.connection.delete(kind, site.namespace, "beside")

        eventually(lambda: site.count_passes("converged") > before)


def test_a_node_that_comes_and_a_disk_that_is_found_wake_a_pass(site: Site) -> None:
    with site.running_operator():
        site.apply()
        before = eventually(lambda: site.count_passes("converged"))
        node = {"metadata": {"name": f"node-of-{site.namespace}"}}
        site.connection.create(NODE, {"apiVersion": "v1", "kind": "Node", **node})
        eventually(lambda: site.count_passes("converged") > before)

        before = site.count_passes("converged")
        create_or_get(
            site.connection,
            CONFIG_MAP,
            {
                "apiVersion": "v1",
                "kind": "ConfigMap",
                "metadata": {
                    "name": "local-device-n1",
                    "namespace": site.namespace,
                    "labels": {"app": "rook-discover"},
                },
            },
        )
        eventually(lambda: site.count_passes("converged") > before)


def test_a_new_operator_changes_nothing_and_watches_health_at_once(site: Site) -> None:
    with site.running_operator():
        site.apply()
        eventually(site.is_ready)
        eventually(lambda: site.count_passes("converged"))  # the status is there a moment earlier
    runner = site.runner()
    runs = list(runner.machines.runs)
    runner.machines.store.config[("global", "x")] = "y"
    with site.running_operator():
        new_runner = eventually(lambda: site.runner() is not runner and site.runner())
        # `asked` counts the health checks.
        eventually(lambda: new_runner.asked)
        eventually(lambda: site.count_passes("converged") >= 2)

        assert new_runner.machines.runs == [*runs, "facts.yml"]
        assert len(new_runner.machines.fsids) == 1


def test_health_is_updated_during_a_run_and_nothing_else_is(site: Site) -> None:
    site.environment["ROOK_CEPH_STATUS_CHECK_INTERVAL"] = "1s"
    with site.running_operator():
        site.apply()
        eventually(site.is_ready)
        runner = site.runner()
        runner.held.set()
        site.apply(mgr={"count": 1})
        eventually(runner.busy.is_set)
        status_before = eventually(
            lambda: site.status()["phase"] == "Progressing" and site.status()
        )
        # The health check now fails with this error.
        runner.unhealthy = "timed out after 15 s"
        eventually(lambda: site.status()["ceph"]["health"] == "HEALTH_ERR")

        status_after = site.status()
        assert status_after["ceph"]["details"] == {
            "error": {"severity": "Urgent", "message": "timed out after 15 s"}
        }
        assert status_after["ceph"]["fsid"] == status_before["ceph"]["fsid"]
        for name in ("phase", "message", "state"):
            assert status_after[name] == status_before[name]

        runner.unhealthy = ""
        eventually(lambda: site.status()["ceph"]["health"] == "HEALTH_OK")
        assert site.status()["ceph"]["previousHealth"] == "HEALTH_ERR"
        runner.held.clear()
        eventually(lambda: site.is_ready(generation=2))


def test_a_mon_that_leaves_the_quorum_wakes_a_pass(site: Site) -> None:
    site.environment["ROOK_MON_HEALTHCHECK_INTERVAL"] = "1s"
    with site.running_operator():
        site.apply()
        eventually(lambda: site.count_passes("converged"))
        machines = site.runner().machines
        machine, mon = next(machines.units("mon"))
        mon.active = "failed"
        eventually(lambda: mon.active == "active")

        assert len(machines.quorum()) == 3
        assert machine.reachable


def test_another_object_of_the_same_name_is_another_cluster(site: Site) -> None:
    with site.running_operator():
        site.apply()
        eventually(site.is_ready)
        first = site.runner()
        fsid = site.status()["ceph"]["fsid"]
        site.delete()
        eventually(lambda: not site.get())
        for name, kind in (("rook-ceph-mon", SECRET), ("rook-ceph-mon-endpoints", CONFIG_MAP)):
            site.connection.delete(kind, site.namespace, name)  # nobody collects garbage here
        site.apply()
        eventually(site.is_ready)

        assert site.runner() is not first
        assert site.status()["ceph"]["fsid"] != fsid
        assert first.source.read() is None


def delete_owned_objects(site: Site) -> None:
    """Remove all objects of the cluster except the CephCluster itself."""
    simulation = site.runner().machines
    for machine in simulation.machines.values():
        machine.units.clear()
        machine.conf.clear()
    for collection in (simulation.fsids, simulation.members_in_map, simulation.osds):
        collection.clear()
    for name, kind in (("rook-ceph-mon", SECRET), ("rook-ceph-mon-endpoints", CONFIG_MAP)):
        no_finalizers: dict[str, Any] = {"metadata": {"finalizers": None}}
        site.connection.patch(kind, site.namespace, name, no_finalizers)
        site.connection.delete(kind, site.namespace, name)


def test_with_all_objects_lost_a_second_cluster_needs_consent_in_the_manifest(site: Site) -> None:
    with site.running_operator():
        site.apply()
        eventually(site.is_ready)
        eventually(lambda: site.count_passes("converged"))
        fsid = site.status()["ceph"]["fsid"]
        delete_owned_objects(site)
        site.label("c1", again="x")
        eventually(lambda: fsid in site.status()["message"])

        assert "the data is still on the OSDs" in site.status()["message"]
        assert site.connection.get(SECRET, site.namespace, "rook-ceph-mon") is None
        # Each deletion and the label can start a pass of its own. All of them only look.
        runs = list(site.runner().machines.runs)
        assert (runs[: len(CREATION)], set(runs[len(CREATION) :])) == (CREATION, {"facts.yml"})

        # This annotation allows a new cluster in the place of the lost one.
        consent = {"metadata": {"annotations": {NEW_CLUSTER_DESPITE: fsid}}}
        site.connection.patch(CEPH_CLUSTER, site.namespace, "c1", consent)
        eventually(lambda: site.status()["ceph"]["fsid"] != fsid)
        eventually(site.is_ready)


def test_a_bug_in_one_cluster_does_not_affect_others(site: Site) -> None:
    class BrokenError(Exception):
        pass

    def broken() -> None:
        raise BrokenError

    other = Site(
        site.connection, f"{site.namespace}-other", site.home, site.runners, site.metrics
    ).create_namespace()
    with site.running_operator(namespace="") as manager:
        site.apply()
        eventually(site.is_ready)
        site.runner().members = broken
        site.apply(mgr={"count": 1})
        eventually(lambda: site.count_passes("error") >= 1)
        other.apply()
        eventually(other.is_ready)

        assert manager.liveness_error() == ""


@pytest.mark.parametrize("conflicts", [1, 5])
def test_a_status_that_somebody_else_writes_too_is_written_all_the_same(
    site: Site, monkeypatch: pytest.MonkeyPatch, conflicts: int
) -> None:
    conflicts_left = threading.Semaphore(conflicts)
    replace = Connection.replace

    def replace_with_conflict(self: Connection, kind, body, *, subresource=""):
        """Change the object just before a status write, so that the write has a conflict."""
        if subresource == "status" and conflicts_left.acquire(blocking=False):
            note = {"metadata": {"annotations": {f"n{id(body)}": "another writer"}}}
            self.patch(kind, body["metadata"]["namespace"], body["metadata"]["name"], note)
        return replace(self, kind, body, subresource=subresource)

    monkeypatch.setattr(Connection, "replace", replace_with_conflict)
    with site.running_operator():
        site.apply()
        eventually(site.is_ready)
        eventually(lambda: site.count_passes("converged"))

        assert site.count_passes("error") == 0
