"""All simulated hosts with their Ceph cluster. They replace Ansible during a reconcile."""

from dataclasses import dataclass, field
from typing import Any

from orchestrator.ansible.arguments.variables import Variables, osd_query_variables
from orchestrator.ansible.results.facts import Member
from orchestrator.model.facts import USUAL_QUERY, FactsQuery, Lock
from orchestrator.model.names import HostName
from orchestrator.model.outcome import Failure, Outcome
from tests.fakes.machines import playbooks
from tests.fakes.machines.ceph import Ceph


class CutError(Exception):
    """Raised to interrupt a simulated run."""


@dataclass(slots=True)
class Machines(Ceph):
    """All simulated hosts. The next run fails after `cut_after` operations, or never if None.

    `runs` logs the playbooks that ran. `lock` is the orchestrator's lock on the cluster, if
    somebody holds it.
    """

    cut_after: int | None = None
    runs: list[str] = field(default_factory=list)
    lock: dict[str, Any] | None = None

    def members(self) -> tuple[Member, ...]:
        """Return the hosts that are in the inventory."""
        return tuple(
            Member(name=HostName(machine.name), address=machine.address, groups=machine.groups)
            for machine in self.machines.values()
            if machine.listed
        )

    def observe(self, query: FactsQuery = USUAL_QUERY) -> Outcome:
        """Simulate the playbook that gathers facts."""
        self.runs.append("facts.yml")
        self.asked = osd_query_variables(query)
        names = [name for name in query.only_hosts or self.machines if self.machines[name].listed]
        return self._outcome("facts.yml", names, ())

    def release(self, variables: Variables) -> Outcome:
        """Release the lock if this run holds it."""
        self.runs.append(variables.playbook)
        if self.lock and self.lock["id"] == variables.extra["lock_id"]:
            self.lock = None
        return self._outcome(variables.playbook, [], ())

    def apply(self, variables: Variables, *, check: bool = False) -> Outcome:
        """Simulate a playbook.

        With `check`, only report pools and namespaces that cannot be removed.
        """
        if check:
            return self._check_removals(variables)
        self.runs.append(variables.playbook)
        lock_hosts = variables.extra["lock_hosts"]
        if lock_hosts and self.lock and self.lock["id"] != variables.extra["lock_id"]:
            holder = Lock(**self.lock)
            return Outcome(ok=False, run="0", playbook=variables.playbook, foreign_lock=holder)
        self.lock = {
            "owner": variables.extra["lock_owner"],
            "id": variables.extra["lock_id"],
            "seconds_left": variables.extra["lock_seconds"],
        }
        self.asked = variables.extra
        failures: tuple[Failure, ...] = tuple(
            Failure(host=name, task="Prepare", message="exit code 1: no space left")
            for name in variables.targets
            if name in self.broken
        )
        try:
            self._run_until_cut(variables)
            if variables.extra["lock_release_hosts"]:
                self.lock = None
        except CutError:
            self.cut_after = None
            failures = (Failure(host=variables.targets[0], task="cut", message="interrupted"),)
        return self._outcome(variables.playbook, [str(name) for name in variables.hosts], failures)

    def _check_removals(self, variables: Variables) -> Outcome:
        self.runs.append(f"{variables.playbook} --check")
        pools = variables.extra.get("pools_removed", ())
        namespaces = [part["name"] for part in variables.extra.get("rados_namespaces_removed", ())]
        refusals = tuple(
            Failure(host=variables.targets[0], task="Keep the pools", message=reason)
            for name, reason in self.inside.items()
            if name in pools or name in namespaces
        )
        return self._outcome(variables.playbook, [str(name) for name in variables.hosts], refusals)

    def _run_until_cut(self, variables: Variables) -> None:
        """Run the playbook's operations. Raise CutError after `cut_after` of them."""
        for count, operation in enumerate(playbooks.operations(self, variables)):
            if self.cut_after is not None and count >= self.cut_after:
                raise CutError
            had_quorum = bool(self.quorum())
            operation()
            self.settle()
            if had_quorum and not self.quorum():
                self.lowest_quorum.append("lost")

    def _outcome(self, playbook: str, names: list[str], failures: tuple[Failure, ...]) -> Outcome:
        """Return the result of a playbook, with new facts of these hosts unless a task failed."""
        unreachable = tuple(
            Failure(host=HostName(name), task="", message="timed out", unreachable=True)
            for name in names
            if not self.machines[name].reachable
        )
        self.settle()
        leader = self.speaker(names)
        reports = {
            HostName(name): {
                "host": {**self.report(self.machines[name]), "lock": self.lock},
                "cluster": self.view() if name == leader else None,
            }
            for name in names
            if self.machines[name].reachable
        }
        all_failures = (*failures, *unreachable)
        return Outcome(
            ok=not all_failures,
            run=f"{len(self.runs)}",
            playbook=playbook,
            failures=all_failures,
            reports={} if failures else reports,
        )
