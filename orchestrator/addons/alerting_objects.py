"""Builds the Kubernetes objects that give a cluster alerts, for the Prometheus operator.

These are the rules, the probe exporter, and the ServiceMonitors of that exporter and our operator.
The probe exporter is our own program (the module `probe`). Its targets are the mons, and the MDS
daemons, NFS servers and RGWs that should be serving clients.
"""

import json
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from orchestrator.addons import alerts, probe
from orchestrator.addons.probe import Mon, Target
from orchestrator.kinds.object_stores.rgw import addresses
from orchestrator.model.formats.raw import Raw, items_at, mapping_at, text_at, value_at
from orchestrator.model.mons import mon_objects
from orchestrator.model.spec import CephCluster
from orchestrator.planning.options import config_hashes
from orchestrator.shared import kube_objects

Object = dict[str, Any]

PROBE, OPERATOR = "rook-ceph-probe", "rook-ceph-operator"
"""The names of two Services. Prometheus takes them for the label `job`, which our rules use."""
OUR_RULES, CEPH_RULES = "ceph-orchestrator-alerts", "ceph-orchestrator-ceph-alerts"
DAEMON_LABELS = "app in (rook-ceph-mds,rook-ceph-mgr,rook-ceph-nfs,rook-ceph-rgw)"
"""Selects the Deployments and Services from which the targets of the probe exporter are taken."""

_PROMETHEUS_API = "monitoring.coreos.com/v1"
_RESOURCE_LABELS = {"mds": "rook_file_system", "nfs": "ceph_nfs", "rgw": "rook_object_store"}
"""For each daemon type, the pod label that names its resource, such as its CephFilesystem."""
_RULE_LABELS = {"prometheus": "rook-prometheus", "role": "alert-rules"}
"""The Prometheus of Rook's examples selects its rules by these labels."""
_PROBE_MOUNT_PATH = "/etc/probe"
_NOBODY_UID = 65534


def probe_targets(deployments: Sequence[Raw], services: Sequence[Raw]) -> Iterator[Target]:
    """Yield a target for each Deployment of an MDS, an NFS server or the RGWs of a store.

    A Service whose Deployment is gone stays a target, because its clients get no answer.
    """
    pods = [mapping_at(each, "spec", "template", "metadata", "labels") for each in deployments]
    watched = [
        labels
        for labels, deployment in zip(pods, deployments, strict=True)
        if not _is_starting_or_leaving(deployment)
    ]
    watched += (
        mapping_at(service, "spec", "selector")
        for service in services
        if not any(_selects(service, labels) for labels in pods)
    )
    for labels in watched:
        daemon_type = text_at(labels, "app").removeprefix("rook-ceph-")
        if daemon_type not in _RESOURCE_LABELS or not text_at(labels, "ceph_daemon_id"):
            continue
        urls = (_url(service) for service in services if _selects(service, labels))
        yield Target(
            service=f"{daemon_type}.{text_at(labels, _RESOURCE_LABELS[daemon_type])}",
            daemon=f"{daemon_type}.{text_at(labels, 'ceph_daemon_id')}",
            url=next((url for url in urls if url), ""),
        )


def _is_starting_or_leaving(deployment: Raw) -> bool:
    """Return whether a Deployment is being deleted, or may still wait for its first pod."""
    if text_at(deployment, "metadata", "deletionTimestamp"):
        return True
    conditions = items_at(mapping_at(deployment, "status"), "conditions", dict)
    reasons = {condition.get("reason") for condition in conditions}
    has_settled = bool(reasons & {"NewReplicaSetAvailable", "ProgressDeadlineExceeded"})
    was_never_updated = value_at(deployment, "metadata", "generation") == 1
    return was_never_updated and not has_settled


def _selects(service: Raw, pod_labels: Raw) -> bool:
    selector = mapping_at(service, "spec", "selector")
    return bool(selector) and selector.items() <= pod_labels.items()


def _url(service: Raw) -> str:
    """Return the URL at which clients use a Service, or "" if it is not for clients."""
    ports = {port.get("name"): port["port"] for port in _ports(service)}
    scheme = next((name for name in ("http", "https", "nfs") if name in ports), "")
    return addresses.url(scheme, _address(service), ports[scheme]) if scheme else ""


def _ports(service: Raw) -> Sequence[Raw]:
    return items_at(mapping_at(service, "spec"), "ports", dict)


def _address(service: Raw) -> str:
    cluster_ip = text_at(service, "spec", "clusterIP")
    metadata = mapping_at(service, "metadata")
    is_headless = cluster_ip in {"", "None"}
    return f"{metadata['name']}.{metadata['namespace']}.svc" if is_headless else cluster_ip


def _mgr_urls(services: Sequence[Raw]) -> list[str]:
    return [
        addresses.url("http", _address(service), port["port"])
        for service in services
        for port in _ports(service)
        if port.get("name") == "http-metrics"
    ]


