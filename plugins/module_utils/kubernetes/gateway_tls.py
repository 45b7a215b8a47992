"""Asks the RGW pods for their certificates, which no Kubernetes object shows.

An RGW keeps what its Secret had when it started. If that was unusable, it still opens its ports,
and passes its probe on the HTTP port.
"""

from __future__ import annotations

from concurrent.futures import ThreadPoolExecutor
from typing import TYPE_CHECKING, Any

from ..shared import probes
from . import served_gateways
from .pods import rgw as kubernetes_rgw

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

_SECONDS = 1.0  # a workstation cannot reach pods, and waits this long
_AT_ONCE = 64


def handshakes(pods: Sequence[Mapping[str, Any]]) -> dict[str, probes.Handshake]:
    """Return the result of a TLS handshake with each RGW pod that gets requests, by its name."""
    with ThreadPoolExecutor(_AT_ONCE) as pool:
        attempts = {
            name: pool.submit(probes.handshake, address, port, _SECONDS)
            for name, address, port in served_gateways.tls_endpoints(pods)
        }
    return {name: attempt.result() for name, attempt in attempts.items()}


def presented_certificates(
    pods: Sequence[Mapping[str, Any]], by_pod: Mapping[str, probes.Handshake]
) -> dict[str, str]:
    """Map each certificate of these pods to its Secret. It is empty if one of them was silent."""
    asked = {name: pod for pod in pods if (name := pod["metadata"].get("name")) in by_pod}
    if not all(by_pod[name].certificate or by_pod[name].is_refused for name in asked):
        return {}
    return {
        certificate: kubernetes_rgw.mounted_certificate_secret(pod)
        for name, pod in asked.items()
        if (certificate := by_pod[name].certificate)
    }


def refusing_pods(
    pods: Sequence[Mapping[str, Any]], by_pod: Mapping[str, probes.Handshake]
) -> list[str]:
    """Return the names of those of these pods that have turned the handshake down."""
    names = (pod["metadata"].get("name") for pod in pods)
    return sorted(name for name in names if name in by_pod and by_pod[name].is_refused)


def outage(refusing: Sequence[str]) -> str:
    """Return the reason and the remedy for the pods with these names, which serve no HTTPS."""
    return (
        "HTTPS fails, as after a start with an unusable certificate; once its Secret is in order, "
        f"delete the pods {', '.join(refusing)}"
    )
