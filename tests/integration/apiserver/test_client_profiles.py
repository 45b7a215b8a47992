"""CSI drivers get the settings to reach a cluster and its parts.

When the cluster or a part is deleted, its settings are removed.

A part is a RADOS namespace or a subvolume group. `profiles.ensure` creates or updates its
ClientProfile, and returns "" or why drivers cannot use it yet. `profiles.delete` deletes it. `site`
is the test's namespace. Within `site.running_operator()` the operator runs, with simulated hosts.
`site.apply(**spec)` creates or edits the CephCluster `c1`. `create_imported_objects` creates the
Secret and ConfigMap of an external cluster, and `make_ceph_answer` makes that cluster report
`CEPH_ANSWER`.
"""

import json
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    api as kubernetes_api,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    cluster as kubernetes_cluster,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.clients import (
    csi_objects as kubernetes_csi_objects,
)

from lab.kubernetes.plane import ControlPlane
from orchestrator.model.applications import client_profiles as ids
from orchestrator.model.applications.client_profiles import ClientProfile
from orchestrator.stores import StoreError
from orchestrator.stores.kubernetes.client_profiles import (
    CEPH_CONNECTION,
    CLIENT_PROFILE,
    CRD_MISSING_MESSAGE,
    STILL_DELETING_MESSAGE,
    ClientProfiles,
    is_up_to_date,
)
from orchestrator.stores.kubernetes.connection import Connection, Kind
from tests.fakes import released
from tests.integration.apiserver import drivers
from tests.integration.apiserver.site import Site
from tests.integration.apiserver.test_external import (
    CEPH_ANSWER,
    create_imported_objects,
    make_ceph_answer,
)
from tests.waiting import eventually

ROOKS = json.loads(Path(released.__file__).with_name("rook_objects.json").read_text())["csi"]
MONS = ["192.0.2.1:6789", "192.0.2.2:6789"]
RADOS_NAMESPACE = Kind("ceph.rook.io/v1", "CephBlockPoolRadosNamespace")
STORE = Kind(RADOS_NAMESPACE.api_version, "CephObjectStore")
CSI_FINALIZER = "csi.ceph.com/cleanup"
"""The finalizer that the CSI operator sets."""


@pytest.fixture(scope="module", autouse=True)
def _drivers(connection: Connection) -> Iterator[None]:
    drivers.install_crds(connection)
    yield
    drivers.remove_crds(connection)


@pytest.fixture
def profiles(site: Site) -> ClientProfiles:
    return ClientProfiles(connection=site.connection)


@pytest.fixture
def write_csi_objects(
    site: Site, control_plane: ControlPlane, monkeypatch: pytest.MonkeyPatch
) -> Any:
    """Return a function that writes the CSI objects of the whole cluster, as the role does."""
    monkeypatch.setenv("K8S_AUTH_KUBECONFIG", str(control_plane.kubeconfig))

    def write(mons: list[str] = MONS, **spec: Any) -> list[str]:
        raw = {"metadata": {"name": "c1", "namespace": site.namespace}, "spec": spec}
        cluster = kubernetes_cluster.parse(raw)
        api = kubernetes_api.Api(site.namespace)
        return kubernetes_csi_objects.write(api, cluster, mons, check=False)

    return write


def get_object(site: Site, kind: Kind, name: str = "") -> dict[str, Any]:
    """Return an object, or {}. The default name is that of the whole cluster's objects."""
    return site.connection.get(kind, site.namespace, name or site.namespace) or {}


def group_profile(site: Site, name: str = "group-a", **more: str) -> ClientProfile:
    """Return the wanted profile of a subvolume group. `chosen=` sets its clusterID."""
    return ids.for_subvolume_group(site.namespace, "myfs", name, **more)


