"""Functions for commands that work with Kubernetes.

They import the kubernetes client only when it is needed. The import takes a second, and users
without Kubernetes don't have to install the client.

A `Target` holds the command-line options that say which cluster a command works on.
"""

import os
from collections.abc import Callable, Collection
from contextlib import suppress
from datetime import UTC, datetime
from types import ModuleType
from typing import Any

import click

from orchestrator.cli.common import reading
from orchestrator.cli.common.options import Target
from orchestrator.console.output import echo
from orchestrator.console.progress import ProgressView
from orchestrator.kinds.table import CHILDREN
from orchestrator.model.manifest import Manifest, Platform
from orchestrator.model.manifest.kind import Kind
from orchestrator.model.names import ClusterKey
from orchestrator.shared.wording import join_limited
from orchestrator.workstation.on_hosts import Workstation

MISSING_PACKAGE_MESSAGE = (
    "Kubernetes needs more packages than hosts do ({name} is missing): "
    "pip install 'ceph-orchestrator[kubernetes]'"
)
HIGHEST_PORT = 65535
OPERATOR_POD_VARIABLES = ("KUBERNETES_SERVICE_HOST", "CEPH_ORCHESTRATOR_TOOLS_DIR")
"""If both of these environment variables are set, the command runs in the operator's pod."""


def is_targeted(target: Target) -> bool:
    """Return whether the command is for Kubernetes. In the operator's pod that is the default.

    In any other pod, such as that of a CI job, commands are for hosts.
    """
    in_operator_pod = all(name in os.environ for name in OPERATOR_POD_VARIABLES)
    return bool(target.kubeconfig) or (in_operator_pod and not target.inventories)


def refuse_options_for_hosts(target: Target) -> None:
    if target.inventories:
        raise click.UsageError("-i is for hosts, --kubeconfig is for Kubernetes; use only one")
    if target.password_options:
        raise click.UsageError("passwords are for hosts, and not for --kubeconfig")


def served_namespace(operator_namespace: str) -> str:
    """Return the only namespace that the operator manages, or "" if it manages all."""
    only_own_namespace = os.environ.get("ROOK_CURRENT_NAMESPACE_ONLY", "").lower() == "true"
    return operator_namespace if only_own_namespace else ""


def _namespace(target: Target) -> str:
    default = "" if target.kubeconfig else served_namespace(target.operator_namespace)
    return target.namespace or default


def import_operator() -> ModuleType:
    """Import the module `orchestrator.controller.operator`.

    If a package is missing, the error message says how to install it.
    """
    try:
        from orchestrator.controller import operator
    except ModuleNotFoundError as error:
        raise click.ClickException(MISSING_PACKAGE_MESSAGE.format(name=error.name)) from error
    return operator


def _announce_job(name: str) -> None:
    echo(f"note: the Job {name} looks at the cluster, and is removed afterwards", err=True)


def build_workstation(
    target: Target,
    view: ProgressView,
    *,
    preview: bool,
    on_job: Callable[[str], None] = _announce_job,
) -> Workstation:
    """Build the `Workstation`, which plans and runs changes, for a cluster in Kubernetes.

    With `preview`, as for `plan`, the child resources also come from the file given with `-f`.
    `on_job` is called with the name of a temporary Job that is started to inspect the cluster.
    """
    operator = import_operator()
    from orchestrator.workstation import on_nodes

    settings = operator.Settings(
        home=reading.state_directory(),
        operator_namespace=target.operator_namespace,
        kubeconfig=target.kubeconfig,
        namespace=_namespace(target),
    )
    manifest = _manifest(target, CHILDREN if preview else ())
    selection = on_nodes.ClusterSelection(
        manifest=manifest.cluster if manifest else None,
        children=manifest.children if manifest else (),
        key=_key(target),
        preview=preview and bool(manifest),
    )
    return on_nodes.build_kubernetes_workstation(
        settings, selection, view, operator.runner_for, on_job
    )


def status(target: Target) -> tuple[ClusterKey, dict[str, Any]]:
    """Return the name of the CephCluster and its current status in Kubernetes."""
    raw = stored_cluster(target)
    from orchestrator.stores.kubernetes import clusters

    return clusters.key_of(raw), dict(raw.get("status") or {})


