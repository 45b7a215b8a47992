"""Builds and reads the Kubernetes objects that identify a Ceph cluster.

Secrets hold the fsid and the keys. A ConfigMap lists the addresses of the mons. These objects
have the same format as in Rook.

The functions in this file do no I/O.
"""

from __future__ import annotations

import base64
import json
from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING, Any

from ..ceph import keyring
from ..shared import conf_syntax, daemon_types, letters
from ..shared.ips import bracket_ipv6
from ..shared.well_known import CONFIG_OVERRIDE, DISASTER_PROTECTION, MON_ENDPOINTS, MON_SECRET
from . import cluster as kubernetes_cluster
from .clients import csi as kubernetes_csi
from .pods import mon as kubernetes_mon

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from .cluster import Cluster

    Object = dict[str, Any]

ADMIN_KEYRING = "rook-ceph-admin-keyring"
CONFIG = "rook-ceph-config"
ADMIN = "client.admin"

_ADDRESS_OPTION = "--public-addr="
_CLIENT_PREFIX = "client."
_SECRET_NAMES = {
    "client.crash": "rook-ceph-crash-collector-keyring",
    "client.ceph-exporter": "rook-ceph-exporter-keyring",
}
_ADMIN_CAPS = dict.fromkeys(("mds", "mgr", "mon", "osd"), "allow *")


@dataclass(frozen=True)
class Mon:
    """One mon in the mon endpoints ConfigMap. `node` is "" if the mon may run on any node."""

    name: str
    address: str
    port: int = kubernetes_mon.MSGR1
    node: str = ""
    node_address: str = ""
    zone: str = ""

    @property
    def addrs(self) -> str:
        """Return the mon's address vector, such as `[v2:10.0.0.1:3300,v1:10.0.0.1:6789]`.

        If `port` is 3300, the vector has only the v2 address.
        """
        host = bracket_ipv6(self.address)
        v2_address = f"v2:{host}:{kubernetes_mon.MSGR2}"
        is_msgr2_only = self.port == kubernetes_mon.MSGR2
        return f"[{v2_address}]" if is_msgr2_only else f"[{v2_address},v1:{host}:{self.port}]"


@dataclass(frozen=True)
class MonMap:
    """The content of the ConfigMap that lists the mons.

    `highest` is Rook's maxMonId. It is the highest id of any mon that was ever in quorum. The
    id is stored as a number: 0 for mon a, 1 for mon b, and so on (`letters.index_of` converts it).
    `out` names the mons that are out of quorum. `external` is Rook's externalMons.
    """

    mons: Mapping[str, Mon] = field(default_factory=dict)
    highest: int = letters.NO_INDEX
    out: tuple[str, ...] = ()
    external: tuple[str, ...] = ()

    @property
    def formed(self) -> bool:
        """Return whether the cluster ever had a quorum."""
        return self.highest > letters.NO_INDEX

    def without(self, names: Sequence[str]) -> MonMap:
        remaining = {name: mon for name, mon in self.mons.items() if name not in names}
        return replace(self, mons=remaining)


def parse_mon_map(data: Mapping[str, str] | None) -> MonMap:
    """Parse the data of the mon endpoints ConfigMap, written by Rook or by this operator.

    Its key `data` looks like `a=10.0.0.1:6789,b=10.0.0.2:6789`. Its key `mapping` is JSON with the
    node of each mon: `{"node": {"a": {"Name": ..., "Hostname": ..., "Address": ...}}}`.
    """
    fields = data or {}
    nodes = _nodes(fields.get("mapping") or "")
    mons = {}
    for entry in (fields.get("data") or "").split(","):
        name, _sign, endpoint = entry.strip().partition("=")
        host, _colon, port = endpoint.rpartition(":")
        if name and host and port.isdigit():
            node_entry = nodes.get(name) or {}
            mons[name] = Mon(
                name=name,
                address=host.strip("[]"),
                port=int(port),
                node=str(node_entry.get("Hostname") or node_entry.get("Name") or ""),
                node_address=str(node_entry.get("Address") or ""),
                zone=str(node_entry.get("zone") or ""),
            )
    return MonMap(
        mons=mons,
        highest=_parse_max_mon_id(fields.get("maxMonId")),
        out=_split_commas(fields.get("outOfQuorum")),
        external=_split_commas(fields.get("externalMons")),
    )


def recover_mon_map(deployments: Sequence[Mapping[str, Any]]) -> MonMap:
    """Rebuild the content of a lost mon endpoints ConfigMap from the mons' Deployments.

    maxMonId cannot be recovered, so it is set to the highest id of the existing mons.
    """
    parsed = (_mon_from_deployment(deployment) for deployment in deployments)
    mons = {mon.name: mon for mon in parsed if mon.name and mon.address}
    return MonMap(mons=mons, highest=max(map(letters.index_of, mons), default=letters.NO_INDEX))