def test_drivers_follow_the_mons(site: Site, write_csi_objects: Any) -> None:
    name = site.namespace
    assert write_csi_objects(MONS[:1]) == [
        f"create CephConnection {name}",
        f"create ClientProfile {name}",
    ]
    assert write_csi_objects(MONS, csi={"readAffinity": {"enabled": True}}) == [
        f"change CephConnection {name}"
    ]
    connection_spec = get_object(site, CEPH_CONNECTION)["spec"]
    assert connection_spec["monitors"] == MONS
    assert "kubernetes.io/hostname" in connection_spec["readAffinity"]["crushLocationLabels"]
    assert write_csi_objects(MONS, csi={"readAffinity": {"enabled": True}}) == []


def test_a_part_of_a_pool_gets_the_same_profile_as_from_rook(
    site: Site, profiles: ClientProfiles
) -> None:
    wanted = ids.for_rados_namespace(site.namespace, "replicapool", "namespace-a")
    assert profiles.ensure(site.namespace, wanted) == ""
    created = get_object(site, CLIENT_PROFILE, wanted.cluster_id)
    secret = {"name": "rook-csi-rbd-provisioner", "namespace": site.namespace}
    assert created["spec"] == {
        "cephConnectionRef": {"name": site.namespace},
        "rbd": {
            "cephCsiSecrets": {
                "controllerPublishSecret": secret,
                "nodePublishSecret": secret | {"name": "rook-csi-rbd-node"},
            },
            "radosNamespace": "namespace-a",
        },
    }
    profiles.ensure(site.namespace, wanted)
    assert get_object(site, CLIENT_PROFILE, wanted.cluster_id) == created
    profiles_by_name = profiles.list_by_name(site.namespace) or {}
    assert is_up_to_date(profiles_by_name, site.namespace, wanted)
    assert not is_up_to_date(profiles_by_name, site.namespace, group_profile(site))


@pytest.mark.empty_strings
def test_a_group_is_mounted_like_the_whole_cluster_and_edits_by_others_stay(
    site: Site, profiles: ClientProfiles, write_csi_objects: Any
) -> None:
    write_csi_objects()
    wanted = group_profile(site)
    profiles.ensure(site.namespace, wanted)
    foreign_edit = {
        "spec": {"cephFs": {"fuseMountOptions": {"debug": "true"}, "radosNamespace": ""}}
    }
    site.connection.patch(CLIENT_PROFILE, site.namespace, wanted.cluster_id, foreign_edit)

    write_csi_objects(csi={"cephfs": {"kernelMountOptions": "ms_mode=secure"}})
    profiles.ensure(site.namespace, wanted)
    cephfs_spec = get_object(site, CLIENT_PROFILE, wanted.cluster_id)["spec"]["cephFs"]
    assert cephfs_spec["kernelMountOptions"] == {"ms_mode": "secure"}
    assert (cephfs_spec["fuseMountOptions"], cephfs_spec["radosNamespace"]) == (
        {"debug": "true"},
        "",
    )
    assert cephfs_spec["subVolumeGroup"] == "group-a"


def test_a_cluster_id_belongs_to_one_part(
    site: Site, profiles: ClientProfiles, write_csi_objects: Any
) -> None:
    profiles.ensure(site.namespace, group_profile(site, chosen="team"))
    with_same_id = ids.for_rados_namespace(site.namespace, "images", "team", chosen="team")
    # The drivers for pools and for filesystems may share a clusterID.
    assert profiles.ensure(site.namespace, with_same_id) == ""
    assert set(get_object(site, CLIENT_PROFILE, "team")["spec"]) == {
        "cephConnectionRef",
        "cephFs",
        "rbd",
    }

    write_csi_objects()
    for used_id in ("team", site.namespace):
        with pytest.raises(StoreError, match=f'"{used_id}": is the clusterID of something else'):
            profiles.ensure(site.namespace, group_profile(site, "group-b", chosen=used_id))
    with pytest.raises(StoreError, match='"Team_A": cannot be the name of a ClientProfile'):
        profiles.ensure(site.namespace, group_profile(site, chosen="Team_A"))