def status_rows(target: Target, key: ClusterKey) -> list[tuple[str, str]]:
    """Return what the CephCluster's status cannot say: no operator, a pause, unready resources."""
    from orchestrator.controller import object_changes
    from orchestrator.controller.process import lease
    from orchestrator.stores import StoreError
    from orchestrator.stores.kubernetes import children, connection

    rows = []
    try:
        api = connection.connect(target.kubeconfig)
        raw = api.get(connection.CEPH_CLUSTER, key.namespace, key.name)
        if raw and object_changes.cluster_view(raw).is_paused_by_label:
            rows.append(("paused", f"the CephCluster {object_changes.PAUSED_BY_LABEL}"))
        if names := [*children.not_ready(api, key.namespace)]:
            rows.append(("not ready", f"{join_limited(names)}; `kubectl describe` says why"))
    except StoreError as error:
        return [("not ready", f"unknown: {error}")]
    with suppress(StoreError):  # not everybody may read the operator's namespace
        if lease.is_abandoned(api, target.operator_namespace, datetime.now(UTC)):
            text = (
                f"none works in the namespace {target.operator_namespace}, so nothing is repaired, "
                "and all statuses are as it left them"
            )
            rows.insert(0, ("operator", text))
    return rows


def stored_cluster(target: Target) -> dict[str, Any]:
    """Return the CephCluster as Kubernetes has it."""
    import_operator()
    from orchestrator.stores.kubernetes import connection
    from orchestrator.workstation import on_nodes

    manifest = _manifest(target, warn=False)
    selection = on_nodes.ClusterSelection(key=manifest.cluster.key if manifest else _key(target))
    return selection.object(connection.connect(target.kubeconfig), _namespace(target))


def stored_or_given_cluster(target: Target) -> dict[str, Any]:
    """Return the CephCluster from Kubernetes, or else the one from -f, which has no uid."""
    from orchestrator.stores.kubernetes.connection import CEPH_CLUSTER, connect

    manifest = _manifest(target, warn=False)
    if manifest is None:
        if not connect(target.kubeconfig).list(CEPH_CLUSTER, _namespace(target)):
            where = f"the namespace {target.namespace}" if target.namespace else "Kubernetes"
            raise click.UsageError(f"{where} has no CephCluster; if it is lost, give it with -f")
        return stored_cluster(target)
    key, spec = manifest.cluster.key, manifest.cluster.spec
    return connect(target.kubeconfig).get(CEPH_CLUSTER, key.namespace, key.name) or {
        "metadata": {"namespace": key.namespace, "name": key.name},
        "spec": spec.model_dump(mode="json", by_alias=True, exclude_unset=True),
    }


def annotate(target: Target, name: str, value: str | None) -> ClusterKey:
    """Set an annotation of the CephCluster, or remove it if the value is None."""
    if target.inventories:
        raise click.UsageError("-i is for hosts, --kubeconfig is for Kubernetes; use only one")
    key, _ = status(target)
    from orchestrator.stores.kubernetes import clusters, connection

    clusters.annotate(connection.connect(target.kubeconfig), key, name, value)
    return key


def _manifest(
    target: Target, kinds: Collection[Kind] = (), *, warn: bool = True
) -> Manifest | None:
    """Read the manifest file that the user gave with `-f`. Returns None if there is none.

    The CephCluster is always read. `kinds` adds other kinds of resource, such as CephBlockPool.
    Only previews such as `plan` use `kinds`. Other commands get these resources from Kubernetes.
    """
    if target.manifest is None:
        return None
    platform = Platform.KUBERNETES
    return reading.manifest(target.manifest, target.name, warn=warn, platform=platform, kinds=kinds)


def _key(target: Target) -> ClusterKey | None:
    namespace = _namespace(target)
    return ClusterKey(namespace, target.name) if namespace and target.name else None


def parse_listen_address(text: str) -> tuple[str, int]:
    """Split `[ADDRESS]:PORT`. An empty address means all addresses."""
    host, _, port = text.rpartition(":")
    if not port.isdecimal() or int(port) > HIGHEST_PORT:
        raise click.BadParameter(f"{text!r} is no [ADDRESS]:PORT", param_hint="--listen")
    return host.strip("[]"), int(port)
