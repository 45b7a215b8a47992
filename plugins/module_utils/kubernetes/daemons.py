"""Finds each node's daemons from the objects in their namespace.

Pure: nothing is read or written here.
"""

from __future__ import annotations

import re
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any

from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import (
    daemon_types,
    letters,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    cluster as kubernetes_cluster,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    desired as kubernetes_desired,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    drift as kubernetes_drift,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    identity as kubernetes_identity,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    maintenance as kubernetes_maintenance,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    mgr as kubernetes_mgr,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    mon as kubernetes_mon,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    osd as kubernetes_osd,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    pod as kubernetes_pod,
)

if TYPE_CHECKING:
    from collections.abc import Collection, Iterator, Mapping, Sequence

    Object = dict[str, Any]

kind_of, id_of = kubernetes_maintenance.kind_of, kubernetes_maintenance.id_of
MISSING = "inactive"
STALE = "stale"
"""The record of an OSD ends with this word if the OSD only needs a new pod."""

_DIGEST = re.compile(r"sha256:[0-9a-f]{64}")


@dataclass(frozen=True)
class Known:
    """Everything that was read from Kubernetes and Ceph.

    - `members`: the mons in Ceph's monmap
    - `monitors`: the ServiceMonitors; None if the server does not have this kind
    - `maps`: the names of the cluster's own ConfigMaps that exist
    - `overrides`: the names of the ConfigMaps with a ceph.conf for a single node
    - `monmap_age`: in seconds, and -1 if unknown
    - `now`: the time when the objects were read
    """

    cluster: kubernetes_cluster.Cluster
    identity: kubernetes_identity.Identity
    mons: kubernetes_identity.MonMap
    deployments: Sequence[Mapping[str, Any]] = ()
    pods: Sequence[Mapping[str, Any]] = ()
    services: Mapping[str, Mapping[str, Any]] = field(default_factory=dict)
    budgets: Mapping[str, Mapping[str, Any]] = field(default_factory=dict)
    maps: frozenset[str] = frozenset((kubernetes_identity.ENDPOINTS, kubernetes_identity.OVERRIDE))
    overrides: frozenset[str] = frozenset()
    csi: Mapping[str, Any] | None = None
    csi_objects: Mapping[str, Any] = field(default_factory=dict)
    drains: Mapping[str, Any] | None = None
    pruner: Mapping[str, Any] | None = None
    monitors: Sequence[Mapping[str, Any]] | None = None
    slices: Mapping[str, Mapping[str, Any]] = field(default_factory=dict)
    keyrings: frozenset[str] = frozenset()
    members: Sequence[Mapping[str, Any]] = ()
    quorum: Sequence[str] = ()
    monmap_age: float = -1.0
    now: float = 0.0
    version: str = ""
    programs: Sequence[str] | None = None
    nodes: Collection[str] = ()

    @property
    def formed(self) -> bool:
        """Say whether the cluster ever had a quorum.

        Daemons other than mons prove this, because they are made only after the first quorum.
        """
        later = any(kind_of(one) not in ("", "mon") for one in self.deployments)
        return self.mons.formed or later or bool(self.members)

    def has_alone(self, kind: str, name: str) -> bool:
        """Say whether any Deployment of this daemon is marked to be left alone."""
        return (kind, name) in kubernetes_maintenance.held(self.deployments)

    @property
    def daemons(self) -> Sequence[Mapping[str, Any]]:
        """Give one Deployment for each daemon."""
        return kubernetes_maintenance.daemons(self.deployments)


def of_node(known: Known, node: str, *, first: bool) -> list[Object]:
    """List the daemons of a node. The `first` node also gets the daemons that have no node."""
    found = [
        _daemon(known, kind, one)
        for one in known.daemons
        for kind in [kind_of(one)]
        if kind and (_node(known, one, kind) or (node if first else "")) == node
    ]
    there = {(one["type"], one["id"]) for one in found}
    found += [one for one in _lost_mons(known, node) if ("mon", one["id"]) not in there]
    return sorted(found, key=lambda one: (one["type"], len(one["id"]), one["id"]))


def stranded(known: Known, nodes: Collection[str]) -> list[Object]:
    """List the OSDs on nodes that are not in `nodes`. `nodes` has all nodes that are reported."""
    found = [one for one in known.daemons if kind_of(one) == "osd"]
    return [_daemon(known, "osd", one) for one in found if _node(known, one, "osd") not in nodes]


def data_dirs(known: Known) -> list[str]:
    """List the folders on nodes that contain mons' stores.

    The mons' Deployments name these folders.
    """
    found = set()
    for one in known.deployments:
        end = f"/mon-{id_of(one)}/data"
        volumes = (_pod_spec(one).get("volumes") or []) if kind_of(one) == "mon" else []
        paths = [str((volume.get("hostPath") or {}).get("path") or "") for volume in volumes]
        found |= {path[: -len(end)] for path in paths if path.endswith(end)}
    return sorted(found)