def test_a_deleted_part_is_forgotten_and_the_whole_cluster_is_not(
    site: Site, profiles: ClientProfiles, write_csi_objects: Any
) -> None:
    write_csi_objects()
    wanted = group_profile(site)
    profiles.ensure(site.namespace, wanted)
    profiles.delete("elsewhere", wanted.cluster_id)
    profiles.delete(site.namespace, site.namespace)
    assert get_object(site, CLIENT_PROFILE, wanted.cluster_id)
    profiles.delete(site.namespace, wanted.cluster_id)
    assert not get_object(site, CLIENT_PROFILE, wanted.cluster_id)
    assert get_object(site, CLIENT_PROFILE)


def test_a_profile_that_is_being_cleaned_up_is_waited_for(
    site: Site, profiles: ClientProfiles
) -> None:
    wanted = group_profile(site)
    profiles.ensure(site.namespace, wanted)
    set_finalizers(site, wanted.cluster_id, [CSI_FINALIZER])
    profiles.delete(site.namespace, wanted.cluster_id)
    assert profiles.ensure(site.namespace, wanted) == STILL_DELETING_MESSAGE
    set_finalizers(site, wanted.cluster_id, None)
    assert profiles.ensure(site.namespace, wanted) == ""


def set_finalizers(site: Site, name: str, finalizers: list[str] | None) -> None:
    """Set the finalizers of a ClientProfile as the CSI operator would. None removes them."""
    body = {"metadata": {"finalizers": finalizers}}
    site.connection.patch(CLIENT_PROFILE, site.namespace, name, body)


def test_with_a_deleted_cluster_the_connection_goes_last(
    site: Site, write_csi_objects: Any
) -> None:
    with site.running_operator():
        site.apply()
        eventually(site.is_ready)
        write_csi_objects()
        set_finalizers(site, site.namespace, [CSI_FINALIZER])
        site.delete()
        eventually(lambda: "deletionTimestamp" in get_object(site, CLIENT_PROFILE)["metadata"])
        assert get_object(site, CEPH_CONNECTION)  # the drivers' operator needs it to clean up
        set_finalizers(site, site.namespace, None)
        eventually(lambda: not site.get())
    assert not get_object(site, CEPH_CONNECTION)


def test_a_deleted_cluster_does_not_wait_for_drivers_that_are_gone(
    site: Site, profiles: ClientProfiles, write_csi_objects: Any
) -> None:
    write_csi_objects()
    set_finalizers(site, site.namespace, [CSI_FINALIZER])
    now = datetime.now(UTC)
    assert not profiles.delete_for_cluster(site.namespace, now)
    assert profiles.delete_for_cluster(site.namespace, now + timedelta(minutes=5))
    assert get_object(site, CEPH_CONNECTION)
    set_finalizers(site, site.namespace, None)


def test_drivers_reach_an_external_cluster_until_it_is_deleted(site: Site) -> None:
    site.runners.prepare = make_ceph_answer
    create_imported_objects(site)
    with site.running_operator():
        site.apply(external={"enable": True}, csi={"readAffinity": {"enabled": True}})
        eventually(lambda: get_object(site, CLIENT_PROFILE))
        connection_spec = get_object(site, CEPH_CONNECTION)["spec"]
        assert connection_spec["monitors"] == ["10.9.0.1:3300"]
        assert "kubernetes.io/hostname" in connection_spec["readAffinity"]["crushLocationLabels"]
        assert get_object(site, CLIENT_PROFILE)["spec"]["cephFs"]["kernelMountOptions"]

        mons = [{"name": "a", "rank": 0, "addrs": ["[v2:10.9.0.7:3300]"]}]
        site.runner().answer = {**CEPH_ANSWER, "mons": mons}
        site.apply(csi={"readAffinity": {"enabled": False}})
        moved = {"monitors": ["10.9.0.7:3300"]}
        eventually(lambda: get_object(site, CEPH_CONNECTION)["spec"] == moved)
        site.delete()
        eventually(lambda: not site.get())
    assert not get_object(site, CEPH_CONNECTION)
    assert not get_object(site, CLIENT_PROFILE)