def _mon_from_deployment(deployment: Mapping[str, Any]) -> Mon:
    pod = deployment["spec"]["template"]["spec"]
    mon_containers = (candidate for candidate in pod["containers"] if candidate["name"] == "mon")
    container: Mapping[str, Any] = next(mon_containers, {})
    arguments = container.get("args") or []
    addresses = [
        item[len(_ADDRESS_OPTION) :] for item in arguments if item.startswith(_ADDRESS_OPTION)
    ]
    msgr1_ports = [port for port in container.get("ports") or [] if port["name"] == "tcp-msgr1"]
    return Mon(
        name=str((deployment["metadata"].get("labels") or {}).get("mon") or ""),
        address=addresses[0] if addresses else "",
        port=kubernetes_mon.MSGR1 if msgr1_ports else kubernetes_mon.MSGR2,
        node=kubernetes_cluster.pinned_node(pod),
    )


def _nodes(text: str) -> Mapping[str, Mapping[str, Any]]:
    try:
        nodes = (json.loads(text) or {}).get("node")
    except ValueError:
        return {}
    return nodes if isinstance(nodes, dict) else {}


def _parse_max_mon_id(text: str | None) -> int:
    try:
        return int(text or letters.NO_INDEX)
    except ValueError:
        return letters.NO_INDEX


def _split_commas(text: str | None) -> tuple[str, ...]:
    return tuple(item for item in (text or "").split(",") if item)


def endpoints_config_map(cluster: Cluster, mon_map: MonMap) -> Object:
    """Return the ConfigMap that lists the mons.

    The lists in it are sorted, so that the same mons always give the same text.
    """
    mons = _sorted_mons(mon_map)
    endpoints = mon_endpoints(mon_map)
    node_entries = {mon.name: _node_entry(mon) for mon in mons}
    metadata = cluster.metadata(MON_ENDPOINTS)
    return {
        "apiVersion": "v1",
        "kind": "ConfigMap",
        "metadata": {**metadata, "finalizers": [DISASTER_PROTECTION]},
        "data": {
            "data": ",".join(f"{mon.name}={endpoint}" for mon, endpoint in zip(mons, endpoints)),
            "mapping": json.dumps({"node": node_entries}, separators=(",", ":")),
            "maxMonId": str(mon_map.highest),
            "outOfQuorum": ",".join(mon_map.out),
            "externalMons": ",".join(mon_map.external),
            kubernetes_csi.KEY: kubernetes_csi.cluster_config_json(cluster, endpoints),
        },
    }


def mon_endpoints(mon_map: MonMap) -> list[str]:
    """Return the mons as `host:port`, in the order of their ids."""
    return [f"{bracket_ipv6(mon.address)}:{mon.port}" for mon in _sorted_mons(mon_map)]


def _sorted_mons(mon_map: MonMap) -> list[Mon]:
    return [mon_map.mons[name] for name in sorted(mon_map.mons, key=lambda name: (len(name), name))]


def _node_entry(mon: Mon) -> Object | None:
    if not mon.node:
        return None
    zone = {"zone": mon.zone} if mon.zone else {}
    return {"Name": mon.node, "Hostname": mon.node, "Address": mon.node_address, **zone}


def mon_host(mon_map: MonMap) -> str:
    return ",".join(
        mon.addrs for name, mon in sorted(mon_map.mons.items()) if name not in mon_map.out
    )


def mon_host_secret(cluster: Cluster, mon_map: MonMap) -> Object:
    members = [name for name in sorted(mon_map.mons) if name not in mon_map.out]
    values = {"mon_host": mon_host(mon_map), "mon_initial_members": ",".join(members)}
    return secret(cluster, CONFIG, values)


def has_same_mons(existing: Mapping[str, str], wanted: Mapping[str, str]) -> bool:
    """Return whether two Secrets list the same mons and addresses.

    The order is ignored, because Rook writes these lists in any order.
    """
    return all(
        _sorted_entries(key, str(existing.get(key, ""))) == _sorted_entries(key, str(value))
        for key, value in wanted.items()
    )


def _sorted_entries(key: str, text: str) -> list[str]:
    if key == "mon_host":  # each entry is an address vector, which contains commas itself
        return sorted(text.replace("],[", "]\n[").split("\n"))
    return sorted(text.split(","))


