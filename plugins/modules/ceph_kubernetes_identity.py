"""Writes a cluster's fsid and keys into its namespace, and assigns an address to each mon."""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_kubernetes_identity
short_description: Write a Ceph cluster's identity into its namespace
version_added: 0.1.0
extends_documentation_fragment:
  - ceph_orchestrator.ceph.kubernetes
  - ceph_orchestrator.ceph.identity
  - ceph_orchestrator.ceph.changing
description:
  - Writes Rook's Secrets C(rook-ceph-mon), C(rook-ceph-mons-keyring), C(rook-ceph-admin-keyring)
    and C(rook-ceph-config), the ConfigMap C(rook-ceph-mon-endpoints), and C(rook-config-override)
    if it is missing.
  - Creates a Service for each mon that has no address yet. Its ClusterIP is the mon's permanent
    address. A lost Service is created again with the same ClusterIP.
  - If a mon's address has changed, the CephConnection for CSI drivers gets it too.
  - Fails if the namespace already has another fsid or another key.
options:
  mons:
    description: All existing and new mons of the cluster.
    type: list
    elements: dict
    required: true
    suboptions:
      name:
        description: The mon's id.
        type: str
        required: true
      host:
        description:
          - Its node, by the label C(kubernetes.io/hostname). It is empty if that is not known.
        type: str
        default: ""
      address:
        description: Its IP address. It is empty if the mon has none yet.
        type: str
        default: ""
attributes:
  diff_mode:
    description: The result only names the objects, because they have keys.
    support: none
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Write the cluster's identity
  ceph_orchestrator.ceph.ceph_kubernetes_identity:
    cluster: "{{ daemon_cluster }}"
    fsid: 0a1b2c3d-1111-4222-8333-444455556666
    mon_key: "{{ mon_key }}"
    admin_key: "{{ admin_key }}"
    mons: [{name: a, host: node-1}]
  no_log: true
"""

RETURN = r"""
mons:
  description: The address of each mon, and all its addresses in Ceph's form.
  returned: always
  type: dict
  sample: {a: {address: 10.96.0.11, addrs: "[v2:10.96.0.11:3300,v1:10.96.0.11:6789]"}}
written:
  description: Objects that were written.
  returned: always
  type: list
  elements: str
  sample: [Secret rook-ceph-mon, Service rook-ceph-mon-a]
