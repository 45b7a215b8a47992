"""Builds the Deployment, Service and ConfigMap for an object store's RGW gateways, as in Rook.

All gateways of a store are replicas of one Deployment. Kubernetes chooses their nodes, and a
Service routes to those that are ready.

The functions in this file do no I/O.
"""

from __future__ import annotations

import mimetypes
from typing import TYPE_CHECKING, Any

from ...common.managed_file import HostError
from ...shared import arguments, daemon_types, kube_objects, rgw_frontends
from ...shared.well_known import RGW_POD_PORT
from .. import cluster as kubernetes_cluster
from . import pod as kubernetes_pod
from . import rgw_additions
from . import scheduling as kubernetes_scheduling

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping, Sequence

    from ..cluster import Cluster

    Object = dict[str, Any]

CERTIFICATE_AND_KEY = "cert"
"""The name of a Secret entry that can hold a certificate plus its private key, as in Rook."""

_OWN_OPTIONS = (
    rgw_frontends.OPTION,
    "rgw_realm",
    "rgw_zone",
    "rgw_dns_name",
    "rgw_enable_apis",
    "rgw_crypt_s3_kms_backend",
    "rgw_crypt_sse_s3_",
    "rgw_crypt_vault_",
    "rgw_enable_ops_log",
    "rgw_keystone_api_version",
    "rgw_ops_log_file_path",
    "rgw_run_sync_thread",
)
"""The prefixes of the flags that come before the user's.

Ceph ignores all flags after one that it cannot parse, and would then serve the zone `default`.
"""
_DATA_VOLUME = "ceph-daemon-data"
_MIME_VOLUME = "mime-types"
_TLS_VOLUME = "rook-ceph-rgw-cert"
_CERTIFICATES = "/etc/ceph/private"
_TLS_KEYS = ("tls.crt", "tls.key")
_HTTP_BUSY, _HTTP_SERVER_ERROR = "503", "500"

_PROBE_SCRIPT = """import socket, sys
port, path, way, *fine = sys.argv[1:]
asked = socket.create_connection(("localhost", int(port)), 4)
if way == "https":
    import ssl
    asked = ssl._create_unverified_context().wrap_socket(asked)
asked.sendall(("GET " + path + " HTTP/1.0\\r\\n\\r\\n").encode())
code = asked.recv(12).decode().split()[1]
sys.exit(not ("200" <= code < "400" or code in fine))
"""
"""The probe script: it sends an HTTP request to the gateway in the same pod.

The arguments are the port, the path and the protocol. Any further arguments are HTTP
error codes that the probe accepts as success, such as 503 from a busy gateway.
"""


def service_name(store: str) -> str:
    return f"rook-ceph-rgw-{store}"


def mime_types_name(store: str) -> str:
    return f"{service_name(store)}-mime-types"


def deployment(cluster: Cluster, daemon: Mapping[str, Any], fsid: str) -> Object:
    """Return the Deployment of an object store's RGW gateways.

    - `cluster`: must come from `Cluster.for_daemon(daemon)`, so that it has the name and the pod
      settings of the CephObjectStore
    - `daemon`: has the ports, the number of replicas and the certificate, in
      `daemon["object"]["gateway"]`
    """
    gateway = daemon["object"]["gateway"]
    keyring = daemon_types.by_name("rgw").secret(str(daemon["id"]))
    data_dir = f"/var/lib/ceph/rgw/ceph-{cluster.name}"
    volume_mounts = [*kubernetes_pod.mounts(keyring), {"name": _DATA_VOLUME, "mountPath": data_dir}]
    resources = kubernetes_pod.resources(cluster, "rgw")
    # These pod fields are empty unless the gateway uses the host network.
    network = kubernetes_pod.network(cluster, gateway.get("host_network"))
    pod = {
        **kube_objects.add_fast_eviction(kubernetes_scheduling.placement(cluster, "rgw")),
        **network,
        **kubernetes_scheduling.priority(cluster, "rgw"),
        "serviceAccountName": "rook-ceph-rgw",
        "initContainers": [
            kubernetes_pod.chown_container(cluster, volume_mounts, [data_dir], resources)
        ],
        "containers": [_container(cluster, daemon, fsid, volume_mounts)],
        "volumes": [
            *kubernetes_pod.volumes(cluster, keyring),
            {"name": _DATA_VOLUME, "emptyDir": {}},
            {
                "name": _MIME_VOLUME,
                "configMap": {"name": mime_types_name(cluster.name), "optional": True},
            },
            *_certificate_volumes(gateway),
        ],
    }
    rgw_additions.add(cluster, pod, gateway)
    built = kubernetes_pod.deployment(
        cluster,
        "rgw",
        str(daemon["id"]),
        # With host networking, two gateways on one node would need the same port.
        pod=kubernetes_scheduling.add_anti_affinity(cluster, pod, "rgw", required=bool(network)),
        # `record` is the hash of the settings, by which a later plan detects changes.
        record=str(daemon.get("record") or ""),
    )
    built["spec"]["replicas"] = int(gateway["instances"])
    rolling = {"maxUnavailable": 1, "maxSurge": 0}
    built["spec"]["strategy"] = {"type": "RollingUpdate", "rollingUpdate": rolling}
    return built


