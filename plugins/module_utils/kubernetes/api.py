"""A simple client for the Kubernetes API: one namespace, plain dictionaries, clear errors."""

from __future__ import annotations

import copy
import json
import os
from contextlib import closing
from typing import TYPE_CHECKING, Any

from ..common import managed_file
from ..common.failure import Failure, report
from ..shared import kube_requests, polling
from ..shared.kube_objects import hostname, internal_address
from . import cluster as kubernetes_cluster
from .updates import drift as kubernetes_drift
from .updates import merging as kubernetes_merging

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable, Iterator

    from ansible.module_utils.basic import AnsibleModule

    Object = dict[str, Any]
    Objects = list[Object]  # inside `Api`, the method `list` hides the built-in type

KUBECONFIG = "K8S_AUTH_KUBECONFIG"
SERVICE_KEEPS = ("clusterIP", "clusterIPs", "ipFamilies", "ipFamilyPolicy", "sessionAffinity")
"""Fields that the API server sets once for a Service and that cannot change."""

FIELD_MANAGER = "ceph-orchestrator"
"""The name of the writer that `kubectl get --show-managed-fields` shows."""

_LIMITS = (5.0, 20.0)  # seconds to wait for a connection, and for an answer
_POLL_SECONDS = 0.5
_FORBIDDEN = 403
_NOT_FOUND = 404
_CONFLICT = 409
_TRIES = 5
_TRIMMED_PAGE_SIZE = 100  # a page is in memory as a whole, and a Deployment may have 76 kB
_CHUNK_BYTES = 2**16
_LOG_BYTES = 20_000
_VERSIONS = {
    "Deployment": "apps/v1",
    "Job": "batch/v1",
    "ServiceMonitor": "monitoring.coreos.com/v1",
    "CephConnection": "csi.ceph.io/v1",
    "ClientProfile": "csi.ceph.io/v1",
    "ObjectBucket": "objectbucket.io/v1alpha1",
    "ObjectBucketClaim": "objectbucket.io/v1alpha1",
}
_GROUPS = {
    kubernetes_cluster.BUDGET: "policy",
    kubernetes_cluster.CRON_JOB: "batch",
    "EndpointSlice": "discovery.k8s.io",
}
"""Maps a resource kind to its API group, for example CronJob to `batch`.

The map has only the kinds whose API version depends on the Kubernetes release. Old
releases serve these kinds as v1beta1.
"""

merged = kubernetes_merging.merged


class KubernetesError(Exception):
    """An error from the API server, with the server's own message."""