"""


from dataclasses import replace
from typing import TYPE_CHECKING, Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common import managed_file
from ..module_utils.kubernetes import api as kubernetes_api
from ..module_utils.kubernetes import cluster as kubernetes_cluster
from ..module_utils.kubernetes import identity as kubernetes_identity
from ..module_utils.kubernetes.clients import client_conf as kubernetes_client_conf
from ..module_utils.kubernetes.clients import csi_objects as kubernetes_csi_objects
from ..module_utils.kubernetes.identity import Mon
from ..module_utils.kubernetes.pods import mon as kubernetes_mon
from ..module_utils.shared.well_known import MON_ENDPOINTS, MON_SECRET

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from ..module_utils.kubernetes.api import Api
    from ..module_utils.kubernetes.cluster import Cluster


def conflict_message(mon_secret: Mapping[str, Any] | None, parameters: Mapping[str, Any]) -> str:
    """Return an error message if the mon Secret has a different fsid or key than `parameters`.

    Otherwise return "". The message never contains a key.
    """
    existing = kubernetes_identity.read_identity(mon_secret)
    where = f"the Secret {MON_SECRET}"
    if existing.fsid and existing.fsid != parameters["fsid"].lower():
        return (
            f"{where} belongs to the cluster {existing.fsid}, not to {parameters['fsid']}: refused"
        )
    for entity, key, wanted_key in (
        ("mon.", existing.mon_key, parameters["mon_key"]),
        ("client.admin", existing.admin_key, parameters["admin_key"]),
    ):
        if key and key != wanted_key:
            return f"{where} holds another key of {entity} than was given: refused"
    return ""


class Writer:
    """Writes Kubernetes objects and lists the changes. In check mode, nothing is written."""

    def __init__(self, api: Api, *, check: bool) -> None:
        self._api, self._check = api, check
        self.written: list[str] = []

    def create_or_complete(self, body: dict[str, Any], *, user_edited: bool = False) -> None:
        """Create a Secret or ConfigMap, or add its missing data keys. Existing values never change.

        Also add missing metadata:

        - The ownerReference, so that the object is deleted with the cluster. It may be missing
          after a restore by hand.
        - Our label, so that we notice changes. It is missing on a ConfigMap that Rook created.

        Pass `user_edited=True` for an object that people edit by hand. Such an object is written
        only if data is missing.
        """
        existing = self._api.get(body["kind"], body["metadata"]["name"]) or {}
        existing_data = existing.get("data") or {}
        is_complete = bool(existing) and set(body["data"]) <= set(existing_data)
        if is_complete and (user_edited or not _lacks_owner_or_label(existing, body)):
            return
        self._record_write(body)
        if not self._check:
            self._api.ensure({**body, "data": {**body["data"], **existing_data}})

    def ensure(self, body: dict[str, Any], keep: Sequence[str] = ()) -> None:
        """Create or update an object. The `spec` fields in `keep` retain their current values."""
        if self._api.ensure(body, keep=keep, check=self._check):
            self._record_write(body)

    def config(self, body: dict[str, Any]) -> None:
        """Write the Secret with the mons' addresses if it must change.

        A different order of the addresses is not a change.
        """
        existing = self._api.get("Secret", body["metadata"]["name"])
        existing_values = kubernetes_identity.secret_values(existing)
        wanted = kubernetes_identity.secret_values(body)
        same = kubernetes_identity.has_same_mons(existing_values, wanted)
        if existing is None or not same or _lacks_owner_or_label(existing, body):
            self.ensure(body)

    def _record_write(self, body: Mapping[str, Any]) -> None:
        self.written.append(f"{body['kind']} {body['metadata']['name']}")


def _lacks_owner_or_label(existing: Mapping[str, Any], body: Mapping[str, Any]) -> bool:
    """Return whether the existing object lacks a required ownerReference or label.

    A missing label on a Secret is ignored. Adding the label would change the Secret, and Rook
    restarts a daemon when its Secret changes.
    """
    existing_metadata, wanted = existing["metadata"], body["metadata"]
    lacks_owner = bool(wanted.get("ownerReferences")) and not existing_metadata.get(
        "ownerReferences"
    )
    has_labels = wanted["labels"].items() <= (existing_metadata.get("labels") or {}).items()
    return lacks_owner or (not has_labels and body["kind"] != "Secret")


def assign_mon_addresses(
    cluster: Cluster,
    writer: Writer,
    api: Api,
    mons: Sequence[Mapping[str, Any]],
    mon_map: kubernetes_identity.MonMap,
) -> dict[str, Mon]:
    """Return the mons with their addresses, by name.

    On the pod network, create or update each mon's Service, and use its ClusterIP as the address.
    An external mon, or one with its node's address, gets no Service. A mon without any
    address is left out. `mon_map` has the mons that are stored in the endpoints ConfigMap.
    """
    nodes = api.nodes(cluster.hostname_label)  # the address of each node, by its name
    assigned: dict[str, Mon] = {}
    external = kubernetes_mon.external_ids(cluster)
    for mon in mons:
        existing = mon_map.mons.get(mon["name"])
        address = mon["address"] or (existing.address if existing else "")
        node_address = nodes.get(mon["host"], "")
        has_own_address = mon["name"] in external or (address and address == node_address)
        if not (cluster.host_network or has_own_address):
            address = _ensure_mon_service(cluster, writer, api, mon["name"], address)
        if not address:
            continue
        port = kubernetes_mon.MSGR2 if cluster.msgr2_only else kubernetes_mon.MSGR1
        node = mon["host"] or (existing.node if existing else "")
        node_fields = {
            "node": node,
            "node_address": nodes.get(node, existing.node_address if existing else ""),
        }
        entry = Mon(name=mon["name"], address=address, port=port, **node_fields)
        assigned[mon["name"]] = replace(entry, zone=existing.zone) if existing else entry
    return assigned


_PRESERVED_SERVICE_FIELDS = (
    "clusterIP",
    "clusterIPs",
    "ipFamilies",
    "ipFamilyPolicy",
    "internalTrafficPolicy",
    "type",
    "sessionAffinity",
)


def _ensure_mon_service(cluster: Cluster, writer: Writer, api: Api, mon: str, address: str) -> str:
    writer.ensure(kubernetes_mon.service(cluster, mon, address), _PRESERVED_SERVICE_FIELDS)
    service = api.get("Service", kubernetes_cluster.deployment_name("mon", mon)) or {}
    return str((service.get("spec") or {}).get("clusterIP") or address)


def _write_identity(parameters: Mapping[str, Any], *, check: bool) -> dict[str, Any]:
    """Write the Secrets and ConfigMaps with the fsid, the keys and the mons' addresses.

    Also update the CSI drivers' mon addresses, and the local ceph.conf that later tasks use.
    """
    cluster = kubernetes_cluster.parse(parameters["cluster"])
    api = kubernetes_api.Api(cluster.namespace)
    problem = conflict_message(api.get("Secret", MON_SECRET), parameters)
    if problem:
        raise managed_file.HostError(problem)
    keys = parameters["mon_key"], parameters["admin_key"]
    writer = Writer(api, check=check)
    for body in kubernetes_identity.identity_secrets(cluster, parameters["fsid"].lower(), *keys):
        writer.create_or_complete(body)
    writer.create_or_complete(kubernetes_identity.override_config_map(cluster), user_edited=True)
    existing_endpoints = api.get("ConfigMap", MON_ENDPOINTS) or {}
    current_map = kubernetes_client_conf.read_mon_map(api)
    mons = assign_mon_addresses(cluster, writer, api, parameters["mons"], current_map)
    external = tuple(sorted(mons.keys() & set(kubernetes_mon.external_ids(cluster))))
    # Only Rook keeps `outOfQuorum` up to date.
    wanted_map = replace(current_map, mons=mons, out=(), external=external)
    endpoints = kubernetes_identity.endpoints_config_map(cluster, wanted_map)
    if (
        wanted_map != current_map
        or not existing_endpoints
        or _lacks_owner_or_label(existing_endpoints, endpoints)
    ):
        writer.ensure(endpoints)
    writer.config(kubernetes_identity.mon_host_secret(cluster, wanted_map))
    if not check:
        if wanted_map != current_map:
            listed = kubernetes_identity.mon_endpoints(wanted_map)
            kubernetes_csi_objects.update_mon_addresses(api, cluster, listed)
        mon_host = kubernetes_identity.mon_host(wanted_map)
        fsid = parameters["fsid"].lower()
        admin_key = parameters["admin_key"]
        user = kubernetes_identity.ADMIN
        kubernetes_client_conf.write(fsid, mon_host, user, admin_key, cluster.namespace)
    addresses = {name: {"address": mon.address, "addrs": mon.addrs} for name, mon in mons.items()}
    return {"changed": bool(writer.written), "mons": addresses, "written": writer.written}


def main() -> None:
    mon = {
        "name": {"type": "str", "required": True},
        "host": {"type": "str", "default": ""},
        "address": {"type": "str", "default": ""},
    }
    module = AnsibleModule(
        argument_spec={
            "cluster": {"type": "dict", "required": True},
            "fsid": {"type": "str", "required": True},
            "mon_key": {"type": "str", "required": True, "no_log": True},
            "admin_key": {"type": "str", "required": True, "no_log": True},
            "mons": {"type": "list", "elements": "dict", "required": True, "options": mon},
        },
        supports_check_mode=True,
    )
    kubernetes_api.run_and_exit(module, _write_identity)


if __name__ == "__main__":
    main()
