"""Finds the Secrets, ConfigMaps and claims without which a pod cannot start."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from . import pod_spec
from .node_rules import Blocker

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping

    from ..api import Api

    Object = Mapping[str, Any]

_KINDS = {
    "secret": "Secret",
    "secretRef": "Secret",
    "secretKeyRef": "Secret",
    "configMap": "ConfigMap",
    "configMapRef": "ConfigMap",
    "configMapKeyRef": "ConfigMap",
}
"""The fields of a pod that refer to another object, with the kind of that object."""


def blockers(api: Api, pod: Object) -> Iterator[Blocker]:
    for (kind, name), keys in _required_keys(pod).items():
        live = api.get(kind, name)
        if live is None:
            yield Blocker(f"{kind} {name} is missing; create it, or correct the name")
        elif missing := keys - {*(live.get("data") or ()), *(live.get("binaryData") or ())}:
            yield Blocker(f"{kind} {name} has no key {min(missing)}; add it")
    for name in claim_names(pod):
        claim = api.get("PersistentVolumeClaim", name)
        if claim is None or "deletionTimestamp" in claim["metadata"]:
            yield Blocker(f"PersistentVolumeClaim {name} is deleted; restore it")
        elif (claim.get("status") or {}).get("phase") == "Lost":
            yield Blocker(f"PersistentVolumeClaim {name} has lost its volume; restore the volume")


def claim_names(pod: Object) -> list[str]:
    sources = (volume.get("persistentVolumeClaim") for volume in pod["spec"].get("volumes") or ())
    return [source["claimName"] for source in sources if source]


def _required_keys(pod: Object) -> dict[tuple[str, str], set[str]]:
    """Map the kind and name of each required Secret and ConfigMap to the keys that it must have."""
    required: dict[tuple[str, str], set[str]] = {}
    for source in _sources(pod):
        for field, kind in _KINDS.items():
            reference = source.get(field)
            if reference and not reference.get("optional"):
                name = reference.get("secretName") or reference["name"]
                items = reference.get("items") or [reference]
                keys = required.setdefault((kind, name), set())
                keys.update(item["key"] for item in items if "key" in item)
    return required


def _sources(pod: Object) -> Iterator[Object]:
    containers = pod_spec.containers(pod)
    mounted = {mount["name"] for part in containers for mount in part.get("volumeMounts") or ()}
    for volume in pod["spec"].get("volumes") or ():
        if volume["name"] in mounted:  # the kubelet ignores the others
            yield volume
            yield from (volume.get("projected") or {}).get("sources") or ()
    for container in containers:
        yield from container.get("envFrom") or ()
        yield from (variable.get("valueFrom") or {} for variable in container.get("env") or ())