def _container(
    cluster: Cluster, daemon: Mapping[str, Any], fsid: str, volume_mounts: list[Object]
) -> Object:
    gateway = daemon["object"]["gateway"]
    ports = _ports(cluster, gateway)
    settings = {rgw_frontends.OPTION: _frontends(gateway, ports), **(daemon.get("settings") or {})}
    rgw_mounts = [{"name": _MIME_VOLUME, "mountPath": "/etc/ceph/rgw", "readOnly": True}]
    if _tls_secret_name(gateway):
        rgw_mounts.append({"name": _TLS_VOLUME, "mountPath": _CERTIFICATES, "readOnly": True})
    return {
        **kubernetes_pod.container(cluster, "rgw", [*volume_mounts, *rgw_mounts]),
        "command": ["radosgw"],
        "args": [
            f"--fsid={fsid}",
            f"--keyring={kubernetes_pod.KEYRING}",
            # Replicas on one node would write the same file, so all messages go to stderr.
            *(flag for flag in kubernetes_pod.arguments(cluster) if "-log-to-file" not in flag),
            "--default-log-to-file=false",
            "--default-mon-cluster-log-to-file=false",
            f"--id=rgw.{daemon['id']}",
            "--setuser=ceph",
            "--setgroup=ceph",
            "--foreground",
            "--rgw-mime-types-file=/etc/ceph/rgw/mime.types",
            "--host=$(POD_NAME)",
            *(
                arguments.in_pod(f"--{name.replace('_', '-')}={value}")
                for name, value in sorted(settings.items(), key=lambda pair: _rank(pair[0]))
            ),
        ],
        **_host_ports(cluster, gateway, ports),
        "resources": kubernetes_pod.resources(cluster, "rgw"),
        **_probes(cluster, gateway, ports),
    }


def _rank(option: str) -> int:
    ranks = (rank for rank, prefix in enumerate(_OWN_OPTIONS) if option.startswith(prefix))
    return next(ranks, len(_OWN_OPTIONS))


def in_order_of_names(flags: Sequence[str]) -> list[str]:
    """Sort the options after the frontends by name, so that a new order restarts no gateway."""
    names = [flag.partition("=")[0].removeprefix("--").replace("-", "_") for flag in flags]
    if rgw_frontends.OPTION not in names:
        return list(flags)
    start = names.index(rgw_frontends.OPTION) + 1
    return [*flags[:start], *(flag for __, flag in sorted(zip(names[start:], flags[start:])))]


def _host_ports(cluster: Cluster, gateway: Mapping[str, Any], ports: Mapping[str, int]) -> Object:
    """Return the container's `ports` field if the gateway uses the host network, else {}.

    With the ports declared, the Kubernetes scheduler avoids port conflicts on the node.
    """
    if not kubernetes_pod.network(cluster, gateway.get("host_network")):
        return {}
    return {"ports": [{"name": name, "containerPort": port} for name, port in ports.items()]}


def _ports(cluster: Cluster, gateway: Mapping[str, Any]) -> dict[str, int]:
    """Map `http` and `https` to the ports on which the gateway listens in its pod."""
    plain = int(gateway.get("port") or 0)
    secure = int(gateway.get("secure_port") or 0)
    on_host = kubernetes_pod.network(cluster, gateway.get("host_network"))
    ports = {}
    if plain:
        ports["http"] = plain if on_host else RGW_POD_PORT
    if secure:
        ports["https"] = secure
    return ports


def _frontends(gateway: Mapping[str, Any], ports: Mapping[str, int]) -> str:
    certificate = f"{_CERTIFICATES}/rgw-cert.pem"
    is_one_file = gateway.get("certificate_type") == CERTIFICATE_AND_KEY
    key = "" if is_one_file else f"{_CERTIFICATES}/rgw-key.pem"
    tls = " ".join((gateway.get("tls") or "").split())
    return rgw_frontends.build(ports.get("http"), ports.get("https"), certificate, key, tls)


def certificate_secret_name(daemon: Mapping[str, Any]) -> str:
    """Return the name of the gateway's TLS Secret, or "" if the gateway does not use TLS."""
    return _tls_secret_name((daemon.get("object") or {}).get("gateway") or {})


def replaces_unready_pods(daemon: Mapping[str, Any]) -> bool:
    return bool((daemon.get("object") or {}).get("gateway", {}).get("replace_unready_pods"))


def with_certificate_type(daemon: Mapping[str, Any], secret: Mapping[str, Any] | None) -> Object:
    """Return a copy of `daemon` with `certificate_type` added to the gateway settings.

    `certificate_type` is `tls.crt` or `cert`. It says under which name the TLS Secret stores
    the certificate. Raise HostError if the Secret is missing or incomplete.
    """
    data = (secret or {}).get("data") or {}
    if all(data.get(key) for key in _TLS_KEYS):
        certificate_type = _TLS_KEYS[0]
    elif data.get(CERTIFICATE_AND_KEY):
        certificate_type = CERTIFICATE_AND_KEY
    else:
        state = "lacks certificate or key" if secret else "is not there"
        raise HostError(
            f"rgw.{daemon['id']}: the Secret {certificate_secret_name(daemon)} of spec.gateway."
            f"sslCertificateRef {state}. Make it with `kubectl create secret tls`"
        )
    owner = daemon["object"]
    gateway = {**owner["gateway"], "certificate_type": certificate_type}
    return {**daemon, "object": {**owner, "gateway": gateway}}


