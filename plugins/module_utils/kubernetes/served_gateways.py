"""Reports the ports at which the Service of an object store answers. It does no I/O.

The Deployment cannot tell: its template changes before its pods do, and the new pods may fail.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from ..shared import kube_objects, rgw_frontends
from .pods import rgw as kubernetes_rgw

if TYPE_CHECKING:
    from collections.abc import Container, Iterator, Mapping, Sequence

    Object = Mapping[str, Any]

_FRONTENDS_FLAG = "--rgw-frontends="


def report(deployment: Object, pods: Sequence[Object], services: Mapping[str, Object]) -> Object:
    """Return the facts `ready_pods`, `served_ports` and `served_secret` of a store's gateways."""
    ready_pods = [pod for pod in pods if _gets_requests(pod)]
    if not ready_pods:
        return {}
    store = deployment["spec"]["selector"]["matchLabels"].get("rook_object_store", "")
    service = services.get(kubernetes_rgw.service_name(store)) or {}
    # The Service sends each request to any ready pod, so all of them must listen on its target.
    listeners = set.intersection(*(set(_listeners(pod)) for pod in ready_pods))
    served_ports = {
        port["name"]: port["port"]
        for port in (service.get("spec") or {}).get("ports") or ()
        if (port.get("name"), port.get("targetPort", port["port"])) in listeners
    }
    secret = kubernetes_rgw.mounted_certificate_secret(ready_pods[0])
    return {"ready_pods": len(ready_pods), "served_ports": served_ports, "served_secret": secret}


def serving_nodes(pods: Sequence[Object], refusing_tls: Container[str]) -> list[str]:
    """Return the nodes with a pod that gets requests, and is not one of `refusing_tls`."""
    serving = (pod for pod in pods if pod["metadata"].get("name") not in refusing_tls)
    return sorted(
        {pod["spec"].get("nodeName", "") for pod in filter(_gets_requests, serving)} - {""}
    )


def tls_endpoints(pods: Sequence[Object]) -> Iterator[tuple[str, str, int]]:
    """Yield the name, the address and the HTTPS port of each RGW pod that gets requests."""
    for pod in filter(_gets_requests, pods):
        if address := pod["status"].get("podIP"):
            ports = (port for scheme, port in _listeners(pod) if scheme == "https")
            yield from ((pod["metadata"]["name"], address, port) for port in ports)


def _gets_requests(pod: Object) -> bool:
    return kube_objects.is_pod_ready(pod) and "deletionTimestamp" not in pod["metadata"]


def _listeners(pod: Object) -> Iterator[tuple[str, int]]:
    """Yield the scheme and the port of each frontend. Of several flags, Ceph uses the last."""
    containers = pod["spec"].get("containers") or ()
    arguments = (argument for container in containers for argument in container.get("args") or ())
    flags = [argument for argument in arguments if argument.startswith(_FRONTENDS_FLAG)]
    for endpoint in rgw_frontends.parse(flags[-1].removeprefix(_FRONTENDS_FLAG) if flags else ""):
        yield "https" if endpoint.tls else "http", endpoint.port