class Api:
    """Reads and writes the objects of one namespace."""

    def __init__(self, namespace: str) -> None:
        self._namespace = namespace
        self._client = _client()
        self._newest: dict[str, str] = {}

    def in_namespace(self, namespace: str) -> Api:
        """Return a client for another namespace. It shares this client's connection."""
        other = copy.copy(self)
        other._namespace = namespace  # noqa: SLF001 - an instance of this same class
        return other

    def get(self, kind: str, name: str) -> Object | None:
        try:
            live = self._resource(kind).get(name=name, namespace=self._namespace)
        except Exception as error:
            if kube_requests.http_status(error) == _NOT_FOUND:
                return None
            raise _api_error(f"get {kind} {name}", error) from error
        return _as_dict(live)

    def list(self, kind: str, selector: str = "", fields: str = "") -> Objects:
        """List the Kubernetes objects of one kind.

        `selector` is an optional label selector, and `fields` is an optional field selector. The
        API server supports only certain fields for each kind.
        """
        selectors = {"label_selector": selector, "field_selector": fields}
        query = {name: value for name, value in selectors.items() if value}
        try:
            return _fetch_all_pages(self._resource(kind).get, namespace=self._namespace, **query)
        except Exception as error:
            raise _api_error(f"list {kind}", error) from error

    def list_trimmed(
        self, kind: str, trim: Callable[[Object], Object], selector: str = "", fields: str = ""
    ) -> tuple[Objects, str]:
        """Like `list`, for long lists: keep only what `trim` returns for each object.

        Return the objects, and the resourceVersion from which a watch can continue.
        """

        def read_page(**page: Any) -> Object:  # noqa: ANN401 - the client's own
            query = {**page, "limit": _TRIMMED_PAGE_SIZE} if page else {}
            answer = self._get_raw(kind, label_selector=selector, field_selector=fields, **query)
            listed = json.loads(answer.data)
            # The items of a list lack the fields that name their kind.
            kind_fields = {"apiVersion": listed.get("apiVersion"), "kind": kind}
            items = [trim({**kind_fields, **item}) for item in listed.get("items") or ()]
            return {"metadata": listed["metadata"], "items": items}

        try:
            listing = kube_requests.read_all(read_page)
        except Exception as error:
            raise _api_error(f"list {kind}", error) from error
        return listing["items"], str(listing["metadata"].get("resourceVersion") or "")

    def newest_version(self, kind: str) -> str:
        """Return the server's current resourceVersion, from a list that selects no object."""
        return self.list_trimmed(kind, trim=dict, fields="metadata.name=none")[1]

    def watch(
        self, kind: str, selector: str, since: str, seconds: int
    ) -> Iterator[tuple[str, Object]]:
        """Yield the type and the object of each change after the resourceVersion `since`.

        The server ends the watch after `seconds`.
        """
        options = {"watch": True, "allow_watch_bookmarks": True, "timeout_seconds": seconds}
        try:
            answer = self._get_raw(kind, label_selector=selector, resource_version=since, **options)
            with closing(answer):
                for event in map(json.loads, _lines(answer.stream(_CHUNK_BYTES))):
                    if event["type"] == "ERROR":  # such as 410 Gone, if `since` is too old
                        raise KubernetesError(event["object"].get("message"))  # noqa: TRY301
                    yield event["type"], event["object"]
        except Exception as error:
            raise _api_error(f"watch {kind}", error) from error

    def _get_raw(self, kind: str, **options: Any) -> Any:  # noqa: ANN401 - urllib3's response
        query = {name: value for name, value in options.items() if value}
        return self._resource(kind).get(namespace=self._namespace, serialize=False, **query)

    def custom(self, version: str, plural: str, selector: str) -> Objects | None:
        """List the custom resources of one kind.

        A client whose namespace is "" lists them in all namespaces.
        Return None if the API server does not know this kind or denies access.
        """
        scope = f"/namespaces/{self._namespace}" if self._namespace else ""
        path = f"/apis/{version}{scope}/{plural}"
        query = [("labelSelector", selector)]
        try:
            answer = self._client.request("get", path, query_params=query, serialize=False)
        except Exception as error:
            if kube_requests.http_status(error) in (_FORBIDDEN, _NOT_FOUND):
                return None
            raise _api_error(f"list {plural}", error) from error
        return list(json.loads(answer.data).get("items") or ())

    def nodes(self, label: str) -> dict[str, str]:
        """Map the host name of each node to the node's address.

        The host name is read from the given node label.
        """
        try:
            nodes = _fetch_all_pages(self._resource("Node").get)
        except Exception as error:
            raise _api_error("list Node", error) from error
        return {hostname(node, label): internal_address(node) for node in nodes}

    def node_labels(self) -> dict[str, dict[str, str]]:
        """Map the name of each Node object to its labels."""
        return {
            node["metadata"]["name"]: node["metadata"].get("labels") or {}
            for node in self.list("Node")
        }

    def create(self, body: Object) -> Object:
        kind = body["kind"]
        name = body["metadata"].get("name") or body["metadata"]["generateName"]
        try:
            return _as_dict(self._resource(kind).create(body=body, **self._write_options))
        except Exception as error:
            raise _api_error(f"create {kind} {name}", error) from error

    def try_create(self, body: Object) -> Object:
        """Send a creation as a dry run, and return the object as admission has completed it."""
        try:
            resource = self._resource(body["kind"])
            return _as_dict(resource.create(body=body, dry_run="All", **self._write_options))
        except Exception as error:
            raise KubernetesError(kube_requests.server_message(error)) from error

    def create_if_missing(self, body: Object) -> bool:
        """Create the object. Return False if someone else has created it first."""
        try:
            self.create(body)
        except KubernetesError as error:
            if kube_requests.http_status(error.__cause__) != _CONFLICT:
                raise
            return False
        return True

    def replace(self, body: Object) -> Object:
        kind, name = body["kind"], body["metadata"]["name"]
        try:
            return _as_dict(
                self._resource(kind).replace(body=body, name=name, **self._write_options)
            )
        except Exception as error:
            raise _api_error(f"replace {kind} {name}", error) from error

    def try_replace(self, body: Object) -> None:
        """Send a replacement as a dry run. Raise KubernetesError if the server would refuse it."""
        kind, name = body["kind"], body["metadata"]["name"]
        try:
            self._resource(kind).replace(body=body, name=name, dry_run="All", **self._write_options)
        except Exception as error:
            if not kube_requests.is_dry_run_impossible(kube_requests.server_message(error)):
                raise _api_error(f"replace {kind} {name}", error) from error

    def apply(self, body: Object) -> None:
        """Create or update the object. Unlike `create`, RBAC can restrict this to certain names."""
        kind, name = body["kind"], body["metadata"]["name"]
        try:
            self._resource(kind).server_side_apply(
                body=body, force_conflicts=True, **self._write_options
            )
        except Exception as error:
            raise _api_error(f"apply {kind} {name}", error) from error

    def replace_status(self, body: Object) -> None:
        kind, name = body["kind"], body["metadata"]["name"]
        try:
            self._resource(kind).status.replace(body=body, name=name, **self._write_options)
        except Exception as error:
            raise _api_error(f"replace the status of {kind} {name}", error) from error

    @property
    def _write_options(self) -> dict[str, str]:
        return {"namespace": self._namespace, "field_manager": FIELD_MANAGER}

    def delete(self, kind: str, name: str, uid: str = "", version: str = "") -> bool:
        """Delete an object and everything that it owns. Return whether the object existed.

        If `uid` and `version` are given, Kubernetes refuses if the object changed since it was
        read.
        """
        options: Object = {"propagationPolicy": "Background"}
        if uid:
            options["preconditions"] = {"uid": uid}
            if version:
                options["preconditions"]["resourceVersion"] = version
        try:
            self._resource(kind).delete(name=name, namespace=self._namespace, body=options)
        except Exception as error:
            if kube_requests.http_status(error) == _NOT_FOUND:
                return False
            raise _api_error(f"delete {kind} {name}", error) from error
        return True

    def ensure(self, wanted: Object, *, keep: Iterable[str] = (), check: bool = False) -> str:
        """Create or update a Kubernetes object so that it has the desired state.

        Return "created", "changed", or "" for no change. The parameter `keep` lists spec fields
        that must not be updated, such as immutable fields. In check mode, nothing is written.
        """
        annotated = kubernetes_drift.with_last_applied(wanted)
        for attempt in range(_TRIES):
            live = self.get(wanted["kind"], wanted["metadata"]["name"])
            try:
                return self._create_or_replace(live, annotated, keep, check=check)
            except KubernetesError as error:
                conflict = kube_requests.http_status(error.__cause__) == _CONFLICT
                if not conflict or attempt == _TRIES - 1:
                    raise
        raise AssertionError("the last attempt returns or raises")

    def _create_or_replace(
        self, live: Object | None, wanted: Object, keep: Iterable[str], *, check: bool
    ) -> str:
        if live is None:
            if not check:
                self.create(wanted)
            return "created"
        body = merged(live, wanted, keep)
        if not kubernetes_drift.differences(live, body):
            return ""
        if not check:
            self.replace(body)
        return "changed"

    def log(self, pod: str, container: str, lines: int) -> str:
        """Return the end of a container's log, or "" if there is none."""
        path = f"/api/v1/namespaces/{self._namespace}/pods/{pod}/log"
        query = [("container", container), ("tailLines", lines), ("limitBytes", _LOG_BYTES)]
        try:
            answer = self._client.request("get", path, query_params=query, serialize=False)
            return str(answer.data, "utf-8", "replace")
        except Exception:  # noqa: BLE001 - the log only explains another error
            return ""

    def newest(self, kind: str) -> str:
        """Return the newest API version that the server has for this kind."""
        if kind not in self._newest:
            group = _GROUPS[kind]
            listed = self._client.resources.search(group=group, kind=kind)
            served_versions = [resource.group_version for resource in listed]
            self._newest[kind] = (
                f"{group}/v1" if f"{group}/v1" in served_versions else f"{group}/v1beta1"
            )
        return self._newest[kind]

    def _resource(self, kind: str) -> Any:  # noqa: ANN401 - kubernetes.dynamic's
        version = self.newest(kind) if kind in _GROUPS else _VERSIONS.get(kind, "v1")
        # Without the prefix, the client would query every API group.
        prefix = {} if "/" in version else {"prefix": "api"}
        return self._client.resources.get(api_version=version, kind=kind, **prefix)


