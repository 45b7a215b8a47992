"""Reads and writes objects in an API server as dictionaries, with the dynamic client.

We avoid the client's typed models, because they reject some answers of real servers,
such as `null` in place of a list.

Importing the kubernetes client takes a second. To keep other commands fast, import it
only in modules that always need it.
"""

import json
import os
import threading
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from typing import Any

from kubernetes import client, config
from kubernetes.client.exceptions import ApiException
from kubernetes.config import ConfigException
from kubernetes.dynamic import DynamicClient
from kubernetes.dynamic.exceptions import DynamicApiError, ResourceNotFoundError
from urllib3.exceptions import HTTPError, MaxRetryError
from yaml import YAMLError

from orchestrator.shared import kube_names, kube_requests
from orchestrator.stores import AccessError, StoreError, StoreUnavailableError
from orchestrator.stores.kubernetes import answers, excerpts, pages

Object = dict[str, Any]

CONNECT_SECONDS, ANSWER_SECONDS = 5.0, 30.0
MOST_CONNECTIONS = 64
"""The number of connections to the API server that may stay open.

Each informer needs one open connection. Additional connections are closed after use.
"""

FORBIDDEN = 403
NOT_FOUND = 404
CONFLICT = 409
GONE = 410
INTERNAL_SERVER_ERROR = 500

IN_POD_VARIABLE = "KUBERNETES_SERVICE_HOST"
MERGE_PATCH = "application/merge-patch+json"


class ConflictError(StoreError):
    """Somebody else has changed or created the object in the meantime."""


class ForbiddenError(StoreError):
    """The operator's service account lacks a permission for the request."""


class NotFoundError(StoreError):
    """The object does not exist."""


class NotServedError(StoreError):
    """The API server doesn't know the kind: its CustomResourceDefinition is missing."""


@dataclass(frozen=True, slots=True)
class Kind:
    """A Kubernetes kind and its API version. Old servers may have only the fallback version."""

    api_version: str
    name: str
    fallback_api_version: str = ""

    def __str__(self) -> str:
        return f"{self.name} ({self.api_version})"


CEPH_CLUSTER = Kind("ceph.rook.io/v1", "CephCluster")
CONFIG_MAP = Kind("v1", "ConfigMap")
CRON_JOB = Kind("batch/v1", "CronJob", fallback_api_version="batch/v1beta1")
DEPLOYMENT = Kind("apps/v1", "Deployment")
EVENT = Kind("v1", "Event")
DISRUPTION_BUDGET = Kind("policy/v1", "PodDisruptionBudget", fallback_api_version="policy/v1beta1")
ENDPOINT_SLICE = Kind(
    "discovery.k8s.io/v1", "EndpointSlice", fallback_api_version="discovery.k8s.io/v1beta1"
)
JOB = Kind("batch/v1", "Job")
LEASE = Kind("coordination.k8s.io/v1", "Lease")
NODE = Kind("v1", "Node")
PERSISTENT_VOLUME = Kind("v1", "PersistentVolume")
POD = Kind("v1", "Pod")
SECRET = Kind("v1", "Secret")
SERVICE = Kind("v1", "Service")
SERVICE_MONITOR = Kind("monitoring.coreos.com/v1", "ServiceMonitor")