def probe_objects(
    cluster: CephCluster,
    image: str,
    deployments: Sequence[Raw],
    services: Sequence[Raw],
    mon_endpoints: Raw | None,
) -> list[Object]:
    """Return the ConfigMap, the Deployment and the Service of the probe exporter.

    The mons come from their ConfigMap, `mon_endpoints`, which can be read without a quorum.
    """
    mons = (
        Mon(name=name, address=address, port=port)
        for name, address, port in mon_objects.joined_mons(mon_endpoints)
    )
    targets = probe.targets_file(probe_targets(deployments, services), _mgr_urls(services), mons)
    files = {**probe.program_files(), probe.TARGETS: targets}
    labels = {"app": PROBE}
    # A new pod gets new files at once, while a running one may see the old ones for minutes.
    annotations = {"ceph-orchestrator/files": config_hashes.config_hash(files=files)}
    template = {
        "metadata": {"labels": labels, "annotations": annotations},
        "spec": _probe_pod(cluster, image),
    }
    deployment = {"replicas": 1, "selector": {"matchLabels": labels}, "template": template}
    ports = [{"name": "metrics", "port": probe.PORT}]
    service = {"clusterIP": "None", "selector": labels, "ports": ports}
    return [
        _object("v1", "ConfigMap", PROBE, labels, data=files),
        _object("apps/v1", "Deployment", PROBE, labels, spec=deployment),
        _object("v1", "Service", PROBE, labels, spec=service),
    ]


def _probe_pod(cluster: CephCluster, image: str) -> Object:
    """Return the spec of the exporter's pod. It needs only the Python of Ceph's image."""
    arguments = [str(probe.PORT), f"{_PROBE_MOUNT_PATH}/{probe.TARGETS}", _PROBE_MOUNT_PATH]
    container = {
        "name": "probe",
        "image": image,
        "command": ["python3", "-B", f"{_PROBE_MOUNT_PATH}/{probe.PROGRAM}", *arguments],
        "ports": [{"name": "metrics", "containerPort": probe.PORT}],
        "readinessProbe": {"tcpSocket": {"port": probe.PORT}},
        "resources": {"requests": {"cpu": "10m", "memory": "32Mi"}, "limits": {"memory": "128Mi"}},
        "volumeMounts": [{"name": "files", "mountPath": _PROBE_MOUNT_PATH}],
        "securityContext": {
            "allowPrivilegeEscalation": False,
            "capabilities": {"drop": ["ALL"]},
            "readOnlyRootFilesystem": True,
        },
    }
    placement = cluster.spec.placement.get("all")
    tolerations = [
        toleration.model_dump(mode="json", by_alias=True, exclude_defaults=True)
        for toleration in (placement.tolerations if placement else ())
    ]
    return {
        "serviceAccountName": "rook-ceph-default",  # it has the Secrets that pull the image
        "automountServiceAccountToken": False,
        "terminationGracePeriodSeconds": 1,
        "securityContext": {
            "runAsNonRoot": True,
            "runAsUser": _NOBODY_UID,
            "seccompProfile": {"type": "RuntimeDefault"},
        },
        # Without the probe, no alert tells which services the loss of its node has stopped.
        **kube_objects.add_fast_eviction({"tolerations": tolerations}),
        "containers": [container],
        "volumes": [{"name": "files", "configMap": {"name": PROBE}}],
    }


def service_monitors(cluster: CephCluster, operator_namespace: str) -> list[Object]:
    """Return the ServiceMonitors of the probe exporter and of the operator."""
    namespace = cluster.key.namespace
    user_labels = _monitoring_labels(cluster)
    # A probe may take 6 seconds, and Prometheus ends a scrape when the next one is due.
    endpoint = kube_objects.metrics_endpoint(namespace, "metrics", "15s", user_labels)
    # The operator may have other clusters, which have their own ServiceMonitor.
    only_this_cluster = [{"action": "keep", "sourceLabels": ["namespace"], "regex": namespace}]
    scraped = (
        (PROBE, namespace, endpoint),
        (OPERATOR, operator_namespace, {**endpoint, "metricRelabelings": only_this_cluster}),
    )
    return [
        _object(
            _PROMETHEUS_API,
            "ServiceMonitor",
            name,
            {"team": "rook", **user_labels},
            spec={
                "namespaceSelector": {"matchNames": [service_namespace]},
                "selector": {"matchLabels": {"app": name}},
                "endpoints": [service_endpoint],
            },
        )
        for name, service_namespace, service_endpoint in scraped
    ]


def prometheus_rules(cluster: CephCluster, ceph_groups: Sequence[Raw]) -> list[Object]:
    """Return the PrometheusRule with our alerts, and the one with Ceph's if there are any."""
    # Ceph's rules expect the mgrs in the job `ceph`, but a job has the name of its Service.
    renamed = json.dumps(ceph_groups).replace(r"job=\"ceph\"", r"job=\"rook-ceph-mgr\"")
    groups_by_name = {
        OUR_RULES: [{"name": "ceph-orchestrator", "rules": alerts.rules()}],
        CEPH_RULES: json.loads(renamed),
    }
    labels = {**_RULE_LABELS, **_monitoring_labels(cluster)}
    return [
        _object(_PROMETHEUS_API, "PrometheusRule", name, labels, spec={"groups": groups})
        for name, groups in groups_by_name.items()
        if groups
    ]


def _monitoring_labels(cluster: CephCluster) -> dict[str, str]:
    return dict(cluster.spec.labels.get("monitoring") or {})


def _object(
    api_version: str, kind: str, name: str, labels: Mapping[str, str], **content: object
) -> Object:
    metadata = {"name": name, "labels": dict(labels)}
    return {"apiVersion": api_version, "kind": kind, "metadata": metadata, **content}