def mounted_certificate_secret(pod: Mapping[str, Any]) -> str:
    """Return the name of the TLS Secret that a gateway's pod has mounted, or ""."""
    for volume in pod["spec"].get("volumes") or ():
        if volume["name"] == _TLS_VOLUME and "secret" in volume:
            return str(volume["secret"]["secretName"])
    return ""


def _tls_secret_name(gateway: Mapping[str, Any]) -> str:
    return str(gateway.get("certificate") or "") if gateway.get("secure_port") else ""


def _certificate_volumes(gateway: Mapping[str, Any]) -> list[Object]:
    """Return the volume with the certificate and its key, as one file or as two files."""
    files = dict(zip(_TLS_KEYS, ("rgw-cert.pem", "rgw-key.pem")))
    if gateway.get("certificate_type") == CERTIFICATE_AND_KEY:
        files = {CERTIFICATE_AND_KEY: "rgw-cert.pem"}
    items = [{"key": key, "path": path} for key, path in files.items()]
    name = _tls_secret_name(gateway)
    return [{"name": _TLS_VOLUME, "secret": {"secretName": name, "items": items}}] if name else []


def _probes(cluster: Cluster, gateway: Mapping[str, Any], ports: Mapping[str, int]) -> Object:
    """Return the gateway's startup and readiness probes.

    As in Rook, there is no liveness probe, because it could restart a gateway that is only busy.
    """
    # `path` is a URL path that needs no authentication. It is "" if the gateway has none.
    path = str(gateway.get("path", "/"))
    if not path or not ports:
        return {}
    protocol = next(iter(ports))
    port = str(ports[protocol])
    command = ["python3", "-S", "-c", _PROBE_SCRIPT, port, arguments.in_pod(path), protocol]
    accepted_errors = {
        "startupProbe": [_HTTP_BUSY],
        "readinessProbe": [_HTTP_BUSY, _HTTP_SERVER_ERROR],
    }
    timings = {
        "startupProbe": {"periodSeconds": 5, "failureThreshold": 66},
        "readinessProbe": {"periodSeconds": 10, "failureThreshold": 3},
    }
    probes = {}
    for name, codes in accepted_errors.items():
        settings = cluster.section("healthCheck", name).get("rgw") or {}
        if not settings.get("disabled"):
            default = {
                "exec": {"command": [*command, *codes]},
                "timeoutSeconds": 5,
                **timings[name],
            }
            probes[name] = kubernetes_pod.merge_probe(default, settings.get("probe") or {})
    return probes


def supporting_objects(cluster: Cluster, daemon: Mapping[str, Any]) -> list[Object]:
    """Return the Service and the MIME types ConfigMap for an object store's gateways."""
    return [service(cluster, daemon), mime_types(cluster)]


def service(cluster: Cluster, daemon: Mapping[str, Any]) -> Object:
    gateway = daemon["object"]["gateway"]
    service_settings = gateway.get("service") or {}
    labels = kubernetes_cluster.labels(cluster, "rgw", str(daemon["id"]))
    return {
        "apiVersion": "v1",
        "kind": "Service",
        "metadata": cluster.metadata(
            service_name(cluster.name),
            {**(service_settings.get("labels") or {}), **labels},
            service_settings.get("annotations") or {},
        ),
        "spec": {
            "type": "ClusterIP",
            "selector": kubernetes_cluster.selector(cluster, "rgw", str(daemon["id"])),
            "ports": list(_service_ports(gateway, _ports(cluster, gateway))),
        },
    }


def _service_ports(gateway: Mapping[str, Any], ports: Mapping[str, int]) -> Iterator[Object]:
    service_ports = {"http": gateway["port"], "https": gateway["secure_port"]}
    for name, port in ports.items():
        yield {
            "name": name,
            "port": int(service_ports[name]),
            "targetPort": port,
            "protocol": "TCP",
        }


def mime_types(cluster: Cluster) -> Object:
    """Return the ConfigMap that maps file extensions to MIME types for the gateways.

    As in Rook, it is created once and never updated, so users can edit it.
    """
    extensions_by_type: dict[str, list[str]] = {}
    # `types_map[1]` is Python's table of the standard types, by file extension.
    for extension, kind in sorted(mimetypes.MimeTypes(filenames=()).types_map[1].items()):
        extensions_by_type.setdefault(kind, []).append(extension.lstrip("."))
    lines = [f"{kind} {' '.join(names)}" for kind, names in sorted(extensions_by_type.items())]
    return {
        "apiVersion": "v1",
        "kind": "ConfigMap",
        "metadata": cluster.metadata(mime_types_name(cluster.name)),
        "data": {"mime.types": "\n".join([*lines, ""])},
    }
