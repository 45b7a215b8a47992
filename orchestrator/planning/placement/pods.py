"""Describes daemons as the pods that Rook would create, so that affinities between pods work.

Selectors in `spec.placement` use Rook's labels, so daemons on bare hosts get the same labels here.
"""

from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass, replace

from orchestrator.model.facts import DaemonType, Facts, Host
from orchestrator.model.spec import CephClusterSpec
from orchestrator.model.spec.kube import LabelSelector, Placement, PodAffinityTerm
from orchestrator.model.view import View
from orchestrator.planning.placement import placing
from orchestrator.planning.placement.label_selectors import Labels, selects
from orchestrator.shared.well_known import HOSTNAME_LABEL

FILESYSTEM = "rook_file_system"
"""The label with the filesystem name of an MDS. The id of the MDS begins with that name."""
NAMESPACE_LABEL = "kubernetes.io/metadata.name"


@dataclass(frozen=True, slots=True, kw_only=True)
class Pod:
    """A daemon with its labels and placement. `name` is used in messages."""

    name: str
    labels: Labels
    placement: Placement


@dataclass(frozen=True, slots=True, kw_only=True)
class Placed:
    pod: Pod
    host: Host


def node_labels(host: Host) -> dict[str, str]:
    """Return the labels of the host, and the labels that every node of Kubernetes has."""
    implied = {HOSTNAME_LABEL: str(host.name), "kubernetes.io/os": "linux"}
    return {**implied, **host.labels}


def pod(spec: CephClusterSpec, kind: DaemonType, daemon_id: str, namespace: str) -> Pod:
    """Return the pod of a daemon.

    An empty id means a new daemon, whose id is not known yet.
    """
    return Pod(
        name=f"{kind}.{daemon_id}" if daemon_id else f"a new {kind}",
        labels={
            **_common_labels(kind, namespace),
            **(_instance_labels(kind, daemon_id) if daemon_id else {}),
            **spec.labels.get(placing.ALL, {}),
            **spec.labels.get(str(kind), {}),
        },
        placement=placing.for_daemon_type(spec, kind),
    )


def _common_labels(kind: DaemonType, namespace: str) -> dict[str, str]:
    mon_labels = {"mon_cluster": namespace, "mon_daemon": "true"} if kind is DaemonType.MON else {}
    return {
        "app": f"rook-ceph-{kind}",
        "rook_cluster": namespace,
        "ceph_daemon_type": str(kind),
        "app.kubernetes.io/name": f"ceph-{kind}",
        "app.kubernetes.io/component": "cephclusters.ceph.rook.io",
        "app.kubernetes.io/created-by": "rook-ceph-operator",
        "app.kubernetes.io/managed-by": "rook-ceph-operator",
        **mon_labels,
    }


def _instance_labels(kind: DaemonType, daemon_id: str) -> dict[str, str]:
    id_keys = ["ceph_daemon_id", "app.kubernetes.io/instance", str(kind)]
    if kind is DaemonType.MGR:
        id_keys.append("instance")
    if kind is DaemonType.OSD:
        id_keys.append("ceph-osd-id")
    labels = dict.fromkeys(id_keys, daemon_id)
    if kind is DaemonType.MDS:
        labels[FILESYSTEM] = daemon_id.rpartition("-")[0]
    return labels


def existing_pods(
    spec: CephClusterSpec, facts: Facts, namespace: str, leaving: Collection[str] = ()
) -> Iterator[Placed]:
    """Yield all daemons on the hosts, described as pods.

    Daemons that will be removed are left out. The list `leaving` has their names, such as `mon.a`.
    A daemon counts if it has data, runs, or was set up by us, so that it has a config hash.
    """
    # The id of an adopted MDS does not show its filesystem. `adopted_by` maps the daemon's name to
    # the name of that filesystem.
    adopted_by = facts.adopted_by if isinstance(facts, View) else {}
    for host in facts.hosts.values():
        for daemon in host.daemons:
            if daemon.name not in leaving and (daemon.data or daemon.running or daemon.config_hash):
                daemon_pod = pod(spec, daemon.type, daemon.id, namespace)
                if daemon.type is DaemonType.MDS and daemon.name in adopted_by:
                    labels = {**daemon_pod.labels, FILESYSTEM: adopted_by[daemon.name]}
                    daemon_pod = replace(daemon_pod, labels=labels)
                yield Placed(pod=daemon_pod, host=host)


def term_selects(term: PodAffinityTerm, declaring_pod: Pod, other: Pod, namespace: str) -> bool:
    """Return whether a pod's affinity term selects another pod, by labels and namespace."""
    return _in_namespace(term, namespace) and selects(
        with_label_keys(term.label_selector, declaring_pod.labels, term), other.labels
    )


def with_label_keys(
    selector: LabelSelector | None, pod_labels: Labels, term: PodAffinityTerm | None
) -> LabelSelector | None:
    """Add the `matchLabelKeys` and `mismatchLabelKeys` of a pod affinity term to a selector.

    These two fields list only label keys. The values come from `pod_labels`, the labels of the pod
    that has this affinity term.
    """
    if selector is None or term is None:
        return selector
    return extend_selector(selector, pod_labels, term.match_label_keys, term.mismatch_label_keys)


def extend_selector(
    selector: LabelSelector,
    pod_labels: Labels,
    match_keys: Collection[str],
    mismatch_keys: Collection[str] = (),
) -> LabelSelector:
    """Extend the selector so that it compares other pods' labels with this pod's labels.

    - `pod_labels`: the labels of this pod
    - `match_keys`: label keys for which another pod must have the same value
    - `mismatch_keys`: label keys for which another pod must not have the same value
    """
    added: list[Mapping[str, object]] = []
    for keys, operator in ((match_keys, "In"), (mismatch_keys, "NotIn")):
        added += [
            {"key": key, "operator": operator, "values": (pod_labels[key],)}
            for key in keys
            if key in pod_labels
        ]
    if not added:
        return selector
    added_selector = LabelSelector.model_validate({"matchExpressions": tuple(added)})
    return selector.model_copy(
        update={
            "match_expressions": (*selector.match_expressions, *added_selector.match_expressions)
        }
    )


def _in_namespace(term: PodAffinityTerm, namespace: str) -> bool:
    if not term.namespaces and term.namespace_selector is None:
        return True
    return namespace in term.namespaces or selects(
        term.namespace_selector, {NAMESPACE_LABEL: namespace}
    )
