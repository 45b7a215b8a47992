"""Manages the CSI ClientProfiles of RADOS namespaces and subvolume groups.

A StorageClass names a ClientProfile by its `clusterID`. The profile tells the CSI drivers which
cluster to use, and where to store volumes in it.

As in Rook, ClientProfiles are in the operator's namespace. The Ansible roles create the
cluster-wide ClientProfile, which is named after the cluster's namespace.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime, timedelta
from functools import partial
from typing import Any

from orchestrator.model.applications.client_profiles import ClientProfile
from orchestrator.shared import kube_names
from orchestrator.stores import StoreError
from orchestrator.stores.kubernetes.clusters import is_being_deleted, metadata, uid_of
from orchestrator.stores.kubernetes.connection import Connection, Kind, Object, retry_on_conflict

CLIENT_PROFILE = Kind("csi.ceph.io/v1", "ClientProfile")
CEPH_CONNECTION = Kind("csi.ceph.io/v1", "CephConnection")

SECRETS = {"rbd": "rook-csi-rbd-provisioner", "cephFs": "rook-csi-cephfs-provisioner"}
LOCATION_FIELDS = {"rbd": "radosNamespace", "cephFs": "subVolumeGroup"}
"""Maps `rbd` and `cephFs` to the ClientProfile field that says where volumes are stored."""

MOUNTING = ("kernelMountOptions", "fuseMountOptions")
"""The names of the mount option fields in a ClientProfile.

Their values are copied from the cluster-wide ClientProfile.
"""

CRD_MISSING_MESSAGE = (
    "CSI drivers cannot use its clusterID yet: the server has no ClientProfiles (csi.ceph.io/v1); "
    "install the operator of the CSI drivers"
)
STILL_DELETING_MESSAGE = (
    "it waits until the operator of the CSI drivers has removed its old ClientProfile"
)

DELETION_TIMEOUT = timedelta(minutes=1)
"""How long to wait for the CSI operator to finalize a deleted ClientProfile."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ClientProfiles:
    """Writes and deletes the ClientProfile resources of ceph-csi.

    They are stored in the operator's namespace, or in the cluster's if that is not known.
    """

    connection: Connection
    operator_namespace: str = ""

    def ensure(self, namespace: str, wanted: ClientProfile) -> str:
        """Create or update a ClientProfile for the Ceph cluster in the given namespace.

        Returns "" on success, or a message if CSI drivers cannot use the profile yet:

        - `CRD_MISSING_MESSAGE`: the ClientProfile CRD is not installed
        - `STILL_DELETING_MESSAGE`: an old profile with the same name is still being deleted

        Raises StoreError if the profile's clusterID is invalid or already taken.
        """
        if not self._is_crd_installed:
            return CRD_MISSING_MESSAGE
        if wanted.cluster_id == namespace:
            raise _cluster_id_taken_error(wanted)
        if not kube_names.VALID.fullmatch(wanted.cluster_id):
            raise StoreError(
                f'spec.clusterID: "{wanted.cluster_id}": cannot be the name of a ClientProfile; '
                "make the object again with small letters, digits and hyphens"
            )
        profile = retry_on_conflict(lambda: self._ensure_profile(namespace, wanted)) or {}
        return STILL_DELETING_MESSAGE if is_being_deleted(profile) else ""

    def list_by_name(self, namespace: str) -> Mapping[str, Object] | None:
        """Return all ClientProfiles by name, or None if the ClientProfile CRD is not installed."""
        if not self._is_crd_installed:
            return None
        profiles = self.connection.list(CLIENT_PROFILE, self.operator_namespace or namespace)
        return {str(metadata(profile).get("name")): profile for profile in profiles}

    def connect(self, namespace: str, specs: Mapping[Kind, Mapping[str, Any]]) -> None:
        """Create or update the CephConnection and ClientProfile of the cluster in `namespace`."""
        if not self._is_crd_installed:
            return
        for kind, spec in specs.items():
            retry_on_conflict(
                partial(
                    self._create_or_merge,
                    kind,
                    self.operator_namespace or namespace,
                    namespace,
                    spec,
                )
            )

    def _ensure_profile(self, namespace: str, wanted: ClientProfile) -> Object:
        profile_namespace = self.operator_namespace or namespace
        live = self.connection.get(CLIENT_PROFILE, profile_namespace, wanted.cluster_id)
        if live and not _has_same_target(live.get("spec") or {}, namespace, wanted):
            raise _cluster_id_taken_error(wanted)
        if live and is_being_deleted(live):
            return live
        cluster_profile = self.connection.get(CLIENT_PROFILE, profile_namespace, namespace)
        spec = build_spec(namespace, wanted, (cluster_profile or {}).get("spec") or {})
        return self._create_or_merge(CLIENT_PROFILE, profile_namespace, wanted.cluster_id, spec)

    def _create_or_merge(
        self, kind: Kind, profile_namespace: str, name: str, spec: Mapping[str, Any]
    ) -> Object:
        """Create the Kubernetes object, or merge the given fields into its spec.

        A field with the value None is removed.
        """
        live = self.connection.get(kind, profile_namespace, name)
        if live is None:
            head = {"apiVersion": kind.api_version, "kind": kind.name}
            meta = {"name": name, "namespace": profile_namespace}
            return self.connection.create(
                kind, {**head, "metadata": meta, "spec": _with_node_secret(_deep_merge({}, spec))}
            )
        merged = _deep_merge(live.get("spec") or {}, spec)
        if merged == live.get("spec"):
            return live
        return self.connection.replace(kind, {**live, "spec": _with_node_secret(merged)})

    def delete(self, namespace: str, cluster_id: str) -> None:
        """Delete the ClientProfile of a deleted RADOS namespace or subvolume group.

        This never deletes the cluster-wide ClientProfile or a ClientProfile of another cluster.
        """
        profile_namespace = self.operator_namespace or namespace
        if not cluster_id or cluster_id == namespace or not self._is_crd_installed:
            return
        live = self.connection.get(CLIENT_PROFILE, profile_namespace, cluster_id)
        if live and _cluster_of(live) == namespace:
            self.connection.delete(CLIENT_PROFILE, profile_namespace, cluster_id, uid=uid_of(live))

    def delete_for_cluster(self, namespace: str, now: datetime) -> bool:
        """Delete the ClientProfile and the CephConnection of a deleted cluster.

        The CSI operator needs the CephConnection to finish deleting a ClientProfile. So we
        delete the CephConnection only after all of the cluster's ClientProfiles are gone.

        Returns False while the CSI operator is still deleting a ClientProfile. The caller must
        then try again later. After the timeout `DELETION_TIMEOUT`, the method returns True anyway.
        """
        profile_namespace = self.operator_namespace or namespace
        if not self._is_crd_installed:
            return True
        self.connection.delete(CLIENT_PROFILE, profile_namespace, namespace)
        profiles = self.connection.list(CLIENT_PROFILE, profile_namespace)
        cluster_profiles = [profile for profile in profiles if _cluster_of(profile) == namespace]
        if not cluster_profiles:
            self.connection.delete(CEPH_CONNECTION, profile_namespace, namespace)
        return not any(_is_recently_deleted(profile, now) for profile in cluster_profiles)

    @property
    def _is_crd_installed(self) -> bool:
        return CLIENT_PROFILE in self.connection.served(CLIENT_PROFILE.api_version)


