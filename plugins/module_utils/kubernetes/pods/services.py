"""Builds the crash collector and the metrics exporter of a node, as in Rook.

A "service" is one of these two helpers, and a Kubernetes Service is written with a capital. The
parameter `name` is `crash` or `exporter`. A `record` is the hash of a service's configuration,
which its Deployment has as an annotation.

The functions in this file do no I/O.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from ...shared import daemon_types, kube_names
from ...shared.well_known import HOSTNAME_LABEL
from .. import cluster as kubernetes_cluster
from .. import identity as kubernetes_identity
from .. import report as kubernetes_report
from ..updates import adoption as kubernetes_adoption
from ..updates import drift as kubernetes_drift
from ..updates import privileges
from . import pod as kubernetes_pod
from . import scheduling as kubernetes_scheduling

if TYPE_CHECKING:
    from collections.abc import Collection, Iterable, Iterator, Mapping

    from ..cluster import Cluster

    Object = dict[str, Any]

CRASH, EXPORTER = "crash", "exporter"
NAMES = (CRASH, EXPORTER)
APPS = {CRASH: "rook-ceph-crashcollector", EXPORTER: "rook-ceph-exporter"}
USERS = {CRASH: "client.crash", EXPORTER: "client.ceph-exporter"}
SECTIONS = {CRASH: "crashcollector", EXPORTER: "exporter"}
"""Maps each service to its key in manifest sections such as `resources` and `labels`."""

PORT = 9926
PORT_NAME = "ceph-exporter-http-metrics"
_DEFAULT_PRIO_LIMIT = 5
_DEFAULT_STATS_PERIOD = 5


def deployment(cluster: Cluster, name: str, node: str, record: str = "") -> Object:
    """Return the Deployment of the crash collector or the metrics exporter on `node`."""
    section = SECTIONS[name]
    user_labels = kubernetes_cluster.labels_or_annotations(cluster, "labels", section)
    user_annotations = kubernetes_cluster.labels_or_annotations(cluster, "annotations", section)
    our_labels = _labels(cluster, name, node)
    pod_annotations = user_annotations or _prometheus_annotations(cluster, name)
    annotations = {**user_annotations, kubernetes_cluster.RECORD: record}
    return {
        "apiVersion": "apps/v1",
        "kind": "Deployment",
        "metadata": cluster.metadata(
            deployment_name(name, node), {**user_labels, **our_labels}, annotations
        ),
        "spec": {
            "replicas": 1,
            "revisionHistoryLimit": cluster.revisions,
            "strategy": {"type": "Recreate"},
            "selector": {"matchLabels": _selector(name, node)},
            "template": {
                "metadata": {
                    "labels": {**user_labels, **our_labels},
                    **({"annotations": pod_annotations} if pod_annotations else {}),
                },
                "spec": _pod(cluster, name, node),
            },
        },
    }


def deployment_name(name: str, node: str) -> str:
    return kube_names.object_name(f"{APPS[name]}-{{}}", node)


def _selector(name: str, node: str) -> dict[str, str]:
    label = kube_names.object_name("{}", node)
    return {HOSTNAME_LABEL: label, "app": APPS[name], "node_name": label}


def _labels(cluster: Cluster, name: str, node: str) -> dict[str, str]:
    return {
        **_selector(name, node),
        **({"crashcollector": "crash"} if name == CRASH else {}),
        "ceph_daemon_id": name,
        "rook_cluster": cluster.namespace,
    }


def _prometheus_annotations(cluster: Cluster, name: str) -> dict[str, str]:
    """Return the annotations for Prometheus. Only the metrics exporter has them."""
    if name != EXPORTER:
        return {}
    return {"prometheus.io/scrape": "true", "prometheus.io/port": str(port(cluster))}


def _pod(cluster: Cluster, name: str, node: str) -> Object:
    keyring = kubernetes_identity.keyring_name(USERS[name])
    volume_mounts = kubernetes_pod.mounts(keyring)
    limits = kubernetes_pod.resources(cluster, SECTIONS[name])
    init = [kubernetes_pod.chown_container(cluster, volume_mounts, [])]
    if name == CRASH:
        init.insert(0, _crash_dir_container(cluster, volume_mounts))
    return {
        "restartPolicy": "Always",
        "nodeSelector": {cluster.hostname_label: node},
        **tolerations(cluster, name),
        **kubernetes_pod.network(cluster, _host_network_override(cluster, name)),
        **kubernetes_scheduling.priority(cluster, SECTIONS[name]),
        "serviceAccountName": "rook-ceph-default",
        "initContainers": [{**container, "resources": limits} for container in init],
        "containers": [{**_container(cluster, name, volume_mounts), "resources": limits}],
        "volumes": kubernetes_pod.volumes(cluster, keyring),
    }


def tolerations(cluster: Cluster, name: str) -> Object:
    """Return the tolerations for a helper service: its own, plus those of all daemon types.

    The crash collector and the metrics exporter must run on every node that has a Ceph daemon.
    """
    placement = cluster.section("placement")
    kinds = ("all", *daemon_types.TYPES, "arbiter", SECTIONS[name])
    device_sets = cluster.section("storage").get("storageClassDeviceSets") or ()
    merged: list[Object] = []
    placements = [placement.get(kind) for kind in kinds]
    placements += [device_set.get("placement") for device_set in device_sets]
    for section in placements:
        listed = (section or {}).get("tolerations") or []
        merged += [dict(toleration) for toleration in listed if toleration not in merged]
    return {"tolerations": merged} if merged else {}


def _host_network_override(cluster: Cluster, name: str) -> Any:  # noqa: ANN401 - from the manifest
    return (
        cluster.section("monitoring", "exporter").get("hostNetwork") if name == EXPORTER else None
    )


def _crash_dir_container(cluster: Cluster, volume_mounts: list[Object]) -> Object:
    """Return the init container that creates the folder /var/lib/ceph/crash/posted."""
    return {
        **kubernetes_pod.container(cluster, "make-container-crash-dir", volume_mounts),
        "command": ["mkdir", "-p"],
        "args": ["/var/lib/ceph/crash/posted"],
    }


def _container(cluster: Cluster, name: str, volume_mounts: list[Object]) -> Object:
    built = kubernetes_pod.container(cluster, f"ceph-{name}", volume_mounts)
    # The program drops root privileges itself, because only the image knows the uid of `ceph`.
    arguments = f"-m $(ROOK_CEPH_MON_HOST) -k {kubernetes_pod.KEYRING}"
    if name == CRASH:
        env = [*built["env"], {"name": "CEPH_ARGS", "value": arguments}]
        return {**built, "env": env, "command": ["ceph-crash"]}
    arguments = f"-n {USERS[name]} {arguments}"
    return {
        **built,
        "env": [*built["env"], {"name": "CEPH_ARGS", "value": arguments}],
        "command": ["ceph-exporter"],
        "args": _options(cluster),
        "ports": [{"name": "http-metrics", "containerPort": port(cluster), "protocol": "TCP"}],
    }


def _options(cluster: Cluster) -> list[str]:
    settings = cluster.section("monitoring", "exporter")
    values = {
        "--sock-dir": "/run/ceph",
        "--port": port(cluster),
        "--prio-limit": _int_option(settings, "perfCountersPrioLimit", _DEFAULT_PRIO_LIMIT),
        "--stats-period": _int_option(settings, "statsPeriodSeconds", _DEFAULT_STATS_PERIOD),
    }
    options: list[str] = []
    for option, value in values.items():
        options += [option, str(value)]
    network = cluster.section("network")
    uses_ipv6 = network.get("ipFamily") == "IPv6" or bool(network.get("dualStack"))
    return [*options, "--addrs", "::"] if uses_ipv6 else options


def _int_option(settings: Mapping[str, Any], name: str, default: int) -> int:
    value = settings.get(name)
    return default if value is None else int(value)


def port(cluster: Cluster) -> int:
    return int(cluster.section("monitoring", "exporter").get("port") or PORT)


def services(cluster: Cluster, name: str) -> list[Object]:
    """Return a list with the metrics exporter's Service, or [] for the crash collector."""
    if name != EXPORTER:
        return []
    labels = {"app": APPS[name], "rook_cluster": cluster.namespace}
    number = port(cluster)
    return [
        {
            "apiVersion": "v1",
            "kind": "Service",
            "metadata": cluster.metadata(APPS[name], labels),
            "spec": {
                "type": "ClusterIP",
                "selector": labels,
                "ports": [
                    {"name": PORT_NAME, "port": number, "targetPort": number, "protocol": "TCP"}
                ],
            },
        }
    ]


