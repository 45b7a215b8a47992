"""Renews the cached Deployments and pods of a large cluster between two gatherings of facts."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from ..kubernetes import api as kubernetes_api
from ..kubernetes import watch_cache

if TYPE_CHECKING:
    from collections.abc import Mapping


def answer(parameters: Mapping[str, Any]) -> dict[str, Any]:
    api = kubernetes_api.Api(parameters["namespace"])
    for kind in watch_cache.KINDS:
        selector = f"rook_cluster={parameters['namespace']}"
        watch_cache.WatchCache(api, kind, selector, parameters["cache_folder"]).renew()
    return {}
