"""Builds the PersistentVolumeClaims (PVCs) of OSDs and mons, with Rook's names and labels.

Unlike in Rook, the PVCs have no owner. So deleting the CephCluster does not delete their data.

The functions in this file do no I/O. `live` is a PVC as the API server has returned it.
"""

from __future__ import annotations

import json
from typing import TYPE_CHECKING, Any

from .. import cluster as kubernetes_cluster

if TYPE_CHECKING:
    from collections.abc import Mapping

    from ..cluster import Cluster

    Object = dict[str, Any]

KIND = "PersistentVolumeClaim"
SET = "ceph.rook.io/DeviceSet"
INDEX = "ceph.rook.io/setIndex"
ID = "ceph.rook.io/DeviceSetPVCId"
OF_OSD = "ceph.rook.io/pvc"
"""A label on an OSD's Deployment or Job. Its value is the name of the OSD's data PVC."""

FSID = f"{kubernetes_cluster.GROUP}/fsid"
"""A PVC gets this annotation when we know for sure that the PVC holds data of this cluster."""

OSD = f"{kubernetes_cluster.GROUP}/osd"
"""This annotation of a data PVC describes the OSD, so that a lost Deployment can be recreated."""

TEMPLATE = f"{kubernetes_cluster.GROUP}/template"
"""This annotation has the spec of the template from which a PVC was made."""

DATA, METADATA, WAL = "data", "metadata", "wal"
_MON_SIZE = "10Gi"


def claim_id(device_set: str, template: str, index: object) -> str:
    return f"{device_set.replace('.', '-')}-{template.replace(' ', '-')}-{index}"


def role_of(claim: Mapping[str, Any]) -> str:
    """Return the role of a device set's PVC: "data", "metadata" or "wal".

    The label `ID` contains the name of the PVC's template, and that name gives the role.
    """
    labels = claim["metadata"].get("labels") or {}
    ids = {claim_id(labels.get(SET, ""), role, labels.get(INDEX)): role for role in (METADATA, WAL)}
    return ids.get(labels.get(ID, ""), DATA)


def osd_claim(cluster: Cluster, device_set: str, index: int, template: Mapping[str, Any]) -> Object:
    """Return a new PVC for a device set. Kubernetes adds a random suffix to the PVC's name."""
    template_metadata = template.get("metadata") or {}
    name = claim_id(device_set, template_metadata.get("name") or DATA, index)
    labels = {
        **(template_metadata.get("labels") or {}),
        SET: device_set,
        INDEX: str(index),
        ID: name,
    }
    metadata = {"generateName": name, "labels": labels, "annotations": _annotations(template)}
    return _claim(cluster, metadata, template["spec"])


def mon_claim(cluster: Cluster, mon: str, template: Mapping[str, Any]) -> Object:
    template_metadata = template.get("metadata") or {}
    spec = template.get("spec") or {}
    mon_labels = kubernetes_cluster.labels(cluster, "mon", mon)
    metadata = {
        "name": kubernetes_cluster.deployment_name("mon", mon),
        "labels": {**(template_metadata.get("labels") or {}), **mon_labels},
        "annotations": _annotations(template),
    }
    resources = spec.get("resources") or {}
    size = (resources.get("limits") or {}).get("storage") or _MON_SIZE
    requests = {"storage": size, **(resources.get("requests") or {})}
    return _claim(cluster, metadata, {**spec, "resources": {**resources, "requests": requests}})


def _annotations(template: Mapping[str, Any]) -> Object:
    user_annotations = (template.get("metadata") or {}).get("annotations") or {}
    return {**user_annotations, TEMPLATE: json.dumps(template.get("spec") or {}, sort_keys=True)}


def is_unbound(live: Mapping[str, Any]) -> bool:
    """Return whether the PVC never had a volume."""
    annotations = live["metadata"].get("annotations") or {}
    return not live["spec"].get("volumeName") and FSID not in annotations


def _claim(cluster: Cluster, metadata: Object, spec: Mapping[str, Any]) -> Object:
    return {
        "apiVersion": "v1",
        "kind": KIND,
        "metadata": {**metadata, "namespace": cluster.namespace},
        "spec": {**spec, "accessModes": spec.get("accessModes") or ["ReadWriteOnce"]},
    }


def resized_claim(live: Mapping[str, Any], size: str) -> Object:
    resources = live["spec"].get("resources") or {}
    resources = {**resources, "requests": {**(resources.get("requests") or {}), "storage": size}}
    return {**live, "spec": {**live["spec"], "resources": resources}}


def with_fsid_annotation(
    live: Mapping[str, Any], fsid: str, osd: Mapping[str, Any] | None
) -> Object:
    """Return the PVC with the cluster's fsid in an annotation.

    If `osd` is given, store it in a second annotation. Also remove Rook's ownerReference
    to the CephCluster.
    """
    metadata = live["metadata"]
    annotations = {FSID: fsid, **({OSD: json.dumps(osd, sort_keys=True)} if osd else {})}
    changed = {"annotations": {**(metadata.get("annotations") or {}), **annotations}}
    return without_cluster_as_owner({**live, "metadata": {**metadata, **changed}})


def without_cluster_as_owner(live: Mapping[str, Any]) -> Object:
    metadata = live["metadata"]
    owners = [
        owner for owner in metadata.get("ownerReferences") or () if owner["kind"] != "CephCluster"
    ]
    changed = {"ownerReferences": owners} if metadata.get("ownerReferences") else {}
    return {**live, "metadata": {**metadata, **changed}}


def owner_reference(claim: Mapping[str, Any]) -> Object:
    metadata = claim["metadata"]
    return {"apiVersion": "v1", "kind": KIND, "name": metadata["name"], "uid": metadata["uid"]}


def mounted_by(pod: Mapping[str, Any]) -> list[str]:
    """Return the names of the PVCs that a pod spec uses."""
    sources = (volume.get("persistentVolumeClaim") for volume in pod.get("volumes") or ())
    return [str(source["claimName"]) for source in sources if source]


def volume(claim: str, name: str = "") -> Object:
    return {"name": name or claim, "persistentVolumeClaim": {"claimName": claim}}


def devices(claims: Mapping[str, str]) -> list[Object]:
    """Return a container's `volumeDevices`. `claims` maps roles, such as "data", to PVC names.

    Each device path is `/PVC-NAME`.
    """
    return [{"name": name, "devicePath": f"/{name}"} for _role, name in sorted(claims.items())]


def mon_zones(cluster: Cluster) -> tuple[str, Object]:
    """Return the node label for mon zones, and the PVC templates by zone.

    Zones without their own template are left out.
    """
    section = cluster.section("mon", "stretchCluster") or cluster.section("mon")
    zones = (
        zone for zone in section.get("zones") or () if zone.get("volumeClaimTemplate") is not None
    )
    label = section.get("failureDomainLabel") or "topology.kubernetes.io/zone"
    return label, {zone.get("name"): zone["volumeClaimTemplate"] for zone in zones}


def are_wanted_for_mons(cluster: Cluster) -> bool:
    if cluster.section("mon").get("volumeClaimTemplate") is not None:
        return True
    _label, templates_by_zone = mon_zones(cluster)
    return bool(templates_by_zone)
