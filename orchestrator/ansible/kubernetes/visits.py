"""Lets a command inspect a cluster without holding its Lease. We call this a "visit".

An operator, perhaps Rook's, may be managing the cluster, and a visit must not disturb it or leave
anything behind. So the command's Jobs get their own names and labels, and its caches are kept in
memory instead of in ConfigMaps.
"""

import re
import uuid
from collections.abc import Callable
from dataclasses import dataclass, field

from orchestrator.ansible.kubernetes.api import Api, Object

APP = "ceph-orchestrator-look"
_SELECTOR_LABELS = ("app", "rook_cluster")
"""The labels by which our operator and Rook's find their Jobs."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Visit:
    """The Jobs and the in-memory ConfigMaps of one command that runs without the Lease.

    - `is_active`: returns True during the visit, and False while the command holds the Lease
    - `on_job_start`: receives the name of each Job before it is created
    - `jobs`: maps each Job name that the operator would use to the name that we use
    """

    is_active: Callable[[], bool]
    on_job_start: Callable[[str], None]
    name: str = field(default_factory=lambda: f"{APP}-{uuid.uuid4().hex[:6]}")
    jobs: dict[str, str] = field(default_factory=dict)
    config_maps: dict[str, Object] = field(default_factory=dict)


@dataclass(frozen=True)
class VisitorApi(Api):
    """An `Api` that sees and deletes only the Jobs and pods of one visit."""

    visit: Visit

    def pods(self, selector: str) -> list[Object]:
        return super().pods(self._visit_selector(selector))

    def jobs(self, selector: str) -> list[Object]:
        return super().jobs(self._visit_selector(selector))

    def create_job(
        self, body: Object, seconds: float, canceled: Callable[[], bool] = lambda: False
    ) -> Object:
        visit_job_name = f"{self.visit.name}-{uuid.uuid4().hex[:6]}"
        self.visit.jobs[body["metadata"]["name"]] = visit_job_name
        self.visit.on_job_start(visit_job_name)
        job = self._relabelled(body)
        job["metadata"]["name"] = visit_job_name
        template = self._relabelled(body["spec"]["template"])
        # Kubernetes cleans up if the command is killed.
        job["spec"] = {**body["spec"], "template": template, "ttlSecondsAfterFinished": 60}
        return super().create_job(job, seconds, canceled)

    def delete_job(self, name: str) -> None:
        visit_job_name = self.visit.jobs.get(name, name)
        if visit_job_name.startswith(self.visit.name):
            super().delete_job(visit_job_name)

    def config_maps(self, selector: str) -> list[Object]:
        """Return the stored ConfigMaps and our own. `selector` may have only terms with `=`."""
        stored = {body["metadata"]["name"]: body for body in super().config_maps(selector)}
        terms = {tuple(term.split("=")) for term in selector.split(",")}
        merged = (stored | self.visit.config_maps).values()
        return [body for body in merged if terms <= body["metadata"]["labels"].items()]

    def config_map(self, name: str) -> Object | None:
        return self.visit.config_maps.get(name) or super().config_map(name)

    def put_config_map(self, body: Object) -> None:
        self.visit.config_maps[body["metadata"]["name"]] = body

    def _visit_selector(self, selector: str) -> str:
        """Prefix the selector's labels as `_relabelled` does: `app=x` becomes `VISIT/app=x`."""
        return re.sub(
            rf"(^|,)({'|'.join(_SELECTOR_LABELS)})\b", rf"\1{self.visit.name}/\2", selector
        )

    def _relabelled(self, body: Object) -> Object:
        """Prefix the selector labels with the visit's name, to hide the object from operators."""
        labels = {
            f"{self.visit.name}/{key}" if key in _SELECTOR_LABELS else key: value
            for key, value in body["metadata"]["labels"].items()
        }
        return {**body, "metadata": {**body["metadata"], "labels": {**labels, "app": APP}}}