def _node(known: Known, deployment: Mapping[str, Any], kind: str) -> str:
    """Give the daemon's node.

    A mon or an OSD always stays on one node. A mgr belongs to the node where its pod runs now.
    """
    pinned = kubernetes_cluster.pinned(_pod_spec(deployment))
    if pinned:
        return pinned
    if kind == "mon":
        mon = known.mons.mons.get(id_of(deployment))
        return mon.node if mon else ""
    wanted = deployment["spec"]["selector"]["matchLabels"]
    placed = [one for one in known.pods if _matches(one, wanted) and _placed(one)]
    running = sorted(placed, key=_is_going)
    if kind in kubernetes_cluster.OF_OBJECTS:
        # Without a node it counts for the first one. It must not seem to be missing with its node.
        found = _placed(running[0]) if running else ""
        return found if found in known.nodes else ""
    notes = deployment["metadata"].get("annotations") or {}
    return _placed(running[0]) if running else str(notes.get(kubernetes_cluster.HOST) or "")


def _is_going(pod: Mapping[str, Any]) -> bool:
    """Say whether Kubernetes is ending this pod.

    On a lost node the pod stays in this state, while another pod already replaces it.
    """
    return "deletionTimestamp" in pod["metadata"]


def _placed(pod: Mapping[str, Any]) -> str:
    return str((pod.get("spec") or {}).get("nodeName") or "")


def _matches(pod: Mapping[str, Any], wanted: Mapping[str, str]) -> bool:
    labels = pod["metadata"].get("labels") or {}
    return all(labels.get(key) == value for key, value in wanted.items())


def _pod_spec(deployment: Mapping[str, Any]) -> Mapping[str, Any]:
    found = (deployment["spec"].get("template") or {}).get("spec") or {}
    return found if isinstance(found, dict) else {}


def _lost_mons(known: Known, node: str) -> Iterator[Object]:
    """Report the node's mons that have no Deployment, but are still in the map of mons.

    Mons that were never in quorum are reported only if the cluster is being deleted, because they
    may have left stores on the node.
    """
    made = {id_of(one) for one in known.deployments if kind_of(one) == "mon"}
    for mon in known.mons.mons.values():
        counted = known.cluster.deleting or _has_been(known, mon.name)
        if mon.node == node and mon.name not in made and counted:
            yield _mon({**_empty("mon", mon.name), "data": True, "active": MISSING}, known)


def _has_been(known: Known, mon: str) -> bool:
    """Say whether a mon was ever in quorum, or may have been.

    The map of mons alone does not show this, because all mons are in it before the first one is
    made. If Ceph does not answer and no quorum was recorded, the answer is yes for every mon of an
    existing cluster.
    """
    if _is_member(known, mon) or letters.place(mon) <= known.mons.highest:
        return True
    return known.formed and not known.members and not known.mons.formed


def _is_member(known: Known, mon: str) -> bool:
    return any(one["name"] == mon for one in known.members)


def _unnoted(known: Known, mon: str) -> list[str]:
    """Report a mon in Ceph's monmap whose id is higher than the highest recorded id.

    This happens after an interruption. Without the report, the id could be used again.
    """
    noted = letters.place(mon) <= known.mons.highest
    if noted or not _is_member(known, mon):
        return []
    return [f"ConfigMap {kubernetes_identity.ENDPOINTS}: mon.{mon} is above maxMonId"]


def _daemon(known: Known, kind: str, deployment: Mapping[str, Any]) -> Object:
    name = id_of(deployment)
    notes = deployment["metadata"].get("annotations") or {}
    edited = kubernetes_drift.edited(deployment)
    settings = notes.get(kubernetes_cluster.SETTINGS)
    wanted = kubernetes_pod.settings(known.cluster, kind, held=str(settings or ""))
    outdated = settings is not None and settings != wanted
    alone = known.has_alone(kind, name)
    found = {
        **_empty(kind, name),
        "data": True,
        "keyring": _keyring(known, kind, name),
        "active": "active",
        "enabled": True,
        "record": kubernetes_cluster.record(deployment),
        "drifted": [
            *_told(deployment, edited),
            *_shared(known, kind, name),
            *_beside(known, str(notes.get(kubernetes_cluster.BESIDE) or "")),
        ],
        "left_alone": alone,
        "running_seconds": -1.0 if alone else _running_seconds(known, kind, deployment),
        "made_seconds": _made_seconds(known, deployment),
    }
    if kind == "mon":
        return _mon(_restarting(found, outdated=outdated), known)
    if kind == "osd":
        stale = outdated or _inside(edited) or _other_conf(known, deployment)
        return _osd(found, known, deployment, stale=stale)
    return _restarting(found, outdated=outdated)


