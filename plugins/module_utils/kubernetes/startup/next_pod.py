"""Answers whether the next pod of a Deployment will start, before its running pod is stopped.

The API server judges the pod in a dry run, which covers all admission plugins, webhooks and
policies. Scheduler and kubelet have no dry run, so `scheduler.py` predicts their decisions.
"""

from __future__ import annotations

import re
from functools import cached_property, lru_cache
from http import HTTPStatus
from itertools import chain
from typing import TYPE_CHECKING, Any

from ...shared import kube_requests, redact
from .. import cluster as kubernetes_cluster
from .. import trimming
from ..api import KubernetesError, merged
from ..updates import drift
from . import image_trial, node_rules, pod_spec, quotas, references
from .node_rules import Blocker
from .scheduler import Scheduler

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping, Sequence

    from ..api import Api

    Object = Mapping[str, Any]

_UNFINISHED = "status.phase!=Succeeded,status.phase!=Failed"
_LONGEST_NAME_PREFIX = 58  # Kubernetes cuts `generateName` to this length


class CannotStartError(KubernetesError):
    """A running pod was not stopped, because its successor could not start."""

    def __init__(self, deployment: str, blocker: Blocker) -> None:
        self.code = blocker.code
        super().__init__(
            f"Deployment {deployment} keeps its pod, because the next one could not start: "
            f"{blocker.message}"
        )


def require_start(api: Api, live: Object, template: Object | None = None) -> None:
    """Raise CannotStartError if a running pod of the Deployment `live` could not be replaced.

    `template` is the new pod template, if it changes.
    """
    NextPods(api).require_start(live, template)


def require_update(
    api: Api, live: Object | None, wanted: Object, *, has_own_images: bool = False
) -> None:
    """Like `require_start`, if `wanted` is a Deployment that gives `live` another pod template."""
    if live and wanted["kind"] == "Deployment":
        # Compute the Deployment as the update would leave it. It keeps its selector.
        updated = merged(live, drift.with_last_applied(dict(wanted)), ("selector",))
        if drift.template_differences(live, updated):
            require_start(api, live, updated["spec"]["template"])
            if has_own_images:
                require_images(api, live, updated["spec"]["template"])


def require_images(api: Api, live: Object, template: Object, ceph_image: str = "") -> None:
    """Raise CannotStartError if the node of a running pod cannot pull the template's images."""
    selector = kubernetes_cluster.format_selector(live["spec"]["selector"]["matchLabels"])
    old_pod = next(filter(_is_running, api.list("Pod", selector)), None)
    if old_pod and (blocker := image_trial.blocker(api, template, old_pod, ceph_image)):
        raise CannotStartError(live["metadata"]["name"], blocker)


