"""Builds the objects of a connection, with the names and keys of Rook's import script."""

import base64
import ipaddress
import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import Any
from urllib.parse import urlsplit

from orchestrator.model.facts import Cluster
from orchestrator.model.mons import endpoints
from orchestrator.model.spec import CephClusterSpec
from orchestrator.shared.ips import bracket_ipv6
from orchestrator.shared.stored import RGW_ADMIN_USER
from orchestrator.shared.well_known import MON_ENDPOINTS, MON_SECRET
from orchestrator.workstation.connection.offer import CSI_USERS, OPERATOR, Offer

Object = dict[str, Any]
Keys = Mapping[str, Mapping[str, str]]

_SECRET_ANNOTATIONS = {
    "csi-rbd-node": "csi.rook.io/RBDNodeSecret",
    "csi-rbd-provisioner": "csi.rook.io/RBDProvisionerSecret",
    "csi-cephfs-provisioner": "csi.rook.io/CephFSProvisionerSecret",
}
"""By these annotations, Rook finds the Secrets for the drivers' ClientProfile."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Place:
    """The connection's name, the namespace of its objects, and that of the operator."""

    name: str
    namespace: str
    operator_namespace: str

    @property
    def class_prefix(self) -> str:
        """StorageClasses have no namespace, and two Ceph clusters may have pools of one name."""
        return "" if self.namespace == self.operator_namespace else f"{self.namespace}-"


def build(
    place: Place, offer: Offer, spec: CephClusterSpec, cluster: Cluster, keys: Keys
) -> Iterator[Object]:
    """Yield the objects. The CephCluster follows its Secrets, so that it connects at once."""
    yield {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": place.namespace}}
    yield from _secrets(place, offer, cluster, keys)
    mons = {
        "data": _mon_endpoints(cluster),
        "mapping": "{}",
        "maxMonId": str(len(cluster.mons) - 1),
    }
    yield _object(place, "v1", "ConfigMap", MON_ENDPOINTS, data=mons)
    external: Object = {"external": {"enable": True}, "crashCollector": {"disable": True}}
    if spec.network.connections.only_msgr2:
        connections = spec.network.connections.model_dump(by_alias=True, exclude_unset=True)
        external["network"] = {"connections": connections}
    yield _object(place, "ceph.rook.io/v1", "CephCluster", "external", spec=external)
    yield from _volume_classes(place, offer)
    if offer.store:
        yield from _object_store(place, offer)


def _secrets(place: Place, offer: Offer, cluster: Cluster, keys: Keys) -> Iterator[Object]:
    operator = offer.entity(OPERATOR)
    yield _secret(
        place,
        MON_SECRET,
        {
            "cluster-name": place.namespace,
            "fsid": str(cluster.fsid),
            # Rook requires these two, and takes their own names for "no key".
            "admin-secret": "admin-secret",
            "mon-secret": "mon-secret",
            "ceph-username": operator,
            "ceph-secret": keys[operator]["key"],
        },
    )
    for role in (role for role in CSI_USERS if role in offer.grants):
        entity = offer.entity(role)
        login = {"userID": entity.removeprefix("client."), "userKey": keys[entity]["key"]}
        secret = _secret(place, f"rook-{role}", login)
        if role in _SECRET_ANNOTATIONS:
            secret["metadata"]["annotations"] = {_SECRET_ANNOTATIONS[role]: "true"}
        yield secret
    if offer.store:
        pair = keys[offer.s3_user]
        login = {"accessKey": pair["access_key"], "secretKey": pair["secret_key"]}
        yield _secret(place, RGW_ADMIN_USER, login)


def _mon_endpoints(cluster: Cluster) -> str:
    parsed = {mon.name: endpoints.parse_ip_and_ports(mon.addrs) for mon in cluster.mons}
    return ",".join(
        f"{name}={bracket_ipv6(address)}:{ports.v1 or ports.v2}"
        for name, (address, ports) in sorted(parsed.items())
    )


def _volume_classes(place: Place, offer: Offer) -> Iterator[Object]:
    for pool in offer.pools:
        parameters = {"pool": pool.name, "imageFeatures": "layering"}
        if pool.erasure_coded:
            replicated = next(other for other in offer.pools if not other.erasure_coded)
            parameters |= {"pool": replicated.name, "dataPool": pool.name}
        yield _volume_class(place, "rbd", f"{place.class_prefix}ceph-rbd-{pool.name}", parameters)
    for filesystem in offer.filesystems:
        yield _volume_class(
            place, "cephfs", f"{place.class_prefix}cephfs-{filesystem}", {"fsName": filesystem}
        )


def _volume_class(place: Place, driver: str, name: str, parameters: Mapping[str, str]) -> Object:
    parameters = {"clusterID": place.namespace, **parameters}
    for use in ("provisioner", "controller-expand", "controller-publish", "node-stage"):
        role = "node" if use == "node-stage" else "provisioner"
        parameters[f"csi.storage.k8s.io/{use}-secret-name"] = f"rook-csi-{driver}-{role}"
        parameters[f"csi.storage.k8s.io/{use}-secret-namespace"] = place.namespace
    provisioner = f"{place.operator_namespace}.{driver}.csi.ceph.com"
    return {**_storage_class(name, provisioner, parameters), "allowVolumeExpansion": True}


def _object_store(place: Place, offer: Offer) -> Iterator[Object]:
    url, name = urlsplit(offer.endpoint), _valid_name(offer.store)
    try:
        address = {"ip": str(ipaddress.ip_address(url.hostname or ""))}
    except ValueError:
        address = {"hostname": url.hostname or ""}
    port = {"securePort": url.port or 443} if url.scheme == "https" else {"port": url.port or 80}
    gateway = {**port, "externalRgwEndpoints": [address]}
    yield _object(place, "ceph.rook.io/v1", "CephObjectStore", name, spec={"gateway": gateway})
    parameters = {"objectStoreName": name, "objectStoreNamespace": place.namespace}
    yield _storage_class(
        f"{place.class_prefix}ceph-bucket-{name}",
        f"{place.namespace}.ceph.rook.io/bucket",
        parameters,
    )


def _storage_class(name: str, provisioner: str, parameters: Mapping[str, str]) -> Object:
    return {
        "apiVersion": "storage.k8s.io/v1",
        "kind": "StorageClass",
        "metadata": {"name": _valid_name(name)},
        "provisioner": provisioner,
        "parameters": dict(parameters),
    }


def _valid_name(name: str) -> str:
    """Return a name that Kubernetes accepts. An adopted pool may have one such as `My_Pool`."""
    return re.sub("[^a-z0-9]+", "-", name.lower()).strip("-")


def _secret(place: Place, name: str, values: Mapping[str, str]) -> Object:
    data = {key: base64.b64encode(value.encode()).decode() for key, value in values.items()}
    return _object(place, "v1", "Secret", name, type="kubernetes.io/rook", data=data)


def _object(place: Place, api_version: str, kind: str, name: str, **fields: object) -> Object:
    metadata = {"name": name, "namespace": place.namespace}
    return {"apiVersion": api_version, "kind": kind, "metadata": metadata, **fields}
