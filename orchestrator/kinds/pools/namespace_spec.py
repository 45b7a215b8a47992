"""The fields of a CephBlockPoolRadosNamespace, and its status."""

from collections.abc import Iterator, Mapping
from typing import Annotated, Any, Literal

from pydantic import Field

from orchestrator.kinds.pools import rules
from orchestrator.kinds.pools.spec import SnapshotSchedule
from orchestrator.kinds.pools.status import MirroringInfo, MirroringStatus, Schedules
from orchestrator.model.applications.client_profiles import IMPLICIT
from orchestrator.model.crd.status import Condition
from orchestrator.model.manifest.checks.rule import Rule
from orchestrator.model.manifest.mistakes.problems import Finding
from orchestrator.model.spec.base import Section, matching

_CLUSTER_ID = matching(
    "[a-zA-Z0-9_-]{1,36}",
    "must have 1 to 36 letters, digits, underscores and hyphens",
    "use a shorter name, or remove it",
)


class Mirroring(Section):
    mode: Literal["", "pool", "image"] = ""
    remote_namespace: str | None = None
    snapshot_schedules: tuple[SnapshotSchedule, ...] = ()


class NamespaceSpec(Section):
    """A RADOS namespace in a pool. Its name in Ceph is `name`, or by default `metadata.name`."""

    block_pool_name: Annotated[str, Field(min_length=1)]
    cluster_id: Annotated[str, _CLUSTER_ID] | None = Field(default=None, alias="clusterID")
    mirroring: Mirroring | None = None
    name: str = ""


class NamespaceStatus(Section):
    conditions: tuple[Condition, ...] = ()
    info: Mapping[str, str] = Field(default_factory=dict)
    mirroring_info: MirroringInfo = MirroringInfo()
    mirroring_status: MirroringStatus = MirroringStatus()
    phase: str = ""
    snapshot_schedule_status: Schedules = Schedules()


def _check_name(spec: NamespaceSpec) -> Iterator[Finding]:
    """Refuse a name with `/` or `@`, because `rbd` uses these characters as separators."""
    if spec.name != IMPLICIT and set(spec.name) & set("/@"):
        yield Finding(("name",), "must not have / or @", "use another name", spec.name)


def _check_mirroring(spec: NamespaceSpec) -> Iterator[Finding]:
    section = spec.mirroring or Mirroring()
    if set(section.remote_namespace or "") & set("/@"):
        path = ("mirroring", "remoteNamespace")
        yield Finding(path, "must not have / or @", "use another name", section.remote_namespace)
    yield from rules.check_schedules(section.snapshot_schedules)


def _warn_schedules(spec: NamespaceSpec) -> Iterator[Finding]:
    return rules.warn_rbd_schedules((spec.mirroring or Mirroring()).snapshot_schedules)


ERROR_RULES: tuple[Rule[Any], ...] = (
    Rule(_check_name, ("name",)),
    Rule(_check_mirroring, ("mirroring.**",)),
)
WARNINGS: tuple[Rule[Any], ...] = (Rule(_warn_schedules),)
