"""Builds a mon's Deployment, as in Rook, and the Service that gives the mon its address."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from ...mon import mon_election
from .. import cluster as kubernetes_cluster
from ..volumes import volume_claims as kubernetes_volume_claims
from . import pod as kubernetes_pod
from . import scheduling as kubernetes_scheduling

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from ..cluster import Cluster

    Object = dict[str, Any]

KEYRING = "rook-ceph-mons-keyring"
MSGR2, MSGR1 = 3300, 6789
_DATA_VOLUME = "ceph-daemon-data"
_MONS_THAT_TOLERATE_TWO_FAILURES = 5
REFUSED = 77
"""The exit code of an init container after a permanent error.

The container's message says how to fix the error.
"""

# A new store is created in a staging folder and then moved, because Ceph would use an incomplete
# store. An existing store must belong to this cluster: its mon key or the fsid in its monmap must
# match. The monmap is read from a copy, because opening a store writes to it. If only the fsid
# matches, the key was rotated, and the mon gets the new one.
#
# A new mon gets a monmap with the names of all mons, if their addresses are known. Without the
# names, mons change their ranks during the first election, and each change causes another election.
#
# `where` names the store's place for the error message. `wait` is a script that delays the mon with
# the lowest rank until the others listen, which speeds up the first election. The arguments after
# the sixth are for ceph-mon.
_MKFS = """set -eu
data=$1 fsid=$2 where=$3 keyring=$4 mon=$5 wait=$6; shift 6
key() { ceph-authtool "$1" --name=mon. --print-key 2>/dev/null || true; }
if [ -d "$data/store.db" ]; then
  [ "$(key "$data/keyring")" != "$(key "$keyring")" ] || exit 0
  copy=$(mktemp -d)
  cp -a "$data/store.db" "$data/kv_backend" "$copy" || true
  ceph-mon --id=any --mon-data="$copy" --extract-monmap="$copy/map" >/dev/null 2>&1 || true
  held=$(monmaptool --print "$copy/map" 2>/dev/null | sed -n 's/^fsid //p')
  rm -rf "$copy"
  [ "$held" != "$fsid" ] || exec install -o ceph -g ceph -m 600 "$keyring" "$data/keyring"
  echo "$where of this node holds the store of a mon of another Ceph cluster," \\
    "${held:-which never had a quorum}; nothing of it was touched. To go on with that" \\
    "cluster, restore its Secret rook-ceph-mon and its ConfigMap rook-ceph-mon-endpoints;" \\
    "if it is of no use any more, move the folder away"
  exit REFUSED
fi
map=$(mktemp -d)
echo "$ROOK_CEPH_MON_INITIAL_MEMBERS" | tr , '\\n' > "$map/names"
echo "$ROOK_CEPH_MON_HOST" | sed 's/],\\[/]\\n[/g' > "$map/addresses"
paste -d ' ' "$map/names" "$map/addresses" > "$map/mons"
if [ "$(wc -l < "$map/names")" = "$(wc -l < "$map/addresses")" ] && grep -q "^$mon \\[" "$map/mons"
then
  monmaptool --create --fsid "$fsid" $(sed 's/^/--addv /' "$map/mons") "$map/map"
  chmod -R a+rX "$map"
  set -- "$@" --monmap="$map/map"