def test_without_the_drivers_operator_nothing_fails(site: Site, profiles: ClientProfiles) -> None:
    drivers.remove_crds(site.connection)
    try:
        assert profiles.ensure(site.namespace, group_profile(site)) == CRD_MISSING_MESSAGE
        profiles.delete(site.namespace, "some")
        assert profiles.delete_for_cluster(site.namespace, datetime.now(UTC))
    finally:
        drivers.install_crds(site.connection)


@pytest.mark.empty_strings
def test_the_operator_keeps_the_profile_of_a_part_as_long_as_the_part(site: Site) -> None:
    with site.running_operator():
        site.apply()
        eventually(site.is_ready)
        create_resource(site, "CephBlockPool", "images", replicated={"size": 3})
        for name in ("blue", "same"):
            create_resource(site, RADOS_NAMESPACE.name, name, name="tenant", blockPoolName="images")
        wanted = ids.for_rados_namespace(site.namespace, "images", "tenant").cluster_id
        eventually(lambda: [cluster_id(site, name) for name in ("blue", "same")] == [wanted] * 2)
        assert get_object(site, CLIENT_PROFILE, wanted)["spec"]["rbd"]["radosNamespace"] == "tenant"

        site.connection.delete(RADOS_NAMESPACE, site.namespace, "same")
        eventually(lambda: not get_object(site, RADOS_NAMESPACE, "same"))
        assert get_object(site, CLIENT_PROFILE, wanted)  # the other object stands for the same part
        site.connection.delete(RADOS_NAMESPACE, site.namespace, "blue")
        eventually(lambda: not get_object(site, RADOS_NAMESPACE, "blue"))
        assert not get_object(site, CLIENT_PROFILE, wanted)


def test_a_part_of_an_external_cluster_is_only_told_to_drivers(site: Site) -> None:
    site.runners.prepare = make_ceph_answer
    create_imported_objects(site)
    with site.running_operator():
        site.apply(external={"enable": True})
        create_resource(
            site, RADOS_NAMESPACE.name, "blue", blockPoolName="images", clusterID="blue"
        )
        eventually(lambda: cluster_id(site, "blue") == "blue")
        assert get_object(site, RADOS_NAMESPACE, "blue")["status"]["phase"] == "Ready"
        assert get_object(site, CLIENT_PROFILE, "blue")["spec"]["rbd"]["radosNamespace"] == "blue"
        site.connection.delete(RADOS_NAMESPACE, site.namespace, "blue")
        eventually(lambda: not get_object(site, RADOS_NAMESPACE, "blue"))
        assert not get_object(site, CLIENT_PROFILE, "blue")
        external_gateway = {"port": 80, "externalRgwEndpoints": [{"ip": "192.0.2.7"}]}
        create_resource(site, STORE.name, "far", gateway=external_gateway)
        eventually(lambda: "info" in (get_object(site, STORE, "far").get("status") or {}))
        assert get_object(site, STORE, "far")["status"]["info"] == {
            "endpoint": "http://192.0.2.7:80"
        }
        assert site.runner().machines.runs == []


def create_resource(site: Site, kind: str, name: str, /, **spec: Any) -> None:
    """Create an object of one of Rook's kinds in the test's namespace."""
    api_kind = Kind(RADOS_NAMESPACE.api_version, kind)
    meta = {"name": name, "namespace": site.namespace}
    body = {"apiVersion": api_kind.api_version, "kind": kind, "metadata": meta, "spec": spec}
    site.connection.create(api_kind, body)


def cluster_id(site: Site, name: str) -> str:
    """Return the clusterID in the status of a CephBlockPoolRadosNamespace, or ""."""
    status = get_object(site, RADOS_NAMESPACE, name).get("status") or {}
    return str((status.get("info") or {}).get("clusterID") or "")