def override_config_map(cluster: Cluster) -> Object:
    """Return the empty ConfigMap in which users can write their own ceph.conf settings.

    We only create this ConfigMap. We never update it.
    """
    metadata = cluster.metadata(CONFIG_OVERRIDE)
    return {"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata, "data": {"config": ""}}


def identity_secrets(cluster: Cluster, fsid: str, mon_key: str, admin_key: str) -> list[Object]:
    """Return the Secrets with the fsid and the keys of a new cluster.

    The first is `rook-ceph-mon`. Its existence shows that the namespace has a cluster.
    """
    admin_keyring = keyring.render(ADMIN, admin_key, _ADMIN_CAPS)
    mon_keyring = keyring.render("mon.", mon_key, {"mon": "allow *"}) + admin_keyring
    values = {
        "fsid": fsid,
        "mon-secret": mon_key,
        "ceph-username": ADMIN,
        "ceph-secret": admin_key,
    }
    mon_secret = secret(cluster, MON_SECRET, values)
    mon_secret["metadata"]["finalizers"] = [DISASTER_PROTECTION]
    return [
        mon_secret,
        keyring_secret(cluster, kubernetes_mon.KEYRING, mon_keyring),
        keyring_secret(cluster, ADMIN_KEYRING, admin_keyring),
    ]


def keyring_secret(cluster: Cluster, name: str, text: str) -> Object:
    built = secret(cluster, name, {"keyring": text})
    built["metadata"]["annotations"] = {"cephx-keyring": ""}
    return built


def keyring_name(entity: str) -> str:
    """Return the name of the Secret that holds an entity's keyring."""
    if entity == "mon.":
        return kubernetes_mon.KEYRING
    if entity == ADMIN:
        return ADMIN_KEYRING
    fixed_name = _SECRET_NAMES.get(entity) or kubernetes_csi.secret_name(entity)
    daemon_type, daemon_id = daemon_types.parse_entity(entity)
    daemon_secret_name = (
        daemon_type.secret(daemon_id) if daemon_type.name in daemon_types.TYPES else ""
    )
    return fixed_name or daemon_secret_name or f"rook-ceph-{entity.replace('.', '-')}-keyring"


def secret(cluster: Cluster, name: str, values: Mapping[str, str]) -> Object:
    return {
        "apiVersion": "v1",
        "kind": "Secret",
        "metadata": cluster.metadata(name),
        "type": kubernetes_cluster.SECRET_TYPE,
        "data": {key: _encode_base64(value) for key, value in values.items()},
    }


def _encode_base64(text: str) -> str:
    return base64.b64encode(text.encode()).decode()


def secret_values(live_secret: Mapping[str, Any] | None) -> dict[str, str]:
    """Read a Secret's values."""
    data = (live_secret or {}).get("data") or {}
    return {
        key: base64.b64decode(value or "").decode("utf-8", "replace") for key, value in data.items()
    }


@dataclass(frozen=True)
class Identity:
    """The cluster's fsid and keys, read from its Secrets.

    If this object is printed, its keys are not shown.
    """

    fsid: str = ""
    mon_key: str = field(default="", repr=False)
    user: str = ADMIN
    user_key: str = field(default="", repr=False)

    @property
    def admin_key(self) -> str:
        return self.user_key if self.user == ADMIN else ""


def read_identity(mon_secret: Mapping[str, Any] | None) -> Identity:
    """Read the cluster's fsid and keys from the Secret `rook-ceph-mon`.

    An old Secret has no field for the Ceph user. In that case, use `client.admin` and its key.
    """
    values = secret_values(mon_secret)
    # For an external cluster, a field may hold its own name as a placeholder, and no key.
    legacy_key = values.get("admin-secret", "")
    if legacy_key == "admin-secret":
        legacy_key = ""
    key = values.get("ceph-secret") or legacy_key
    mon_key = values.get("mon-secret", "")
    return Identity(
        fsid=values.get("fsid", "").lower(),
        mon_key="" if mon_key == "mon-secret" else mon_key,
        user=values.get("ceph-username") or ADMIN,
        user_key=key,
    )


def add_operator_credentials(
    current: Identity, credentials_secret: Mapping[str, Any] | None
) -> Identity:
    """Add a Ceph user and its key to the identity `current`, if `current` has no user key yet.

    The user and the key come from the Secret `rook-ceph-operator-creds`. Older versions of Rook's
    import script create this Secret for an external cluster.
    """
    fields = secret_values(credentials_secret)
    user = fields.get("userID", "")
    key = fields.get("userKey", "")
    if current.user_key or not user or not key:
        return current
    return replace(
        current,
        user=user if user.startswith(_CLIENT_PREFIX) else _CLIENT_PREFIX + user,
        user_key=key,
    )


def render_conf(fsid: str, hosts: str, keyring_path: str) -> str:
    """Return the ceph.conf with which the operator's own clients reach the cluster."""
    options = {"fsid": fsid, "mon_host": hosts, "keyring": keyring_path}
    lines = (conf_syntax.option(name, value.strip()) for name, value in options.items())
    return "[global]\n" + "".join(f"{line}\n" for line in lines)