def _fetch_all_pages(get: Callable[..., Any], **query: Any) -> Objects:  # noqa: ANN401 - the client's own
    return list(kube_requests.read_all(lambda **page: _as_dict(get(**page, **query)))["items"])


def _lines(chunks: Iterable[bytes]) -> Iterator[bytes]:
    """Yield the lines of a stream. A last line that was cut off is yielded too."""
    partial_line = b""
    for chunk in chunks:
        *lines, partial_line = (partial_line + chunk).split(b"\n")
        yield from lines
    if partial_line:
        yield partial_line


class ObjectsError(KubernetesError):
    """Raised when some objects failed, after all other objects were processed."""

    def __init__(self, failures: list[Failure]) -> None:
        self.result = report(failures)
        super().__init__(self.result["msg"])


def run_and_exit(module: AnsibleModule, reconcile: Callable[..., dict[str, Any]]) -> None:
    """Run an Ansible module's main function, then exit the module with the result or error."""
    try:
        module.exit_json(**reconcile(module.params, check=module.check_mode))
    except ObjectsError as error:
        module.fail_json(**error.result)
    except (managed_file.HostError, KubernetesError) as error:
        module.fail_json(msg=str(error))


def wait_until(condition: Callable[[], bool], seconds: float) -> bool:
    """Poll until the condition is true. Return False if the timeout expires first."""
    return polling.wait_until(condition, seconds, _POLL_SECONDS)


