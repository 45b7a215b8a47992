"""Tests what blocks the deletion of a CephCluster, what it removes, and that it always ends.

`site` is the test's namespace. Within `site.running_operator()` the operator runs, with simulated
hosts. `site.apply(**spec)` creates or edits the CephCluster `c1`. `site.runner()` is the fake
Ansible runner of the cluster: its `machines` are the simulated hosts and Ceph, and `machines.runs`
lists the playbooks that ran. A playbook pauses while the runner's event `held` is set, and the
event `busy` is set during that pause. `canceled` counts the canceled runs. `site.runners.prepare`
is called with each new cluster's runner. The label `nudged` only starts a reconcile.
"""

from collections.abc import Iterator
from typing import Any

import pytest

from orchestrator.stores.kubernetes.clusters import FINALIZER
from orchestrator.stores.kubernetes.connection import (
    CEPH_CLUSTER,
    CONFIG_MAP,
    PERSISTENT_VOLUME,
    SECRET,
    Connection,
    Kind,
)
from tests.fakes.operators import ScriptedRunner
from tests.integration.apiserver.site import CRD, Site, create_or_get
from tests.waiting import eventually

POOL = Kind("ceph.rook.io/v1", "CephBlockPool")
STORE = Kind("ceph.rook.io/v1", "CephObjectStore")


def minimal_crd(kind: str) -> dict[str, Any]:
    """Return the smallest CRD for a kind that the API server accepts.

    With it, the API server knows some of the child kinds, but not the others.
    """
    plural = f"{kind.lower()}s"
    schema = {"type": "object", "x-kubernetes-preserve-unknown-fields": True}
    version = {"name": "v1", "served": True, "storage": True}
    return {
        "apiVersion": CRD.api_version,
        "kind": CRD.name,
        "metadata": {"name": f"{plural}.ceph.rook.io"},
        "spec": {
            "group": "ceph.rook.io",
            "names": {"kind": kind, "plural": plural, "singular": kind.lower()},
            "scope": "Namespaced",
            "versions": [{**version, "schema": {"openAPIV3Schema": schema}}],
        },
    }


@pytest.fixture(scope="session")
def _children(connection: Connection) -> None:
    """Make sure that the API server serves the kinds of pools and object stores."""
    for kind in (POOL, STORE):
        create_or_get(connection, CRD, minimal_crd(kind.name))
    eventually(lambda: {POOL, STORE} <= set(connection.served(POOL.api_version)))


@pytest.fixture
def ready_site(site: Site) -> Iterator[Site]:
    """Yield the site with a running operator, after its CephCluster has become ready."""
    with site.running_operator():
        site.apply()
        eventually(site.is_ready)
        eventually(lambda: site.count_passes("converged"))
        yield site


def create_dependent(site: Site, kind: Kind, name: str) -> None:
    """Create an object with an empty spec that depends on the cluster."""
    meta = {"name": name, "namespace": site.namespace}
    body = {"apiVersion": kind.api_version, "kind": kind.name, "metadata": meta, "spec": {}}
    site.connection.create(kind, body)


def finalizers(site: Site, kind: Kind, name: str) -> list[str]:
    live = site.connection.get(kind, site.namespace, name) or {"metadata": {}}
    return list(live["metadata"].get("finalizers") or ())


def test_a_deleted_clusters_daemons_go_and_then_the_object(ready_site: Site) -> None:
    runner = ready_site.runner()
    disks = [disk.osd for machine in runner.machines.machines.values() for disk in machine.disks]
    ready_site.delete()
    eventually(lambda: not ready_site.get())

    assert runner.machines.runs[-3:-1] == ["absent.yml", "absent.yml"]
    assert not [unit for _, unit in runner.machines.units("osd") if unit.active == "active"]
    after = [disk.osd for machine in runner.machines.machines.values() for disk in machine.disks]
    assert after == disks
    assert finalizers(ready_site, SECRET, "rook-ceph-mon") == []
    assert finalizers(ready_site, CONFIG_MAP, "rook-ceph-mon-endpoints") == []


