"""Wraps the Kubernetes API calls for nodes, pods, Jobs, ConfigMaps and Secrets."""

import time
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from orchestrator.model.formats.raw import Raw
from orchestrator.shared import kube_requests
from orchestrator.stores import StoreError
from orchestrator.stores.kubernetes.connection import (
    CONFIG_MAP,
    JOB,
    NODE,
    POD,
    SECRET,
    ConflictError,
    Connection,
    NotFoundError,
)

Object = dict[str, Any]

PAUSE_SECONDS = 0.3


@dataclass(frozen=True, slots=True)
class Api:
    """The objects of one namespace. A missing object is None. Errors are StoreErrors."""

    connection: Connection
    namespace: str

    def nodes(self) -> list[Object]:
        return self.connection.list(NODE)

    def pods(self, selector: str) -> list[Object]:
        return self.connection.list(POD, self.namespace, labels=selector)

    def jobs(self, selector: str) -> list[Object]:
        return self.connection.list(JOB, self.namespace, labels=selector)

    def create_job(
        self, body: Object, seconds: float, canceled: Callable[[], bool] = lambda: False
    ) -> Object:
        """Create a Job. Wait up to `seconds` while an old Job of its name is being deleted."""
        until = time.monotonic() + seconds
        while True:
            try:
                return self.connection.create(JOB, self._in_namespace(body))
            except ConflictError:
                if time.monotonic() > until or canceled():
                    raise
            time.sleep(PAUSE_SECONDS)

    def pod_refusal(self, job: Raw) -> str:
        """Return why the API server refuses the pod of a Job, or "" if it does not."""
        template = job["spec"]["template"]
        metadata = {**template["metadata"], "generateName": f"{job['metadata']['name']}-"}
        try:
            self.connection.try_create(POD, self._in_namespace({**template, "metadata": metadata}))
        except StoreError as error:
            return "" if kube_requests.is_dry_run_impossible(str(error)) else str(error)
        return ""

    def delete_job(self, name: str) -> None:
        self.connection.delete(
            JOB, self.namespace, name, propagationPolicy="Background", gracePeriodSeconds=0
        )

    def delete_pod(self, name: str) -> None:
        self.connection.delete(POD, self.namespace, name, gracePeriodSeconds=1)

    def config_maps(self, selector: str) -> list[Object]:
        return self.connection.list(CONFIG_MAP, self.namespace, labels=selector)

    def config_map(self, name: str) -> Object | None:
        return self.connection.get(CONFIG_MAP, self.namespace, name)

    def secret(self, name: str) -> Object | None:
        return self.connection.get(SECRET, self.namespace, name)

    def put_config_map(self, body: Object) -> None:
        """Create or replace a ConfigMap that only the operator writes."""
        try:
            self.connection.replace(CONFIG_MAP, self._in_namespace(body))
        except NotFoundError:
            self.connection.create(CONFIG_MAP, self._in_namespace(body))

    def _in_namespace(self, body: Object) -> Object:
        return {**body, "metadata": {**body["metadata"], "namespace": self.namespace}}