def _empty(kind: str, name: str) -> Object:
    return {
        "type": kind,
        "id": name,
        "data": False,
        "keyring": True,
        "active": "",
        "enabled": False,
        "record": "",
        "drifted": [],
        "fsid": "",
        "osd_uuid": "",
    }


def _restarting(found: Object, *, outdated: bool) -> Object:
    """Mark the daemon's record as outdated if the manifest now wants other pods."""
    return {**found, "record": f"{found['record']}.{STALE}"} if outdated else found


def _mon(found: Object, known: Known) -> Object:
    return {
        **found,
        "fsid": known.identity.fsid,
        "mon_state": _mon_state(
            known, str(found["id"]), runs=found.get("running_seconds", -1) >= 0
        ),
        "monmap_age": known.monmap_age,
        "monmap_epoch": 1 if _may_have_joined(known, str(found["id"])) else 0,
        "monmap": _monmap(known),
    }


def _may_have_joined(known: Known, mon: str) -> bool:
    """Say whether the mon may ever have been in quorum.

    If Ceph does not answer, this is true for every mon of a cluster that had a quorum.
    """
    return known.formed and (not known.members or _has_been(known, mon))


def _mon_state(known: Known, name: str, *, runs: bool) -> str:
    """Give the mon's state in Ceph's words: leader, peon or probing. It is "" if unknown."""
    if name in known.quorum:
        return "leader" if name == known.quorum[0] else "peon"
    return "probing" if known.quorum and runs else ""


def _running_seconds(known: Known, kind: str, deployment: Mapping[str, Any]) -> float:
    """Give how long the daemon's process has run, -1 if it does not run."""
    wanted = deployment["spec"]["selector"]["matchLabels"]
    pods = (one for one in known.pods if _matches(one, wanted) and not _is_going(one))
    statuses = (
        one for pod in pods for one in (pod.get("status") or {}).get("containerStatuses") or []
    )
    begun = [
        ((one.get("state") or {}).get("running") or {}).get("startedAt")
        for one in statuses
        if one.get("name") == kind
    ]
    moments = filter(None, map(kubernetes_cluster.moment, begun))
    ages = [known.now - seconds for seconds in moments]
    return max(0.0, min(ages)) if ages else -1.0


def _made_seconds(known: Known, deployment: Mapping[str, Any]) -> float:
    """Give the age of the Deployment in seconds, -1 if it is unknown."""
    made = kubernetes_cluster.moment(deployment["metadata"].get("creationTimestamp"))
    return max(0.0, known.now - made) if made else -1.0


def _monmap(known: Known) -> list[Object]:
    """Give the monmap from Ceph, or else the last recorded one."""
    if known.members:
        return [
            {
                "name": str(one["name"]),
                "addr": _bare(one["addrs"]),
                "addrs": list(one["addrs"]),
            }
            for one in known.members
        ]
    return [
        {"name": mon.name, "addr": mon.address, "addrs": mon.addrs.strip("[]").split(",")}
        for mon in known.mons.mons.values()
    ]


def _bare(addrs: Sequence[str]) -> str:
    text = str(addrs[0]) if addrs else ""
    return text.split(":", 1)[-1].rpartition(":")[0].strip("[]")


def _osd(found: Object, known: Known, deployment: Mapping[str, Any], *, stale: bool) -> Object:
    """Add to the report `found` what only OSDs have.

    If the OSD is `stale`, its record gets the ending `.stale`. This means that the OSD needs a
    restart and nothing else.
    """
    environment = environment_of(deployment)
    record = found["record"]
    return {
        **found,
        "record": f"{record.partition('.')[0]}.{STALE}" if stale and record else record,
        "drifted": [] if stale else found["drifted"],
        "fsid": known.identity.fsid,
        "osd_uuid": environment.get("ROOK_OSD_UUID", ""),
        "key_digest": _key_digest(known, deployment),
    }


def _key_digest(known: Known, deployment: Mapping[str, Any]) -> str:
    """Give the digest of the key with which the OSD started, "" if it is unknown.

    The activation step writes this digest as its last message. Pods that Rook or an earlier release
    made do not have this message.
    """
    wanted = deployment["spec"]["selector"]["matchLabels"]
    pods = [one for one in known.pods if _matches(one, wanted) and not _is_going(one)]
    ended = [
        (one.get("state") or {}).get("terminated") or {}
        for pod in pods
        for one in (pod.get("status") or {}).get("initContainerStatuses") or []
        if one.get("name") == kubernetes_osd.ACTIVATION
    ]
    told = {str(one.get("message") or "").strip() for one in ended}
    return told.pop() if len(told) == 1 and all(map(_DIGEST.fullmatch, told)) else ""