@pytest.mark.usefixtures("_children")
def test_children_block_and_are_listed_and_nothing_is_touched(ready_site: Site) -> None:
    create_dependent(ready_site, POOL, "replicapool")
    create_dependent(ready_site, POOL, "archive")
    create_dependent(ready_site, STORE, "objects")
    runs = list(ready_site.runner().machines.runs)
    ready_site.delete()
    blocked = eventually(lambda: ready_site.condition("DeletionIsBlocked"))

    expected = (
        f'CephCluster "{ready_site.namespace}/c1" will not be deleted until all dependents are '
        "removed: CephBlockPools: [archive replicapool], CephObjectStores: [objects]"
    )
    assert (blocked["status"], blocked["reason"]) == ("True", "ObjectHasDependents")
    assert blocked["message"] == expected
    assert ready_site.condition("Deleting")["message"] == "Deleting the CephCluster"
    assert (ready_site.status()["phase"], ready_site.status()["message"]) == ("Deleting", expected)
    assert ready_site.runner().machines.runs == runs

    for kind, name in ((POOL, "replicapool"), (POOL, "archive"), (STORE, "objects")):
        ready_site.connection.delete(kind, ready_site.namespace, name)
    ready_site.label("c1", nudged="true")
    eventually(lambda: not ready_site.get())


@pytest.mark.usefixtures("_children")
def test_a_foreground_deletion_is_not_called_harmless(ready_site: Site) -> None:
    """Kubernetes then deletes the daemons despite the block, and the status must say so."""
    create_dependent(ready_site, POOL, "replicapool")
    ready_site.connection.delete(
        CEPH_CLUSTER, ready_site.namespace, "c1", propagationPolicy="Foreground"
    )
    eventually(lambda: "DaemonsRemoved" in [reason for _, reason, _ in ready_site.events()])
    eventually(lambda: "so clients stop" in ready_site.status()["message"])

    ready_site.connection.delete(POOL, ready_site.namespace, "replicapool")
    ready_site.connection.patch(
        CEPH_CLUSTER, ready_site.namespace, "c1", {"metadata": {"finalizers": []}}
    )


@pytest.mark.usefixtures("_children")
def test_the_end_of_a_block_is_reported(ready_site: Site) -> None:
    create_dependent(ready_site, POOL, "replicapool")
    ready_site.delete()
    eventually(lambda: ready_site.condition("DeletionIsBlocked"))
    runner = ready_site.runner()
    runner.held.set()
    ready_site.connection.delete(POOL, ready_site.namespace, "replicapool")
    ready_site.label("c1", nudged="true")
    eventually(runner.busy.is_set)

    condition = ready_site.condition("DeletionIsBlocked")
    assert (condition["status"], condition["reason"]) == ("False", "ObjectHasNoDependents")
    assert condition["message"] == (
        f'CephCluster "{ready_site.namespace}/c1" has no dependent custom resources '
        "blocking deletion"
    )
    runner.held.clear()
    eventually(lambda: not ready_site.get())


def create_csi_volume(
    site: Site, name: str, cluster: str, driver: str = "rook-ceph.rbd.csi.ceph.com"
) -> None:
    """Create a PersistentVolume of a CSI driver, with `cluster` as its clusterID."""
    csi = {"driver": driver, "volumeHandle": name, "volumeAttributes": {"clusterID": cluster}}
    spec = {"capacity": {"storage": "1Gi"}, "accessModes": ["ReadWriteOnce"], "csi": csi}
    meta = {"name": f"{name}-{site.namespace}"}
    body = {"apiVersion": "v1", "kind": "PersistentVolume", "metadata": meta, "spec": spec}
    site.connection.create(PERSISTENT_VOLUME, body)


