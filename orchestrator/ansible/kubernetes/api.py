"""Sends requests to the API server for nodes, pods, Jobs, ConfigMaps and Secrets."""

import json
import time
from collections.abc import Callable, Mapping
from typing import Any

from kubernetes.client.exceptions import ApiException
from kubernetes.dynamic import DynamicClient
from kubernetes.dynamic.exceptions import DynamicApiError
from urllib3.exceptions import HTTPError

Object = dict[str, Any]

NOT_FOUND, CONFLICT = 404, 409
SECONDS = (5.0, 30.0)
PAUSE_SECONDS = 0.3


class ApiError(OSError):
    """The API server refused a request or didn't answer. The message has one line."""


class Api:
    """Reads and writes the Kubernetes objects of one namespace, as dictionaries.

    Reading a missing object returns None.
    """

    def __init__(self, client: DynamicClient, namespace: str) -> None:
        self._client, self._namespace = client, namespace

    def nodes(self) -> list[Object]:
        return list(self._send_request("GET", "/api/v1/nodes").get("items") or ())

    def pods(self, selector: str) -> list[Object]:
        return self._list(f"{self._namespace_path('/api/v1')}/pods", selector)

    def jobs(self, selector: str) -> list[Object]:
        return self._list(f"{self._namespace_path('/apis/batch/v1')}/jobs", selector)

    def create_job(
        self, body: Object, seconds: float, canceled: Callable[[], bool] = lambda: False
    ) -> Object:
        """Create a Job.

        If an old Job with the same name is still being deleted, this retries until the timeout.
        """
        until = time.monotonic() + seconds
        while True:
            try:
                return self._send_request(
                    "POST", f"{self._namespace_path('/apis/batch/v1')}/jobs", body
                )
            except ApiError as error:
                if _http_status(error) != CONFLICT or time.monotonic() > until or canceled():
                    raise
            time.sleep(PAUSE_SECONDS)

    def delete_job(self, name: str) -> None:
        options = {"propagationPolicy": "Background", "gracePeriodSeconds": 0}
        self._delete_if_exists(f"{self._namespace_path('/apis/batch/v1')}/jobs/{name}", options)

    def delete_pod(self, name: str) -> None:
        self._delete_if_exists(
            f"{self._namespace_path('/api/v1')}/pods/{name}", {"gracePeriodSeconds": 1}
        )

    def config_maps(self, selector: str) -> list[Object]:
        return self._list(f"{self._namespace_path('/api/v1')}/configmaps", selector)

    def config_map(self, name: str) -> Object | None:
        return self._get_or_none(f"{self._namespace_path('/api/v1')}/configmaps/{name}")

    def secret(self, name: str) -> Object | None:
        return self._get_or_none(f"{self._namespace_path('/api/v1')}/secrets/{name}")

    def delete_config_map(self, name: str) -> None:
        self._delete_if_exists(f"{self._namespace_path('/api/v1')}/configmaps/{name}", {})

    def put_config_map(self, body: Object) -> None:
        """Create a ConfigMap, or replace the existing ConfigMap with the same name.

        Replacing is safe, because only the operator writes these ConfigMaps.
        """
        home, name = f"{self._namespace_path('/api/v1')}/configmaps", body["metadata"]["name"]
        try:
            self._send_request("PUT", f"{home}/{name}", body)
        except ApiError as error:
            if _http_status(error) != NOT_FOUND:
                raise
            self._send_request("POST", home, body)

    def _namespace_path(self, group: str) -> str:
        return f"{group}/namespaces/{self._namespace}"

    def _list(self, path: str, selector: str) -> list[Object]:
        return list(
            self._send_request("GET", path, query={"labelSelector": selector}).get("items") or ()
        )

    def _get_or_none(self, path: str) -> Object | None:
        try:
            return self._send_request("GET", path)
        except ApiError as error:
            if _http_status(error) == NOT_FOUND:
                return None
            raise

    def _delete_if_exists(self, path: str, options: Mapping[str, Any]) -> None:
        try:
            self._send_request("DELETE", path, dict(options))
        except ApiError as error:
            if _http_status(error) != NOT_FOUND:
                raise

    def _send_request(
        self,
        method: str,
        path: str,
        body: Object | None = None,
        *,
        query: Mapping[str, str] | None = None,
    ) -> Object:
        try:
            answer = self._client.request(
                method.lower(),
                path,
                body=body,
                query_params=list((query or {}).items()),
                serialize=False,
                _request_timeout=SECONDS,
            )
        except (DynamicApiError, ApiException) as error:
            raise ApiError(f"{method} {path}: {error.status} {error.reason}") from error
        except HTTPError as error:
            raise ApiError(f"{method} {path}: {str(error).splitlines()[0]}") from error
        found = json.loads(answer.data)
        return found if isinstance(found, dict) else {}


def _http_status(error: ApiError) -> int:
    cause = error.__cause__
    return int(getattr(cause, "status", 0) or 0)
