"""How one run of a playbook ended, and what its hosts reported."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from typing import Any

from orchestrator.model.facts import Lock
from orchestrator.model.names import HostName

NOT_EMPTY, REFUSED, TOO_LATE = "NotEmpty", "Refused", "TooLate"
"""The values of `Cause.code` that the orchestrator handles specially."""

OK_TO_STOP_TASK = "Make sure that Ceph allows the restart"
"""The task that ends a playbook if its last check of `ceph osd ok-to-stop` says no."""

OPERATOR = HostName("the-operator")
"""In Kubernetes, the Ansible host of the tasks that talk to Ceph or to the API server."""
CONTROLLER = HostName("localhost")
"""The host of a failure of Ansible itself."""


@dataclass(frozen=True, slots=True)
class Cause:
    """One entry of a module's `failures`. `object` names what failed, like `Change.subject`."""

    object: str
    code: str
    message: str

    def __str__(self) -> str:
        return f"{self.object}: {self.message}"


@dataclass(frozen=True, slots=True)
class Explanation:
    """Why something has failed, and what to do about it if that is known."""

    cause: str
    remedy: str = ""

    def __str__(self) -> str:
        return f"{self.cause}; remedy: {self.remedy}" if self.remedy else self.cause


@dataclass(frozen=True, slots=True, kw_only=True)
class Failure:
    """A failed task on a host, with the error message from Ceph or Ansible. Secrets are removed.

    `causes` has what the modules on this host have reported about single objects.
    `has_remedy` says that the message already tells what to do.
    """

    host: HostName
    task: str
    message: str
    unreachable: bool = False
    causes: tuple[Cause, ...] = ()
    has_remedy: bool = False

    def __str__(self) -> str:
        return f"{self.host}: {self.message}"


def status_text(failures: Iterable[Failure]) -> str:
    """Join the failures for a status or an Event, whose readers know only the cluster's hosts."""
    return "; ".join(
        failure.message if failure.host in {OPERATOR, CONTROLLER} else str(failure)
        for failure in failures
    )


def causes_of(failures: Iterable[Failure]) -> tuple[Cause, ...]:
    return tuple(dict.fromkeys(cause for failure in failures for cause in failure.causes))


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
    """The result of running an Ansible playbook.

    - `reports`: the raw output of the module `ceph_host_info`, for each host
    - `recovery`: the raw output of `ceph_recovery` or `ceph_recovery_info`, for each host
    - `foreign_lock`: another orchestrator's lock on the cluster, if this lock prevented or stopped
      the run
    - `canceled`: whether the run was canceled. Losing our own lock also cancels a run.
    - `differences`: the changes that Ansible found in check mode; empty for a real run
    """

    ok: bool
    run: str
    playbook: str
    failures: tuple[Failure, ...] = ()
    canceled: bool = False
    changed: int = 0
    seconds: float = 0.0
    reports: Mapping[HostName, Mapping[str, Any]] = field(default_factory=dict)
    recovery: Mapping[HostName, Mapping[str, Any]] = field(default_factory=dict)
    foreign_lock: Lock | None = None
    differences: tuple[Difference, ...] = ()

    @property
    def unreachable(self) -> tuple[Failure, ...]:
        return tuple(failure for failure in self.failures if failure.unreachable)

    @property
    def ok_to_stop_refusal(self) -> str:
        """Why OSDs could not stop after all, if nothing else has failed. Otherwise it is ""."""
        is_refused = all(
            failure.task == OK_TO_STOP_TASK and not failure.unreachable for failure in self.failures
        )
        return self.failures[0].message if self.failures and is_refused else ""

    @property
    def timed_out(self) -> tuple[HostName, ...]:
        """The hosts that did not send their facts before the timeout."""
        return tuple(
            failure.host
            for failure in self.unreachable
            if any(cause.code == TOO_LATE for cause in failure.causes)
        )