def test_volumes_of_this_cluster_block_and_those_of_others_do_not(ready_site: Site) -> None:
    create_csi_volume(ready_site, "mine", ready_site.namespace)
    create_csi_volume(ready_site, "another", "elsewhere")
    create_csi_volume(ready_site, "foreign", ready_site.namespace, "ebs.csi.aws.com")
    ready_site.delete()
    blocked = eventually(lambda: ready_site.condition("DeletionIsBlocked"))
    assert blocked["message"].endswith(f"removed: PersistentVolumes: [mine-{ready_site.namespace}]")

    ready_site.apply(cleanupPolicy={"allowUninstallWithVolumes": True})
    eventually(lambda: not ready_site.get())


def test_with_the_confirmation_the_disks_are_cleared(ready_site: Site) -> None:
    machines = ready_site.runner().machines.machines.values()
    assert all(disk.osd for machine in machines for disk in machine.disks)
    ready_site.apply(cleanupPolicy={"confirmation": "yes-really-destroy-data"})
    eventually(lambda: ready_site.count_passes("blocked"))
    ready_site.delete()
    eventually(lambda: not ready_site.get())

    assert not any(disk.osd for machine in machines for disk in machine.disks)


def test_the_confirmation_alone_deletes_nothing(ready_site: Site) -> None:
    runs = list(ready_site.runner().machines.runs)
    ready_site.apply(cleanupPolicy={"confirmation": "yes-really-destroy-data"})
    eventually(lambda: ready_site.count_passes("blocked"))

    assert "playbook" not in ready_site.status()["message"]
    assert [
        run for run in ready_site.runner().machines.runs[len(runs) :] if run != "facts.yml"
    ] == []
    assert ready_site.get()["metadata"]["finalizers"] == [FINALIZER]


def test_a_deletion_in_mid_run_cancels_it(site: Site) -> None:
    def hold(runner: ScriptedRunner) -> None:
        runner.held.set()

    site.runners.prepare = hold
    with site.running_operator():
        site.apply()
        runner = site.runner()
        eventually(runner.busy.is_set)
        site.delete()
        eventually(lambda: runner.canceled)
        runner.held.clear()
        eventually(lambda: not site.get())

        assert runner.machines.fsids == set()


def test_a_cluster_that_was_never_understood_can_be_deleted(site: Site) -> None:
    """A CephCluster whose spec was invalid from the start can be deleted."""
    with site.running_operator():
        site.apply(network={"addressRanges": {"public": ["10.0.0.0/99"]}})
        eventually(lambda: site.count_passes("invalid"))
        site.delete()
        eventually(lambda: not site.get())


def test_an_invalid_cluster_that_lost_its_identity_keeps_its_finalizer(ready_site: Site) -> None:
    wrong = {"spec": {"network": {"addressRanges": {"public": ["10.0.0.0/99"]}}}}
    ready_site.connection.patch(CEPH_CLUSTER, ready_site.namespace, "c1", wrong)
    eventually(lambda: ready_site.count_passes("invalid"))
    secret = (SECRET, ready_site.namespace, "rook-ceph-mon")
    ready_site.connection.patch(*secret, {"metadata": {"finalizers": None}})
    ready_site.connection.delete(*secret)
    ready_site.delete()
    wrong["spec"]["network"]["addressRanges"]["public"] = ["10.0.0.0/98"]
    ready_site.connection.patch(CEPH_CLUSTER, ready_site.namespace, "c1", wrong)
    eventually(lambda: "10.0.0.0/98" in ready_site.status()["message"])

    assert finalizers(ready_site, CEPH_CLUSTER, "c1") == [FINALIZER]


def test_with_two_in_a_namespace_the_one_with_daemons_can_be_deleted(ready_site: Site) -> None:
    ready_site.apply("c2")
    eventually(lambda: ready_site.count_passes("blocked", "c2"))
    first, second = ready_site.runner("c1"), ready_site.runner("c2")
    ready_site.delete("c1")
    eventually(lambda: not ready_site.get("c1"))

    assert "absent.yml" in first.machines.runs
    assert set(second.machines.runs) <= {"facts.yml"}