class NextPods:
    """Examines the next pods of Deployments. It reads the nodes and pods at most once."""

    def __init__(self, api: Api) -> None:
        self._api = api
        self._namespace_labels = lru_cache(maxsize=None)(self._read_namespace_labels)

    def require_start(self, live: Object, template: Object | None = None) -> None:
        if blocker := self.blocker(live, template):
            raise CannotStartError(live["metadata"]["name"], blocker)

    def blocker(
        self,
        live: Object,
        template: Object | None = None,
        *,
        has_unknown_edits: bool = False,
    ) -> Blocker | None:
        """Return why the next pod could not start, or None if it can or if no pod runs.

        Without a running pod there is nothing to lose, and any repair must remain possible. With
        `has_unknown_edits`, the template will change in ways that may alter what the pod refers
        to, so admission and references are not judged.
        """
        selector = kubernetes_cluster.format_selector(live["spec"]["selector"]["matchLabels"])
        deployment_pods = self._api.list("Pod", selector)
        running = list(filter(_is_running, deployment_pods))
        if not running:
            return None
        pod, refusal = self._admit(template or live["spec"]["template"], running[0])
        # `references` looks for missing Secrets, ConfigMaps and PVCs.
        if not has_unknown_edits:
            blocker = refusal or next(references.blockers(self._api, pod), None)
            if blocker:
                return blocker
        blockers = self._scheduling_blockers(pod, running)
        if template or has_unknown_edits:
            blockers = chain(blockers, self._rollout_blockers(live, deployment_pods))
        return next(blockers, None)

    def _rollout_blockers(
        self, live: Object, deployment_pods: Sequence[Object]
    ) -> Iterator[Blocker]:
        """Yield a blocker for each pod that would keep a new template from getting any pod.

        The strategy Recreate waits until all old pods have ended, and only their kubelets can
        report that.
        """
        if (live["spec"].get("strategy") or {}).get("type") != "Recreate":
            return
        for pod in deployment_pods:
            name = pod["metadata"]["name"]
            node_name = _node_name(pod)
            has_ended = (pod.get("status") or {}).get("phase") in ("Succeeded", "Failed")
            node = self._nodes.get(node_name)
            if node and not has_ended and not node_rules.is_ready(node):
                yield Blocker(
                    f"Kubernetes would first wait for its pod {name} on {node_name}, which is not "
                    "ready; bring the node back, or if it is switched off, run "
                    f"`kubectl -n {pod['metadata']['namespace']} delete pod {name} --force`"
                )

    def _admit(self, template: Object, old_pod: Object) -> tuple[Object, Blocker | None]:
        """Return the pod as the API server would create it, and why the server refuses it."""
        requested = _pod_from(template, old_pod)
        try:
            return self._api.try_create(requested), None
        except KubernetesError as error:
            pod = _with_earlier_defaults(requested, old_pod)
            text = str(error)
            if "exceeded quota" in text:
                # The old pod still counts against the quota. So check the quotas again without it.
                all_quotas = self._list_if_allowed(self._api, "ResourceQuota")
                return pod, next(quotas.blockers(all_quotas, pod, old_pod), None)
            if kube_requests.is_dry_run_impossible(text):
                return pod, None
            # The random name of the trial pod would make the message new at each try.
            text = _without_random_name(text, requested["metadata"]["generateName"])
            remedy = "correct that, or the daemon's settings"
            return pod, Blocker(f"the API server refuses it: {redact.redact(text)}; {remedy}")

    def _scheduling_blockers(self, pod: Object, running: Sequence[Object]) -> Iterator[Blocker]:
        """Yield a blocker for each running pod whose successor would get no node.

        Each old pod is tried while the others still hold their places.
        """
        volumes = self._volumes(pod)
        nodes, pods = self._nodes_and_pods(running)
        for old_pod in running:
            old_uid = old_pod["metadata"]["uid"]
            others = [other for other in pods if other["metadata"]["uid"] != old_uid]
            scheduler = Scheduler(pod, others, nodes, volumes, self._namespace_labels)
            if blocker := scheduler.blocker():
                yield blocker

    def _nodes_and_pods(self, running: Sequence[Object]) -> tuple[dict[str, Object], list[Object]]:
        del running
        return self._nodes, self._pods

    @cached_property
    def _nodes(self) -> dict[str, Object]:
        return {node["metadata"]["name"]: node for node in self._api.list("Node")}

    @cached_property
    def _pods(self) -> list[Object]:
        return self._list_pods(_UNFINISHED)

    def _list_pods(self, fields: str) -> list[Object]:
        """List the pods of all namespaces that match `fields` and are not being deleted.

        An account that may not list all namespaces gets only the pods of its own namespace.
        """
        try:
            pods = _trimmed_pods(self._api.in_namespace(""), fields)
        except KubernetesError as error:
            if not _is_forbidden(error):
                raise
            pods = _trimmed_pods(self._api, fields)
        return [pod for pod in pods if "deletionTimestamp" not in pod["metadata"]]

    def _volumes(self, pod: Object) -> list[Object]:
        volumes: list[Object] = []
        for claim_name in references.claim_names(pod):
            claim = self._api.get("PersistentVolumeClaim", claim_name)
            if claim and claim["spec"].get("volumeName"):
                by_name = f"metadata.name={claim['spec']['volumeName']}"
                volumes += self._list_if_allowed(self._api, "PersistentVolume", by_name)
        return volumes

    def _read_namespace_labels(self, name: str) -> dict[str, str]:
        namespace = self._api.get("Namespace", name)
        return pod_spec.labels(namespace) if namespace else {}

    @staticmethod
    def _list_if_allowed(api: Api, kind: str, fields: str = "") -> list[dict[str, Any]]:
        try:
            return api.list(kind, fields=fields)
        except KubernetesError as error:
            if not _is_forbidden(error):
                raise
            return []