class Connection:
    """Reads and writes objects in the API server.

    All errors are raised as a StoreError that names the object.
    """

    def __init__(self, api: client.ApiClient) -> None:
        self.api = api
        self._dynamic: DynamicClient | None = None
        self._discovering = threading.RLock()

    @property
    def dynamic(self) -> DynamicClient:
        """The dynamic Kubernetes client. The first use asks the API server which kinds it has."""
        with self._discovering:
            if self._dynamic is None:
                self._dynamic = DynamicClient(self.api, cache_file=kube_requests.NO_CACHE)
            return self._dynamic

    def resource(self, kind: Kind) -> Any:  # noqa: ANN401 - the dynamic client has no types
        """Return the dynamic client's Resource object for a kind.

        Lookups hold a lock, because the client's discovery cache is empty for a moment while it
        is refreshed. Raises NotServedError if the API server does not have the kind.
        """
        try:
            with self._discovering:
                return self.dynamic.resources.get(api_version=kind.api_version, kind=kind.name)
        except ResourceNotFoundError as error:
            if kind.fallback_api_version:
                return self.resource(Kind(kind.fallback_api_version, kind.name))
            raise NotServedError(f"the API server serves no {kind}") from error

    def server_version(self) -> str:
        """Return the API server's version, such as `v1.33.2`."""
        with translate_errors("cannot read the version of the API server"):
            response = self.dynamic.request("get", "/version", serialize=False)
        return str(json.loads(response.data)["gitVersion"])

    def served(self, api_version: str) -> tuple[Kind, ...]:
        """Return the kinds that the API server offers in an API version such as ceph.rook.io/v1."""
        with translate_errors(f"cannot list the kinds of {api_version}"):
            try:
                response = self.dynamic.request("get", f"/apis/{api_version}", serialize=False)
            except (DynamicApiError, ApiException) as error:
                if error.status == NOT_FOUND:
                    return ()
                raise
        resources = json.loads(response.data).get("resources") or ()
        return tuple(
            Kind(api_version, resource["kind"])
            for resource in resources
            if "/" not in resource["name"]  # not a subresource, such as `cephclusters/status`
        )

    def get(self, kind: Kind, namespace: str, name: str) -> Object | None:
        """Return the object, or None if it doesn't exist.

        `namespace` is empty for kinds that have no namespaces, such as Node.
        """
        if not _can_be_name(name) or (namespace and not _can_be_name(namespace)):
            return None
        label = _object_label(kind, namespace, name)
        with suppress(NotFoundError), translate_errors(f"cannot read {label}"):
            return self._send_request(kind, "get", name=name, namespace=namespace or None)
        return None

    def list(
        self, kind: Kind, namespace: str = "", *, labels: str = "", fields: str = ""
    ) -> list[Object]:
        """Return all objects of a kind, in one namespace or in all namespaces.

        Tenants can write some objects, such as bucket claims, and so could make them very large.
        The module `excerpts` keeps only a part of each such object.
        """
        if namespace and not _can_be_name(namespace):
            return []
        with translate_errors(f"cannot list {_object_label(kind, namespace, '')}"):
            request_page = partial(
                self.resource(kind).get,
                serialize=False,
                namespace=namespace or None,
                label_selector=labels or None,
                field_selector=fields or None,
                _request_timeout=(CONNECT_SECONDS, ANSWER_SECONDS),
            )
            trim_object = partial(excerpts.trim_listed_object, kind.api_version, kind.name, labels)
            objects, _resource_version = pages.read_list(request_page, trim_object)
            return objects

    def create(self, kind: Kind, body: Mapping[str, Any]) -> Object:
        """Create the object. Raises ConflictError if an object with this name exists."""
        with translate_errors(f"cannot create {_label_from_body(kind, body)}"):
            return self._send_request(kind, "create", body=dict(body), namespace=_namespace(body))

    def try_create(self, kind: Kind, body: Mapping[str, Any]) -> None:
        """Send a creation as a dry run. Raises StoreError if the server would refuse it."""
        with translate_errors(f"cannot create a {kind.name}"):
            self._send_request(
                kind, "create", body=dict(body), namespace=_namespace(body), dry_run="All"
            )

    def replace(self, kind: Kind, body: Mapping[str, Any], *, subresource: str = "") -> Object:
        """Replace the object. Raises ConflictError if it was changed since it was read."""
        with translate_errors(f"cannot write {_label_from_body(kind, body)}"):
            return self._send_request(
                kind,
                "replace",
                subresource=subresource,
                body=dict(body),
                name=body["metadata"]["name"],
                namespace=_namespace(body),
            )

    def patch(self, kind: Kind, namespace: str, name: str, body: Mapping[str, Any]) -> Object:
        """Apply a JSON merge patch (RFC 7396) to the object. A null removes a field."""
        with translate_errors(f"cannot change {_object_label(kind, namespace, name)}"):
            return self._send_request(
                kind,
                "patch",
                body=dict(body),
                name=name,
                namespace=namespace or None,
                content_type=MERGE_PATCH,
            )

    def delete(
        self, kind: Kind, namespace: str, name: str, *, uid: str = "", **options: object
    ) -> None:
        """Delete the object if it exists.

        If `uid` is given, only the object with this uid is deleted. `options` are DeleteOptions.
        """
        body = {"preconditions": {"uid": uid}, **options} if uid else options
        label = _object_label(kind, namespace, name)
        with suppress(NotFoundError), translate_errors(f"cannot delete {label}"):
            self._send_request(kind, "delete", name=name, namespace=namespace or None, body=body)

    def _send_request(
        self,
        kind: Kind,
        verb: str,
        *,
        subresource: str = "",
        **arguments: Any,  # noqa: ANN401
    ) -> Object:
        resource = self.resource(kind)
        target = getattr(resource, subresource) if subresource else resource
        response = getattr(target, verb)(
            serialize=False, _request_timeout=(CONNECT_SECONDS, ANSWER_SECONDS), **arguments
        )
        answer = answers.decode(response.data)
        return answer if isinstance(answer, dict) else {}


