"""Checks before each playbook that the pass is not cancelled and the Lease is still held."""

from collections.abc import Callable, Mapping
from contextlib import AbstractContextManager
from dataclasses import dataclass, field
from typing import Any, Protocol

from orchestrator.ansible import facts as answers
from orchestrator.ansible.facts import Member
from orchestrator.ansible.variables import Variables
from orchestrator.controller.tokens import Rights
from orchestrator.model.facts import NO_RESTARTS, Facts, Restarts
from orchestrator.model.names import ClusterKey
from orchestrator.model.outcome import Outcome
from orchestrator.reconcile import Ansible
from orchestrator.stores import StatusSink


class ClusterAnsible(Ansible, Protocol):
    """What the operator needs from Ansible: to run playbooks, and to ask Ceph for its state."""

    def at_work(self) -> AbstractContextManager[None]:
        """Return a context for one pass.

        The steps of the pass share pods, which are removed at its end.
        """

    def glance(self, canceled: Callable[[], bool]) -> Outcome:
        """Read the state of everything except disks.

        This starts no Job and may run during a pass.
        """

    def beside(self, variables: Variables, canceled: Callable[[], bool]) -> Outcome:
        """Run a playbook that needs no disks. It may run during a pass.

        The outcome has no reports about hosts.
        """

    def use_secrets(self, names: frozenset[str]) -> None:
        """Also read these Secrets for all later facts and runs. Child resources name them."""

    def health(self) -> Mapping[str, Any] | None:
        """Ask Ceph for its state. Returns None if there is no cluster yet.

        The result has the form of `cluster` in the module `ceph_host_info`. The request has a time
        limit, starts no Job and may run during a pass. Raises StoreError, OSError or ValueError if
        Ceph doesn't answer.
        """


@dataclass(frozen=True, slots=True, kw_only=True)
class Guarded:
    """Runs Ansible, but checks before each run whether the pass may go on.

    - `may`: raises CanceledError if the pass was cancelled
    - `sure`: is called before a run that changes something; raises CanceledError if the Lease can't
      be confirmed
    - `told`: is called with the outcome of each run
    """

    inner: ClusterAnsible
    may: Callable[[], None]
    sure: Callable[[], None]
    told: Callable[[Outcome], None]

    def members(self) -> tuple[Member, ...]:
        return self.inner.members()

    def observe(self, restarts: Restarts = NO_RESTARTS) -> Outcome:
        self.may()
        return self._report_outcome(self.inner.observe(restarts))

    def apply(self, variables: Variables, *, check: bool = False) -> Outcome:
        self.may()
        self.sure()
        return self._report_outcome(self.inner.apply(variables, check=check))

    def release(self, variables: Variables) -> Outcome:
        """Release the lock. This is allowed even after the pass was cancelled."""
        return self.inner.release(variables)

    def _report_outcome(self, outcome: Outcome) -> Outcome:
        self.told(outcome)
        return outcome


@dataclass(frozen=True, slots=True, kw_only=True)
class Beside:
    """Runs the playbooks for child resources, such as CephBlockPools.

    These playbooks may run while the CephCluster itself is being reconciled. They have their
    own cancellation token (`rights`), so an edit of the CephCluster does not cancel them.
    """

    inner: ClusterAnsible
    sure: Callable[[], None]
    told: Callable[[Outcome], None]
    rights: Rights = field(default_factory=Rights)

    def facts(self) -> Facts:
        """Ask the API server and Ceph for the present state."""
        self.rights.check()
        seen = self.inner.glance(self.rights.canceled)
        return answers.build_facts(self.inner.members(), seen)

    def apply(self, variables: Variables) -> Outcome:
        """Run a playbook that needs no disks. Raises CanceledError if the run was cancelled."""
        self.rights.check()
        self.sure()
        outcome = self.inner.beside(variables, self.rights.canceled)
        self.told(outcome)
        self.rights.check()
        return outcome


@dataclass(frozen=True, slots=True, kw_only=True)
class UntilCanceled:
    """A StatusSink that writes the status only while the pass isn't cancelled.

    After a cancel, the next pass writes the status.
    """

    inner: StatusSink
    canceled: Callable[[], bool]

    def get(self, key: ClusterKey) -> dict[str, Any]:
        return self.inner.get(key)

    def put(self, key: ClusterKey, status: dict[str, Any]) -> None:
        if not self.canceled():
            self.inner.put(key, status)

    def forget(self, key: ClusterKey) -> None:
        self.inner.forget(key)