fi
rm -rf "$data/.mkfs"
install -d -o ceph -g ceph "$data/.mkfs"
ceph-mon "$@" --mkfs --mon-data="$data/.mkfs"
for one in "$data"/.mkfs/*; do [ "${one##*/}" = store.db ] || mv -f "$one" "$data"; done
mv "$data/.mkfs/store.db" "$data"
rmdir "$data/.mkfs"
[ ! -e "$map/map" ] || bash -c "$wait" lowest-last "$mon" "$map/map" SECONDS
""".replace("REFUSED", str(REFUSED)).replace("SECONDS", str(mon_election.SECONDS))


def service(cluster: Cluster, mon: str, cluster_ip: str = "") -> Object:
    """Return the Service whose ClusterIP is the mon's address.

    Pass `cluster_ip` to recreate a lost Service with its old address.
    """
    msgr1_ports = [] if cluster.msgr2_only else [_port("tcp-msgr1", MSGR1)]
    labels = {**kubernetes_cluster.labels(cluster, "mon", mon), "mon_daemon": "true"}
    name = kubernetes_cluster.deployment_name("mon", mon)
    return {
        "apiVersion": "v1",
        "kind": "Service",
        "metadata": cluster.metadata(name, labels, controller=False),
        "spec": {
            "selector": kubernetes_cluster.selector(cluster, "mon", mon),
            "ports": [*msgr1_ports, _port("tcp-msgr2", MSGR2)],
            "publishNotReadyAddresses": True,
            **({"clusterIP": cluster_ip} if cluster_ip else {}),
        },
    }


def _port(name: str, number: int) -> Object:
    return {"name": name, "port": number, "targetPort": number, "protocol": "TCP"}


def deployment(
    cluster: Cluster, daemon: Mapping[str, Any], fsid: str, address: str, node: str
) -> Object:
    """Return the Deployment of a mon.

    The mon's store is in a folder on the node, or on the PVC that `daemon["claim"]` names. The pod
    is bound to `node`, unless the claim has `pinned: false`, as for a mon that Rook created on a
    PVC. `daemon["record"]` is the mon's config hash.
    """
    mon = str(daemon["id"])
    claim = daemon.get("claim") or {}
    data_dir = f"/var/lib/ceph/mon/ceph-{mon}"
    sub_path = {"subPath": "data"} if claim else {}  # the root of a volume may have lost+found
    volume_mounts = [
        *kubernetes_pod.mounts(KEYRING),
        {"name": _DATA_VOLUME, "mountPath": data_dir, **sub_path},
    ]
    arguments = _arguments(cluster, mon, fsid, address)
    store_location = f"the claim {claim['name']}" if claim else f"{cluster.data_dir}/mon-{mon}"
    variables = daemon.get("environment") or {}
    mkfs_parameters = (
        data_dir,
        fsid,
        store_location,
        kubernetes_pod.KEYRING,
        mon,
        mon_election.LOWEST_LAST,
    )
    pod = {
        **kubernetes_scheduling.mon_placement(cluster, variables.get("CEPH_ARGS", "")),
        **kubernetes_pod.network(cluster),
        **kubernetes_scheduling.priority(cluster, "mon"),
        "serviceAccountName": "rook-ceph-default",
        **({"nodeSelector": {cluster.hostname_label: node}} if claim.get("pinned", True) else {}),
        "initContainers": [
            kubernetes_pod.chown_container(
                cluster, volume_mounts, [data_dir], kubernetes_pod.resources(cluster, "mon")
            ),
            {
                **kubernetes_pod.container(cluster, "init-mon-fs", volume_mounts),
                "command": ["sh", "-c", _MKFS, "init-mon-fs"],
                "args": [*mkfs_parameters, *arguments, f"--public-addr={address}"],
                "terminationMessagePolicy": "FallbackToLogsOnError",
                "resources": kubernetes_pod.resources(cluster, "mon"),
            },
        ],
        "containers": [
            {
                **kubernetes_pod.container(cluster, "mon", volume_mounts),
                "env": [
                    *kubernetes_pod.environment(cluster),
                    *({"name": name, "value": value} for name, value in variables.items()),
                ],
                "command": ["ceph-mon"],
                "args": [
                    *arguments,
                    "--foreground",
                    *_address_arguments(cluster, daemon, address),
                    f"--setuser-match-path={data_dir}/store.db",
                ],
                "ports": _ports(cluster),
                "resources": kubernetes_pod.resources(cluster, "mon"),
                **kubernetes_pod.probes(cluster, "mon", mon),
            },
            *kubernetes_pod.log_collector(cluster, "mon", mon, volume_mounts),
        ],
        "volumes": [
            *kubernetes_pod.volumes(cluster, KEYRING),
            kubernetes_volume_claims.volume(claim["name"], _DATA_VOLUME)
            if claim
            else kubernetes_pod.host_path(_DATA_VOLUME, f"{store_location}/data"),
        ],
    }
    one_per_node = not cluster.section("mon").get("allowMultiplePerNode")
    return kubernetes_pod.deployment(
        cluster,
        "mon",
        mon,
        pod=kubernetes_scheduling.add_anti_affinity(cluster, pod, "mon", required=one_per_node),
        record=str(daemon.get("record") or ""),
        labels={
            "mon_cluster": cluster.namespace,
            "mon_daemon": "true",
            **({"pvc_name": claim["name"]} if claim else {}),
        },
    )


def _arguments(cluster: Cluster, mon: str, fsid: str, address: str) -> list[str]:
    family = ["--ms-bind-ipv4=false", "--ms-bind-ipv6=true"] if ":" in address else []
    return [
        f"--fsid={fsid}",
        f"--keyring={kubernetes_pod.KEYRING}",
        *kubernetes_pod.arguments(cluster),
        f"--id={mon}",
        "--setuser=ceph",
        "--setgroup=ceph",
        *(family if not cluster.section("network").get("dualStack") else []),
    ]


def _address_arguments(cluster: Cluster, daemon: Mapping[str, Any], address: str) -> list[str]:
    """Return the command-line arguments that set the mon's addresses.

    On the host network, the mon has one address. On the pod network, it advertises its
    Service IP and binds to its pod IP.

    A mon that uses only msgr2 binds to `POD_IP:3300`. In a dual-stack cluster we omit the
    port, because we know no syntax for it that works with both IPv4 and IPv6.
    """
    public_addr = f"--public-addr={address}"
    if cluster.host_network:
        return [public_addr]
    bind_address = "$(ROOK_POD_IP)"
    if _is_msgr2_only(cluster, daemon) and not cluster.section("network").get("dualStack"):
        bind_address = f"[{bind_address}]:{MSGR2}" if ":" in address else f"{bind_address}:{MSGR2}"
    return [public_addr, f"--public-bind-addr={bind_address}"]


def _is_msgr2_only(cluster: Cluster, daemon: Mapping[str, Any]) -> bool:
    """Return whether the mon uses only msgr2.

    False if the monmap still has a v1 address for the mon, even if the manifest requires msgr2.
    """
    monmap_addresses = str((daemon.get("settings") or {}).get("public_addrv") or "")
    return cluster.msgr2_only and "v1:" not in monmap_addresses


def _ports(cluster: Cluster) -> list[Object]:
    msgr1_ports = [] if cluster.msgr2_only else [("tcp-msgr1", MSGR1)]
    ports = [*msgr1_ports, ("tcp-msgr2", MSGR2)]
    return [{"name": name, "containerPort": port, "protocol": "TCP"} for name, port in ports]


def quorum_budget(
    cluster: Cluster, api_version: str, mon_count: int, away: Sequence[str] = ()
) -> Object | None:
    """Return the PodDisruptionBudget that protects the mon quorum during node drains.

    The mons in `away` are in maintenance: they may be evicted, and count as if they had been.
    Return None if managePodBudgets is off, or if there are fewer than three mons.
    """
    managed = cluster.section("disruptionManagement").get("managePodBudgets")
    if not managed or mon_count <= 2:  # noqa: PLR2004 - two mons need both for quorum
        return None
    tolerated_failures = 2 if mon_count >= _MONS_THAT_TOLERATE_TWO_FAILURES else 1
    max_unavailable = max(0, tolerated_failures - len(away))
    budget = disruption_budget(cluster, api_version, "mon", max_unavailable)
    if away:
        not_in_maintenance = {"key": "mon", "operator": "NotIn", "values": list(away)}
        budget["spec"]["selector"]["matchExpressions"] = [not_in_maintenance]
    return budget


def disruption_budget(
    cluster: Cluster, api_version: str, kind: str, max_unavailable: int
) -> Object:
    name = "rook-ceph-osd" if kind == "osd" else f"rook-ceph-{kind}-pdb"
    labels = {"app": kubernetes_cluster.app(kind), "rook_cluster": cluster.namespace}
    return {
        "apiVersion": api_version,
        "kind": "PodDisruptionBudget",
        "metadata": cluster.metadata(name),
        "spec": {
            "maxUnavailable": max_unavailable,
            "selector": {"matchLabels": labels if kind != "osd" else {"app": labels["app"]}},
        },
    }


def external_ids(cluster: Cluster) -> list[str]:
    """Return the ids of the mons that somebody else manages. A stretch cluster has none."""
    section = cluster.section("mon")
    is_stretched = (section.get("stretchCluster") or {}).get("zones")
    return [] if is_stretched else list(section.get("externalMonIDs") or ())
