"""Decides whether a change to a Deployment justifies restarting its daemon.

A newer operator release may build a different pod template from the same manifest. That alone
causes no restart. The daemon gets the new template when its pod must be replaced for another
reason.

The functions in this file do no I/O.
"""

from __future__ import annotations

import hashlib
import json
from typing import TYPE_CHECKING, Any

from .. import cluster as kubernetes_cluster
from .. import identity as kubernetes_identity
from ..pods import osd as kubernetes_osd
from ..pods import pod as kubernetes_pod
from ..pods import programs as kubernetes_programs
from ..pods import rgw as kubernetes_rgw
from . import drift as kubernetes_drift
from . import quantities as kubernetes_quantities

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from ..cluster import Cluster

    Object = dict[str, Any]

_TEMPLATE = ".spec.template"
_INFORMATIONAL_LABELS = ("encrypted", "device-class", "device-type", "rook.io/operator-namespace")
"""Pod labels that only give information to people and to Rook. No selector uses them."""

_BIND_ARGUMENT = "--public-bind-addr="
"""The prefix of the command-line argument that binds a mon to its pod IP.

Some releases add a port to the IP, and others do not. This difference must not restart the
mon, so we ignore the argument when we compare pods.
"""


def with_compatible_hash(
    live: Mapping[str, Any], wanted: Object, cluster: Cluster, daemon_type: str
) -> Object:
    """Return the desired Deployment, with a settings hash that causes no needless restart.

    An annotation holds a hash of the manifest's pod settings. An earlier operator release may
    have computed this hash in another way. If no setting has changed, keep the old hash.
    """
    metadata = wanted["metadata"]
    settings_hash = kubernetes_pod.settings_hash(
        cluster, daemon_type, existing=_settings_hash(live)
    )
    annotations = {**metadata["annotations"], kubernetes_cluster.SETTINGS: settings_hash}
    return {**wanted, "metadata": {**metadata, "annotations": annotations}}


def needs_new_pod(live: Mapping[str, Any], wanted: Object) -> bool:
    """Return whether the daemon needs a new pod.

    It does if the desired pod settings have changed since we last wrote the Deployment. It also
    does if somebody else edited the pod template.
    """
    last_applied = kubernetes_drift.last_applied(live)
    if last_applied is None or any(
        path.startswith(_TEMPLATE) for path in kubernetes_drift.edited_paths(live)
    ):
        return True
    if _settings_hash(live) != _settings_hash(wanted):
        return True
    old = _restart_relevant_parts(last_applied["spec"]["template"])
    new = _restart_relevant_parts(wanted["spec"]["template"])
    return bool(kubernetes_drift.differences(old, new) + kubernetes_drift.differences(new, old))


def with_previous_template(live: Mapping[str, Any], wanted: Object) -> Object:
    """Return the desired Deployment with the last applied pod template, to avoid a restart."""
    last_applied = kubernetes_drift.last_applied(live) or live
    return {**wanted, "spec": {**wanted["spec"], "template": last_applied["spec"]["template"]}}


def pod_hash(wanted: Mapping[str, Any]) -> str:
    """Return a hash of a Deployment. The hash changes only when the daemon needs a new pod."""
    parts = _restart_relevant_parts(wanted["spec"]["template"])
    hashed = [_settings_hash(wanted), kubernetes_quantities.normalize_resources(parts)]
    return hashlib.sha256(json.dumps(hashed, sort_keys=True).encode()).hexdigest()[:16]


def _settings_hash(deployment: Mapping[str, Any]) -> str:
    annotations = deployment["metadata"].get("annotations") or {}
    return str(annotations.get(kubernetes_cluster.SETTINGS) or "")


def _restart_relevant_parts(template: Mapping[str, Any]) -> Object:
    """Return the parts of a pod template that decide whether the daemon must restart.

    Those parts come from the manifest and the gathered facts. Parts that depend on the operator
    release are left out.
    """
    metadata = template.get("metadata") or {}
    pod = template["spec"]
    labels = metadata.get("labels") or {}
    return {
        "labels": {key: value for key, value in labels.items() if key not in _INFORMATIONAL_LABELS},
        "annotations": metadata.get("annotations") or {},
        "spec": {
            **pod,
            "volumes": _without_admin_keyring(pod.get("volumes")),
            "initContainers": [
                {**_container(container), "resources": {}}
                for container in pod.get("initContainers") or []
            ],
            "containers": [_container(container) for container in pod["containers"]],
        },
    }


def _container(container: Mapping[str, Any]) -> Object:
    # Earlier operator releases had the program in the command, where it is masked.
    variables = [
        variable
        for variable in container.get("env") or ()
        if variable["name"] != kubernetes_programs.VARIABLE
    ]
    arguments = kubernetes_rgw.in_order_of_names(container.get("args") or [])
    # An earlier operator release called ceph-bluestore-tool directly, with the same arguments.
    is_growth_container = container["name"] == kubernetes_osd.GROWTH
    return {
        **_mask_scripts(container),
        **({"command": [kubernetes_osd.GROWTH_TOOL]} if is_growth_container else {}),
        "volumeMounts": _without_admin_keyring(container.get("volumeMounts")),
        "env": [variable for variable in variables if not _is_rook_only_variable(variable)],
        "args": [_mask_scripts(flag) for flag in arguments if not flag.startswith(_BIND_ARGUMENT)],
    }


def _without_admin_keyring(
    volumes_or_mounts: Sequence[Mapping[str, Any]] | None,
) -> list[Mapping[str, Any]]:
    """Return a pod's volumes or mounts without the admin keyring, for comparing pods.

    New OSD pods use this keyring to fetch a rotated key from Ceph. Older OSD pods lack the
    keyring, and that difference alone must not restart them.
    """
    return [
        entry
        for entry in volumes_or_mounts or ()
        if entry["name"] != kubernetes_identity.ADMIN_KEYRING
    ]


def _is_rook_only_variable(variable: Mapping[str, Any]) -> bool:
    """Return whether this is a ROOK_* environment variable with a literal value.

    Only Rook reads such a variable. The daemon gets the same information from its arguments.
    """
    return str(variable["name"]).startswith("ROOK_") and not variable.get("valueFrom")


def _mask_scripts(value: Any) -> Any:  # noqa: ANN401 - JSON
    """Replace each multi-line string with a placeholder, so that comparisons ignore scripts."""
    if isinstance(value, str):
        return "(a program)" if "\n" in value else value
    if hasattr(value, "items"):
        return {key: _mask_scripts(child) for key, child in value.items()}
    if isinstance(value, (list, tuple)):
        return [_mask_scripts(child) for child in value]
    return value