def is_up_to_date(existing: Mapping[str, Object], namespace: str, wanted: ClientProfile) -> bool:
    """Return whether the desired ClientProfile exists and is up to date.

    `existing` has all ClientProfiles by name. The caller lists them once, so this function
    needs no API request.
    """
    live = existing.get(wanted.cluster_id)
    cluster_profile = existing.get(namespace) or {}
    if live is None or live is cluster_profile or is_being_deleted(live):
        return False
    spec = live.get("spec") or {}
    wanted_spec = build_spec(namespace, wanted, cluster_profile.get("spec") or {})
    return _has_same_target(spec, namespace, wanted) and _deep_merge(spec, wanted_spec) == spec


def build_spec(
    namespace: str, wanted: ClientProfile, cluster_profile_spec: Mapping[str, Any]
) -> dict[str, Any]:
    """Make the spec of a ClientProfile, as Rook does.

    The mount options are copied from the spec of the cluster-wide ClientProfile.
    """
    section_name = wanted.section  # "rbd" or "cephFs"
    cluster_section = cluster_profile_spec.get(section_name) or {}
    mount_options = {name: cluster_section[name] for name in MOUNTING if cluster_section.get(name)}
    section = {**wanted.fields, **mount_options, **secrets(namespace, section_name)}
    return {"cephConnectionRef": {"name": namespace}, section_name: section}


def secrets(namespace: str, section: str) -> dict[str, Any]:
    """Return the field `cephCsiSecrets` for the `rbd` or `cephFs` section of a ClientProfile."""
    secret = {"name": SECRETS[section], "namespace": namespace}
    return {"cephCsiSecrets": {"controllerPublishSecret": secret}}


def _with_node_secret(spec: Mapping[str, Any]) -> Mapping[str, Any]:
    """Return the spec with `nodePublishSecret` for RBD.

    It is added only when the object is written anyway. Older CRDs drop this field, so writing
    whenever it is missing would never end.
    """
    secret = {"name": "rook-csi-rbd-node", "namespace": _cluster_of({"spec": spec})}
    added = {"rbd": {"cephCsiSecrets": {"nodePublishSecret": secret}}}
    return dict(_deep_merge(added, spec)) if "rbd" in spec else spec


def _cluster_id_taken_error(wanted: ClientProfile) -> StoreError:
    return StoreError(
        f'spec.clusterID: "{wanted.cluster_id}": is the clusterID of something else; make the '
        "object again with another one, or without the field"
    )


def _has_same_target(
    existing_spec: Mapping[str, Any], namespace: str, wanted: ClientProfile
) -> bool:
    """Return whether an existing ClientProfile points to the same storage as `wanted`.

    The result is False if it points to another cluster, RADOS namespace or subvolume group.
    A ClientProfile can have two sections, `rbd` and `cephFs`. Only the section in
    `wanted.section` is compared.
    """
    location_field = LOCATION_FIELDS[wanted.section]
    section = existing_spec.get(wanted.section)
    if section is not None and (section.get(location_field) or "") != wanted.fields[location_field]:
        return False
    return bool((existing_spec.get("cephConnectionRef") or {}).get("name") == namespace)


def _cluster_of(live: Mapping[str, Any]) -> str:
    spec = live.get("spec") or {}
    return str((spec.get("cephConnectionRef") or {}).get("name") or "")


def _is_recently_deleted(live: Mapping[str, Any], now: datetime) -> bool:
    """Return whether the ClientProfile's deletion began less than `DELETION_TIMEOUT` ago."""
    since = metadata(live).get("deletionTimestamp")
    return bool(since) and now - datetime.fromisoformat(str(since)) < DELETION_TIMEOUT


def _deep_merge(base: Any, patch: Any) -> Any:  # noqa: ANN401 - JSON
    """Merge two JSON values recursively. The second one wins, and None removes a field."""
    if not isinstance(base, Mapping) or not isinstance(patch, Mapping):
        return patch
    joined = {**base, **{name: _deep_merge(base.get(name), value) for name, value in patch.items()}}
    return {name: value for name, value in joined.items() if value is not None}