def connect(kubeconfig: Path | None = None, context: str = "") -> Connection:
    """Make a connection to the API server. This sends no request yet.

    Without `kubeconfig`, a pod uses its service account, and other machines use $KUBECONFIG. Raises
    AccessError if the settings can't be used.
    """
    try:
        settings = client.Configuration()
        if kubeconfig is None and IN_POD_VARIABLE in os.environ:
            config.load_incluster_config(client_configuration=settings)
        else:
            config.load_kube_config(
                str(kubeconfig) if kubeconfig else None,
                context=context or None,
                client_configuration=settings,
            )
    except (ConfigException, OSError, ValueError) as error:
        text = _first_line(error).removesuffix(f" in {kubeconfig}")
        raise AccessError(_bad_kubeconfig_message(kubeconfig, text)) from error
    except (AttributeError, KeyError, TypeError, YAMLError) as error:
        # The client raises these exceptions for a file that is not a kubeconfig.
        raise AccessError(_bad_kubeconfig_message(kubeconfig, "it is no kubeconfig")) from error
    settings.connection_pool_maxsize = MOST_CONNECTIONS
    return Connection(kube_requests.api_client(client, settings, (CONNECT_SECONDS, ANSWER_SECONDS)))


def _bad_kubeconfig_message(kubeconfig: Path | None, reason: str) -> str:
    return (
        f"cannot use {kubeconfig or 'the kubeconfig'}: {reason}; "
        "remedy: name one that `kubectl --kubeconfig` takes"
    )


@contextmanager
def translate_errors(what: str) -> Iterator[None]:
    """Convert exceptions of the kubernetes client to StoreError. Use as a context manager.

    The error message is one line. It starts with the argument `what`, such as "cannot read Node a".
    """
    try:
        yield
    except (DynamicApiError, ApiException) as error:
        raise _error_class(error)(f"{what}: {_cause(error)}") from error
    except MaxRetryError as error:
        raise StoreUnavailableError(f"{what}: {_no_answer_message(error)}") from error
    except (HTTPError, OSError) as error:
        raise StoreUnavailableError(f"{what}: {_first_line(error)}") from error
    except ValueError as error:
        raise StoreError(f"{what}: {_first_line(error)}") from error


def _error_class(error: Any) -> type[StoreError]:  # noqa: ANN401 - two classes without types
    """Return the StoreError class for an error of the kubernetes client.

    The client reports the HTTP status 0 if a TLS certificate was refused.
    """
    if error.status == CONFLICT:
        return ConflictError
    if error.status == FORBIDDEN:
        return ForbiddenError
    if error.status == NOT_FOUND:
        return NotFoundError
    return (
        StoreUnavailableError
        if not error.status or error.status >= INTERNAL_SERVER_ERROR
        else StoreError
    )


def retry_on_conflict(change: Callable[[], Object | None], *, times: int = 10) -> Object | None:
    """Call a function that updates a Kubernetes object, and retry if that was edited or deleted.

    `times` is the maximum number of calls. The function must read the object again in each call.
    """
    for _ in range(times - 1):
        try:
            return change()
        except (ConflictError, NotFoundError):
            continue
    return change()


def _cause(error: Any) -> str:  # noqa: ANN401 - two classes without types
    try:
        server_message = json.loads(error.body or "").get("message", "")
    except (ValueError, AttributeError):
        server_message = ""
    return f"{error.status} {error.reason}" + (f": {server_message}" if server_message else "")


def _no_answer_message(error: MaxRetryError) -> str:
    """Return an error message that says which server did not answer and why.

    The names of Python classes are left out.
    """
    pool = error.pool
    reason = _first_line(error.reason or error).rpartition(": ")[2]
    return f"no answer from {pool.host}:{pool.port}: {reason}"


def _first_line(error: BaseException) -> str:
    return (str(error) or type(error).__name__).splitlines()[0]


def _can_be_name(text: str) -> bool:
    """Return whether this is a possible object name. Other texts could alter the request's URL."""
    fits = 0 < len(text) <= kube_names.NAME_LIMIT and text.isprintable()
    return fits and text not in {".", ".."} and set(text).isdisjoint("/%?# ")


def _namespace(body: Mapping[str, Any]) -> str | None:
    return body["metadata"].get("namespace") or None


def _label_from_body(kind: Kind, body: Mapping[str, Any]) -> str:
    meta = body.get("metadata") or {}
    return _object_label(kind, meta.get("namespace", ""), meta.get("name", ""))


def _object_label(kind: Kind, namespace: str, name: str) -> str:
    place = "/".join(part for part in (namespace, name) if part)
    return f"{kind.name} {place}".strip()