def deployments_by_node(name: str, deployments: Iterable[Mapping[str, Any]]) -> dict[str, str]:
    """Find the Deployments of one service, such as `crash`. Return {node: Deployment name}.

    Deployments marked `do-not-reconcile` are skipped.
    """
    names_by_node = {}
    for live in deployments:
        labels = live["metadata"].get("labels") or {}
        if labels.get("app") != APPS[name] or kubernetes_cluster.has_do_not_reconcile(live):
            continue
        if node := kubernetes_cluster.pinned_node(live["spec"]["template"]["spec"]):
            names_by_node[node] = live["metadata"]["name"]
    return names_by_node


def report_for_node(
    cluster: Cluster,
    node: str,
    live: Mapping[tuple[str, str], Mapping[str, Any]],
    keyrings: frozenset[str],
    programs: Collection[str] | None = None,
) -> Iterator[Object]:
    """Report the state of the crash collector and the metrics exporter on `node`.

    `live` has the existing Kubernetes objects by kind and name, and `keyrings` the names of the
    existing keyring Secrets. `programs` lists the programs in the Ceph image, or is None if they
    are unknown.
    """
    for name in NAMES:
        live_deployment = live.get(("Deployment", deployment_name(name, node)))
        was_written_by_us = bool(kubernetes_cluster.record(live_deployment))
        drifted = []
        if was_written_by_us and not kubernetes_cluster.has_do_not_reconcile(live_deployment):
            drifted = _drift_messages(cluster, name, node, live)
        secret = kubernetes_identity.keyring_name(USERS[name])
        report = kubernetes_report.service_facts(
            name,
            live_deployment,
            drifted,
            installed=programs is None or f"ceph-{name}" in programs,
            keyring=secret in keyrings,
        )
        if live_deployment and secret not in keyrings:
            report["lost_secrets"] = [secret]
        yield report


def _drift_messages(
    cluster: Cluster, name: str, node: str, live: Mapping[tuple[str, str], Mapping[str, Any]]
) -> list[str]:
    """Report each missing or outdated Deployment or Service of a crash collector or exporter."""
    live_deployment = live[("Deployment", deployment_name(name, node))]
    record = live_deployment["metadata"]["annotations"][kubernetes_cluster.RECORD]
    messages = []
    # An adopted Deployment may keep Rook's pod template, so that its pod need not restart.
    desired = kubernetes_adoption.with_rooks_template(
        live_deployment, deployment(cluster, name, node, record)
    )
    desired = privileges.with_privileges_if_needed(cluster, live_deployment, desired)
    for wanted in (desired, *services(cluster, name)):
        kind, object_name = wanted["kind"], wanted["metadata"]["name"]
        live_object = live.get((kind, object_name))
        if live_object is None:
            messages.append(f"{kind} {object_name}: missing")
        elif differing := kubernetes_drift.paths_to_update(live_object, wanted):
            messages.append(
                f"{kind} {object_name} differs: {kubernetes_drift.summarize_paths(differing)}"
            )
    return messages