def environment_of(deployment: Mapping[str, Any]) -> dict[str, str]:
    """Map the environment variables of a Deployment's first container to their values.

    Variables that Kubernetes fills in when the pod starts are left out.
    """
    containers = _pod_spec(deployment).get("containers") or [{}]
    listed = containers[0].get("env") or []
    return {str(one["name"]): str(one["value"]) for one in listed if "value" in one}


def _other_conf(known: Known, deployment: Mapping[str, Any]) -> bool:
    """Say whether the node's own ceph.conf was added or removed since the OSD started."""
    pod = _pod_spec(deployment)
    node, mounted = kubernetes_cluster.pinned(pod), kubernetes_pod.mounted_conf(pod)
    return bool(mounted and node) and mounted != kubernetes_pod.conf_map(node, known.overrides)


def _inside(edited: Sequence[str]) -> bool:
    return any(path.startswith(".spec.template") for path in edited)


def _told(deployment: Mapping[str, Any], edited: list[str]) -> list[str]:
    name = f"Deployment {deployment['metadata']['name']}"
    return [f"{name} was edited: {kubernetes_drift.told(edited)}"] if edited else []


def _keyring(known: Known, kind: str, name: str) -> bool:
    shared = [kubernetes_mon.KEYRING, kubernetes_identity.ADMIN_KEYRING] if kind == "mon" else []
    own = daemon_types.of(kind).secret(name)
    return all(one in known.keyrings for one in (*shared, *([own] if own else [])))


def _shared(known: Known, kind: str, name: str) -> list[str]:
    """List missing or edited objects that belong to a daemon or to all daemons of its type."""
    wanted: list[str] = []
    noted = _unnoted(known, name) if kind == "mon" else []
    if kind == "mon" and not known.cluster.host_network:
        mon = known.mons.mons.get(name)
        own = kubernetes_cluster.deployment_name("mon", name)
        wanted = [own] if mon and mon.address != mon.node_address else []
    if kind == "mgr":
        wanted = [one["metadata"]["name"] for one in kubernetes_mgr.services(known.cluster)]
    found = [*noted, *kubernetes_drift.complaints("Service", wanted, known.services)]
    if name != _first(known, kind):
        return found
    budgets = kubernetes_desired.budgets(known.cluster, {kind}, "")
    names = [one["metadata"]["name"] for one in budgets]
    wrong = kubernetes_drift.complaints(kubernetes_cluster.BUDGET, names, known.budgets)
    return [*found, *wrong, *_lost(known, kind)]


def shared_maps(deployments: Sequence[Mapping[str, Any]]) -> list[str]:
    """Name the ConfigMaps that the daemons of objects share."""
    notes = (one["metadata"].get("annotations") or {} for one in deployments)
    listed = (str(one.get(kubernetes_cluster.BESIDE) or "").split(",") for one in notes)
    pairs = (one.partition("/") for names in listed for one in names)
    return [name for kind, _, name in pairs if kind == "ConfigMap"]


def _beside(known: Known, listed: str) -> list[str]:
    """List missing or edited objects that the daemons of an object share.

    `listed` is the daemon's annotation that names them.
    """
    held: dict[str, Mapping[str, Mapping[str, Any]]] = {
        "Service": known.services,
        kubernetes_cluster.BUDGET: known.budgets,
        "ConfigMap": {name: {"metadata": {}} for name in known.maps},  # their text is the user's
    }
    return [
        complaint
        for one in filter(None, listed.split(","))
        for kind, _, name in [one.partition("/")]
        for complaint in kubernetes_drift.complaints(kind, [name], held.get(kind, {}))
    ]


def _first(known: Known, kind: str) -> str:
    """Give the id of the one daemon of this type whose report also has the shared objects.

    A daemon that must be left alone is not chosen.
    """
    there = {id_of(one) for one in known.daemons if kind_of(one) == kind}
    ids = [one for one in there if not known.has_alone(kind, one)]
    return min(ids, key=lambda one: (len(one), one), default="")


def _lost(known: Known, kind: str) -> list[str]:
    """List missing ConfigMaps that all daemons need.

    Only the reports of mons have them, because these ConfigMaps are made together with the mons.
    """
    needed = (kubernetes_identity.ENDPOINTS, kubernetes_identity.OVERRIDE)
    lost = [name for name in needed if name not in known.maps] if kind == "mon" else []
    return [f"ConfigMap {name}: missing" for name in lost]


def put_aside(known: Known) -> list[Object]:
    """List the former mons, so that their ids are not used again.

    Former ids are all ids up to the highest recorded one, except for the ids of present mons.
    """
    ids = [letters.letter(place) for place in range(known.mons.highest + 1)]
    gone = [name for name in ids if name not in known.mons.mons]
    return [{"type": "mon", "id": name} for name in gone]
