"""How one run of a playbook ended, and what its hosts reported."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

from orchestrator.model.facts import Lock
from orchestrator.model.names import HostName


@dataclass(frozen=True, slots=True, kw_only=True)
class Failure:
    """A failed task on a host, with the error message from Ceph or Ansible. Secrets are removed."""

    host: HostName
    task: str
    message: str
    unreachable: bool = False

    def __str__(self) -> str:
        where = f'{self.host}: task "{self.task}"' if self.task else str(self.host)
        return f"{where}: {self.message}"


@dataclass(frozen=True, slots=True, kw_only=True)
class Difference:
    """The text before and after a change that an Ansible task would make. Secrets are removed."""

    host: HostName
    task: str
    subject: str
    before: str
    after: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Outcome:
    """How a run of a playbook ended.

    - `reports`: the raw answers of `ceph_host_info`, by host
    - `holder`: set if another orchestrator's lock prevented or stopped the run. If we lost our own
      lock during the run, `canceled` is true too.
    - `differences`: in Ansible's check mode, what would be changed; empty for a real run
    """

    ok: bool
    run: str
    playbook: str
    failures: tuple[Failure, ...] = ()
    canceled: bool = False
    changed: int = 0
    seconds: float = 0.0
    reports: Mapping[HostName, Mapping[str, Any]] = field(default_factory=dict)
    holder: Lock | None = None
    differences: tuple[Difference, ...] = ()

    @property
    def unreachable(self) -> tuple[Failure, ...]:
        return tuple(failure for failure in self.failures if failure.unreachable)
