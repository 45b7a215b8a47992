"""Checks before each playbook that the operator may still run it.

The operator stops if the reconcile pass was cancelled, or if it has lost the Lease.
"""

from collections.abc import Callable, Mapping
from contextlib import AbstractContextManager
from dataclasses import dataclass, field, replace
from typing import Any, Protocol

from orchestrator.ansible.arguments.variables import Variables
from orchestrator.ansible.results import facts as fact_results
from orchestrator.ansible.results.facts import Member
from orchestrator.controller.tokens import Cancellation
from orchestrator.model.facts import USUAL_QUERY, Facts, FactsQuery, StartBlocker
from orchestrator.model.names import ClusterKey
from orchestrator.model.outcome import Outcome
from orchestrator.reconcile.one_round import Ansible
from orchestrator.reconcile.start_checks import Question
from orchestrator.stores import StatusSink


class ClusterAnsible(Ansible, Protocol):
    """The interface through which the operator runs playbooks and asks Ceph for its state."""

    def at_work(self) -> AbstractContextManager[None]:
        """Return a context manager for one reconcile pass.

        Inside it, all steps reuse the same pods to access the nodes' disks. These pods are removed
        when the pass ends.
        """

    def gather_without_disks(
        self, canceled: Callable[[], bool], query: FactsQuery = USUAL_QUERY
    ) -> Outcome:
        """Read the state of the cluster without scanning any disks.

        This starts no Job, so it may run at the same time as a reconcile pass.
        """

    def beside(
        self, variables: Variables, canceled: Callable[[], bool], *, check: bool = False
    ) -> Outcome:
        """Run a playbook that needs no disks. It may run at the same time as a reconcile pass.

        The outcome has no reports about hosts.
        """

    def use_secrets(self, names: frozenset[str]) -> None:
        """Tell the runner which Secrets the child resources (such as object stores) need.

        From now on, the runner also reads these Secrets when it gathers facts or runs a playbook.
        """

    def health(self) -> Mapping[str, Any] | None:
        """Ask Ceph for its state. Returns None if there is no cluster yet.

        The result has the same format as `cluster` in the result of `ceph_host_info`. The
        request has a timeout. It starts no Job, so it may run during a reconcile pass.
        Raises StoreError, OSError or ValueError if Ceph doesn't answer.
        """

    def pulse(self) -> Mapping[str, Any] | None:
        """Like `health`, with only `osds`, `pgmap` and `hosts`. It is cheap enough to poll."""

    def start_blockers(self, question: Question) -> Mapping[str, StartBlocker]:
        """Return for each of these daemons whose next pod could not start, why not."""

    def upgrade_image_error(self, image: str) -> str:
        """Return why this image must not replace the one that runs, or "" if it may."""


@dataclass(frozen=True, slots=True, kw_only=True)
class GuardedRunner:
    """Runs Ansible, but checks before each run that the reconcile pass may continue.

    It has three callbacks:

    - `check_canceled`: raises CanceledError if the pass was cancelled
    - `confirm_lease`: raises CanceledError if the Lease can't be confirmed. It is called before
      each run that changes something.
    - `on_outcome`: receives the outcome of each run
    """

    inner: ClusterAnsible
    check_canceled: Callable[[], None]
    confirm_lease: Callable[[], None]
    on_outcome: Callable[[Outcome], None]

    def members(self) -> tuple[Member, ...]:
        return self.inner.members()

    def observe(self, query: FactsQuery = USUAL_QUERY) -> Outcome:
        self.check_canceled()
        return self._report_outcome(self.inner.observe(query))

    def apply(self, variables: Variables, *, check: bool = False) -> Outcome:
        self.check_canceled()
        if not check:
            self.confirm_lease()
        return self._report_outcome(self.inner.apply(variables, check=check))

    def release(self, variables: Variables) -> Outcome:
        """Release the cluster lock. This is allowed even after the reconcile pass was cancelled."""
        return self.inner.release(variables)

    def _report_outcome(self, outcome: Outcome) -> Outcome:
        self.on_outcome(outcome)
        return outcome


@dataclass(frozen=True, slots=True, kw_only=True)
class ChildRunner:
    """Runs the playbooks for child resources, such as CephBlockPools.

    These playbooks may run while the CephCluster itself is being reconciled. They have their
    own cancellation token (`cancellation`), so an edit of the CephCluster does not cancel them.
    """

    inner: ClusterAnsible
    confirm_lease: Callable[[], None]
    on_outcome: Callable[[Outcome], None]
    namespace: str
    cancellation: Cancellation = field(default_factory=Cancellation)

    def facts(self, query: FactsQuery = USUAL_QUERY) -> Facts:
        """Return the current facts from the API server and from Ceph."""
        self.cancellation.check()
        outcome = self.inner.gather_without_disks(self.cancellation.canceled, query)
        return replace(
            fact_results.build_facts(self.inner.members(), outcome), namespace=self.namespace
        )

    def apply(self, variables: Variables, *, check: bool = False) -> Outcome:
        """Run a playbook that needs no disks. Raises CanceledError if the run was cancelled."""
        self.cancellation.check()
        self.confirm_lease()
        outcome = self.inner.beside(variables, self.cancellation.canceled, check=check)
        self.on_outcome(outcome)
        self.cancellation.check()
        return outcome


@dataclass(frozen=True, slots=True, kw_only=True)
class CancelableStatusSink:
    """A StatusSink that stops writing the status when the reconcile pass is cancelled.

    The next pass then writes the status.
    """

    inner: StatusSink
    canceled: Callable[[], bool]

    def get(self, key: ClusterKey) -> dict[str, Any]:
        return self.inner.get(key)

    def change(self, key: ClusterKey, change: Callable[[dict[str, Any]], dict[str, Any]]) -> None:
        if not self.canceled():
            self.inner.change(key, change)

    def put(self, key: ClusterKey, status: dict[str, Any]) -> None:
        if not self.canceled():
            self.inner.put(key, status)

    def forget(self, key: ClusterKey) -> None:
        self.inner.forget(key)
