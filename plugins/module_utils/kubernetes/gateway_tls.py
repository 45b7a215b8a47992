"""Finds the RGW pods that are ready, but serve no HTTPS.

An RGW that starts with an unusable certificate still opens its ports, and passes its probe on the
HTTP port. It stays so after the Secret was mended, and no Kubernetes object shows that.
"""

from __future__ import annotations

from concurrent.futures import ThreadPoolExecutor
from typing import TYPE_CHECKING, Any

from ..shared import probes
from . import served_gateways

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

_SECONDS = 1.0  # a workstation cannot reach pods, and waits this long
_AT_ONCE = 64


def pods_without_https(pods: Sequence[Mapping[str, Any]]) -> frozenset[str]:
    endpoints = list(served_gateways.tls_endpoints(pods))
    with ThreadPoolExecutor(_AT_ONCE) as pool:
        refusals = {
            name: pool.submit(probes.refuses_tls, address, port, _SECONDS)
            for name, address, port in endpoints
        }
    return frozenset(name for name, refusal in refusals.items() if refusal.result())


def outage(names: Sequence[str]) -> str:
    """Return the reason and the remedy for these pods without HTTPS, or "" if there are none."""
    if not names:
        return ""
    return (
        "HTTPS fails, as after a start with an unusable certificate; once its Secret is in order, "
        f"delete the pods {', '.join(sorted(names))}"
    )