class NextPinnedPods(NextPods):
    """Examines pods that are pinned to their node, right before each one is replaced.

    That node, its pods and the Pending pods are read again each time. The pods of other nodes are
    read only once, because there may be thousands, and they take no room on this node.
    """

    def _nodes_and_pods(self, running: Sequence[Object]) -> tuple[dict[str, Object], list[Object]]:
        nodes, pods = self._nodes, self._pods
        for name in sorted({"", *map(_node_name, running)}):  # a Pending pod has the node ""
            elsewhere = [pod for pod in pods if _node_name(pod) != name]
            pods = [*elsewhere, *self._list_pods(f"{_UNFINISHED},spec.nodeName={name}")]
            if name:
                nodes = {other: node for other, node in nodes.items() if other != name}
                for node in self._api.list("Node", fields=f"metadata.name={name}"):
                    nodes[name] = node
        return nodes, pods


def _without_random_name(text: str, prefix: str) -> str:
    """Put `*` for the five random characters that the API server appends to `prefix`."""
    prefix = prefix[:_LONGEST_NAME_PREFIX]
    return re.sub(f"{re.escape(prefix)}[a-z0-9]{{5}}", f"{prefix}*", text)


def _node_name(pod: Object) -> str:
    return str(pod["spec"].get("nodeName") or "")


def _trimmed_pods(api: Api, fields: str) -> list[dict[str, Any]]:
    return api.list_trimmed("Pod", trimming.for_scheduling, fields=fields)[0]


def _is_forbidden(error: KubernetesError) -> bool:
    return kube_requests.http_status(error.__cause__) == HTTPStatus.FORBIDDEN


def _is_running(pod: Object) -> bool:
    """Return whether the pod's first container, which is the daemon, has a process."""
    if "deletionTimestamp" in pod["metadata"]:
        return False
    return any(
        "running" in (container.get("state") or {})
        for container in (pod.get("status") or {}).get("containerStatuses") or ()
        if container["name"] == pod["spec"]["containers"][0]["name"]
    )


def _pod_from(template: Object, old_pod: Object) -> dict[str, Any]:
    """Build the pod that a ReplicaSet would request. Policies may look at its name and owner."""
    old = old_pod["metadata"]
    owners = [{**owner, "blockOwnerDeletion": False} for owner in old.get("ownerReferences") or ()]
    metadata = {
        **template["metadata"],
        "generateName": old.get("generateName") or f"{old['name']}-",
        "namespace": old["namespace"],
        "ownerReferences": owners,
    }
    metadata.pop("name", None)
    return {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": template["spec"]}


def _with_earlier_defaults(pod: Object, old_pod: Object) -> Object:
    """Return the pod with the priority and the resources that admission gave its predecessor."""
    old = old_pod["spec"]
    old_resources = {
        container["name"]: container.get("resources") for container in old["containers"]
    }
    containers = [
        {
            **container,
            "resources": container.get("resources") or old_resources.get(container["name"]),
        }
        for container in pod["spec"]["containers"]
    ]
    defaults = {name: old[name] for name in ("priority", "preemptionPolicy") if name in old}
    return {**pod, "spec": {**defaults, **pod["spec"], "containers": containers}}
