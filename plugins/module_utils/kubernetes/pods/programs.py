"""Moves the Python programs of an OSD's init containers into ConfigMaps. It does no I/O.

In the pod template, they would be stored three times for each OSD: in the Deployment, in its
annotation `last-applied`, and in the pod. A ConfigMap is named after the digest of its program, so
a pod template keeps its program when a new release brings another one.
"""

from __future__ import annotations

import hashlib
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping

    from ..cluster import Cluster

    Object = dict[str, Any]

VARIABLE = "CEPH_ORCHESTRATOR_PROGRAM"
"""The environment variable through which a container gets its program."""

_KEY = "program"
_PYTHON = ["python3", "-c"]
# The containers are privileged. Without the check of the digest, whoever may edit a ConfigMap could
# run any program on the nodes.
_LOADER = """import hashlib, os, sys
_source = os.environb.pop(b"{variable}")
if hashlib.sha256(_source).hexdigest() != "{digest}":
    sys.exit("ConfigMap {name} was edited; delete it, and the operator creates it again")
exec(_source)
"""


def with_references(deployment: Object) -> Object:
    """Return the Deployment with init containers that get their programs from ConfigMaps."""
    template = deployment["spec"]["template"]
    init_containers = [_with_reference(part) for part in template["spec"]["initContainers"]]
    pod = {**template["spec"], "initContainers": init_containers}
    return {**deployment, "spec": {**deployment["spec"], "template": {**template, "spec": pod}}}


def config_map_names(deployment: Mapping[str, Any]) -> list[str]:
    """List the ConfigMaps from which the Deployment's init containers get their programs."""
    pod = (deployment["spec"].get("template") or {}).get("spec") or {}
    names = []
    for container in pod.get("initContainers") or ():
        for variable in container.get("env") or ():
            if variable["name"] != VARIABLE:
                continue
            if reference := (variable.get("valueFrom") or {}).get("configMapKeyRef"):
                names.append(reference["name"])
    return names


def config_maps(cluster: Cluster, sources: Iterable[str]) -> dict[str, Object]:
    """Return the ConfigMap of each program, by its name."""
    return {
        _name(source): {
            "apiVersion": "v1",
            "kind": "ConfigMap",
            "metadata": cluster.metadata(_name(source), {"app": "ceph-osd-program"}),
            "data": {_KEY: source},
        }
        for source in sources
    }


def _with_reference(container: Object) -> Object:
    command = container["command"]
    if command[:2] != _PYTHON or "\n" not in command[2]:  # a single line is not worth it
        return container
    source, *arguments = command[2:]
    loader = _LOADER.format(variable=VARIABLE, digest=_digest(source), name=_name(source))
    reference = {"configMapKeyRef": {"name": _name(source), "key": _KEY}}
    return {
        **container,
        "command": [*_PYTHON, loader, *arguments],
        "env": [*container["env"], {"name": VARIABLE, "valueFrom": reference}],
    }


def _name(source: str) -> str:
    return f"ceph-osd-program-{_digest(source)[:12]}"


def _digest(source: str) -> str:
    return hashlib.sha256(source.encode()).hexdigest()