def _client() -> Any:  # noqa: ANN401 - kubernetes.dynamic's
    client = plain_client()
    import kubernetes.dynamic  # noqa: PLC0415 - only where it is needed

    try:
        return kubernetes.dynamic.DynamicClient(client, cache_file=kube_requests.NO_CACHE)
    except Exception as error:
        raise KubernetesError(f"the API server cannot be reached: {error}") from error


def plain_client() -> Any:  # noqa: ANN401 - the client's own
    """Return an ApiClient.

    If an environment variable has the path of a kubeconfig file, use that file. Otherwise
    use the pod's service account.
    """
    try:
        import kubernetes  # noqa: PLC0415 - only where it is needed
    except ImportError:
        raise KubernetesError(
            "Python's client of Kubernetes is missing: install the package kubernetes"
        ) from None
    library: Any = kubernetes  # its type hints are incomplete
    settings = library.client.Configuration()
    path = os.environ.get(KUBECONFIG) or os.environ.get("KUBECONFIG")
    try:
        if path:
            library.config.load_kube_config(config_file=path, client_configuration=settings)
        else:
            library.config.load_incluster_config(client_configuration=settings)
        return kube_requests.api_client(library.client, settings, _LIMITS)
    except Exception as error:
        raise KubernetesError(f"the API server cannot be reached: {error}") from error


def _as_dict(response: Any) -> Object:  # noqa: ANN401 - kubernetes.dynamic's
    return dict(response.to_dict())


def _api_error(operation: str, error: Exception) -> KubernetesError:
    summary = getattr(error, "summary", None)
    reason = summary() if callable(summary) else str(error)
    return KubernetesError(f"{operation}: {reason}")
