"""Carries out `orchestrator host reboot`. `decommissioning.reboots` makes its decisions.

Hosts are rebooted in groups, one group per round. Progress is stored as requests in the mons'
config-key store, so that the same command can resume an interrupted reboot.

A host is in maintenance mode (noout) while it reboots. The module `reboots` returns the reasons to
wait as texts, in which "" means no reason.
"""

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from itertools import chain
from pathlib import Path

from orchestrator.ansible.arguments.variables import Variables
from orchestrator.ansible.results import facts as answers
from orchestrator.console import escaping
from orchestrator.model.disks import decommissioning
from orchestrator.model.facts import Facts
from orchestrator.model.names import HostName
from orchestrator.model.outcome import Outcome
from orchestrator.model.stored_requests import StoredRequests
from orchestrator.model.stored_requests.records import LastReboot
from orchestrator.model.stored_requests.requests import RebootRequest
from orchestrator.model.view import View
from orchestrator.planning import locks, requested_restarts
from orchestrator.planning.decommissioning import reboots, work
from orchestrator.planning.decommissioning.reboots import Group
from orchestrator.planning.decommissioning.request_change import RefusedError
from orchestrator.planning.decommissioning.work import DecommissionChange
from orchestrator.planning.gate import Gate
from orchestrator.reconcile import fresh_facts, one_round, planner
from orchestrator.reconcile.converge import WaitLimit
from orchestrator.workstation import metrics_files
from orchestrator.workstation.on_hosts import Workstation
from orchestrator.workstation.procedures import BlockedError, mon_playbooks

_PAUSE_SECONDS = 3.0
_REQUEST_EXPIRY_DAYS = 14
_LAST_REBOOT_EXPIRY_DAYS = 400
# This is appended to the errors that interrupt a reboot.
GO_ON = "no other host was touched since; the same command goes on, and --cancel gives up"


@dataclass(frozen=True, slots=True, kw_only=True)
class RebootOptions:
    """The arguments of the command. `before` and `after` are the user's hook playbooks."""

    names: tuple[HostName, ...]
    before: Path | None
    after: Path | None
    if_needed: bool
    force: bool

    @property
    def request(self) -> RebootRequest:
        hooks = tuple(name for name in ("before", "after") if getattr(self, name))
        return RebootRequest(names=tuple(sorted(self.names)), hooks=hooks, if_needed=self.if_needed)


def _first_reason(reasons: Iterable[str]) -> str:
    return next((reason for reason in reasons if reason), "")


class Reboot:
    """Reboots the hosts group by group, with maintenance mode and the user's playbooks."""

    def __init__(
        self,
        workstation: Workstation,
        arguments: RebootOptions,
        timeout: WaitLimit,
        say: Callable[[str], None],
    ) -> None:
        self._workstation = workstation
        self._arguments = arguments
        self._timeout = timeout
        self._print = say
        self.left_out: list[HostName] = []
        """The hosts that were unreachable when it was their turn."""
        # Don't apply manifest changes now.
        workstation.dependencies.memory.mode = planner.Restarts()

    @property
    def _facts(self) -> Facts:
        return mon_playbooks.gather_facts(self._workstation)

    def cancel(self) -> None:
        """Give up the unfinished reboots: end their maintenance, and remove their requests."""
        unfinished = reboots.reboot_requests(self._facts)
        in_maintenance = (
            name for name in unfinished if decommissioning.host_request(self._facts, name)
        )
        # A "foreign" request is a drain or a maintenance that somebody else began. It stays.
        ended_maintenances = [
            name for name in in_maintenance if not reboots.foreign_request_reason(self._facts, name)
        ]
        self._require_ok(self._apply_changes(reboots.return_to_service(self._facts, unfinished)))
        self._update_requests(new={}, done=unfinished)
        self._report_operations()
        self._print(f"given up: {', '.join(unfinished) or 'no reboot was under way'}")
        for name in ended_maintenances:
            self._print(f"{name}: its maintenance has ended")

    def propose(self) -> list[Group]:
        """Print the plan, and return the groups of hosts. Raises NotFoundError or RefusedError."""
        facts = self._facts
        arguments = self._arguments
        # The `before` playbook may install updates, so only afterwards is it known which hosts ask.
        only_hosts_that_ask = arguments.if_needed and not arguments.before
        names = reboots.choose_hosts(facts, arguments.names, only_asking=only_hosts_that_ask)
        for request in reboots.reboot_requests(facts).values():
            if missing_hooks := set(request.hooks) - set(arguments.request.hooks):
                raise RefusedError(
                    f"this reboot began with --{min(missing_hooks)}; give it again, or use --cancel"
                )
        self.left_out = reboots.unreachable_before_reboot(facts, names)
        for name in self.left_out:
            self._print(f"{name} is unreachable, and is left for later")
        rounds = reboots.reboot_groups(facts, names)
        if not rounds:
            self._print("no host asks for a reboot")
            return rounds
        if not reboots.reboot_requests(facts):
            for name in rounds[0]:
                if why := next(reboots.version_change_reasons(facts.hosts[name]), ""):
                    raise RefusedError(why)
        self._print(escaping.lines(reboots.plan_lines(facts, rounds)))
        if not reboots.has_begun(facts, rounds[0][0]):
            why = _first_reason(self._restart_blockers(rounds[0]))
            if why:
                self._print(f"the first round must wait: {why}")
        return rounds

    def carry_out(self, rounds: Sequence[Group]) -> None:
        """Store a request for each host, unless a reboot is resumed. Then reboot each group."""
        if not reboots.reboot_requests(self._facts):
            names = chain(*rounds, self.left_out)
            self._update_requests(dict.fromkeys(names, self._arguments.request))
        self._report_operations()
        self._reboot_groups(rounds)
        self._expire_facts(self.left_out)
        groups_back_online = reboots.reboot_groups(self._facts, self.left_out)
        self.left_out = reboots.unreachable_before_reboot(self._facts, self.left_out)
        self._reboot_groups(groups_back_online)

    def _reboot_groups(self, rounds: Sequence[Group]) -> None:
        """Reboot each group, but for its hosts that have become unreachable meanwhile."""
        remaining = list(rounds)
        while remaining:
            group = self._next_group(remaining)
            remaining.remove(group)
            self._expire_facts(fresh_facts.with_peers(self._facts, group))
            unreachable = reboots.unreachable_before_reboot(self._facts, group)
            for name in unreachable:
                self._print(f"{name} is unreachable, and is left for later")
            self.left_out += unreachable
            if reachable := tuple(name for name in group if name not in unreachable):
                self._reboot_group(reachable)

    def _next_group(self, remaining: Sequence[Group]) -> Group:
        """Return the first group. While a host is dead, prefer one that the gate lets stop.

        A dead host with a mon, for example, keeps only the other mons' hosts from stopping.
        """
        if not self.left_out or reboots.has_begun(self._facts, remaining[0][0]):
            return remaining[0]
        allowed = (group for group in remaining if not any(self._restart_blockers(group)))
        return next(allowed, remaining[0])

    def _expire_facts(self, hosts: Collection[HostName]) -> None:
        if hosts:
            one_round.expire_facts(
                self._workstation.cluster.key, self._workstation.dependencies, hosts
            )

    def _reboot_group(self, group: Group) -> None:
        """Reboot one group, or resume its reboot. Once it serves again, end its maintenance."""
        began = self._timeout.clock()
        arguments = self._arguments
        names = ", ".join(group)
        is_resumed = reboots.has_begun(self._facts, group[0])
        if is_resumed:
            rebooted = {name: reboots.reboot_requests(self._facts)[name] for name in group}
        else:
            rebooted = self._start_reboot(group)

        def not_back() -> Iterator[str]:
            return reboots.not_back_reasons(self._facts, rebooted)

        self._wait(f"{names} is not back", not_back, group)
        if arguments.after:
            self._run_hook(arguments.after, group)
            # The playbook may have restarted daemons, so check the hosts again.
            self._wait(f"{names} is not back", not_back, group)
        self._wait("the cluster has not settled", self._unsettled_reasons, group)
        self._require_ok(self._apply_changes(reboots.return_to_service(self._facts, group)))
        stored = {}
        if rebooted and not is_resumed:
            last = LastReboot(seconds=round(self._timeout.clock() - began))
            stored[StoredRequests.last_reboot.key] = last.document
        finished_requests = [StoredRequests.reboots.key(name) for name in group]
        self._write_to_mon_store(stored, _LAST_REBOOT_EXPIRY_DAYS, finished_requests)
        self._print(f"{names}: {'back and serving' if rebooted else 'needs no reboot'}")
        self._report_operations()

    def _report_operations(self) -> None:
        """Tell Prometheus which reboots are left, so that it alerts if this command stops."""
        workstation = self._workstation
        if not metrics_files.probe_hosts(self._facts):  # the last write has cached the facts
            return
        # The cached facts lack the requests that were just written.
        one_round.expire_facts(workstation.cluster.key, workstation.dependencies, ())
        for notice in workstation.report_operations(self._facts):
            self._print(escaping.line(f"Warning: {notice.code}: {notice.message}"))

    def _start_reboot(self, group: Group) -> dict[HostName, RebootRequest]:
        """Put the hosts into maintenance and reboot them.

        Return the requests of the rebooted hosts.
        """
        arguments = self._arguments
        failure_text = f"{', '.join(group)} may not stop"
        with_peers = fresh_facts.with_peers(self._facts, group)
        # `_reboot_groups` has just refreshed the facts of these hosts.
        self._poll(failure_text, lambda: self._try_maintenance(group), with_peers)
        serving_daemons = {name: reboots.serving_daemons(self._facts, (name,)) for name in group}
        if active := reboots.active_daemons(self._facts, group):
            self._print(f"{', '.join(active)}: handing over to standbys on other hosts")
            self._require_ok(self._apply_changes(reboots.hand_over(self._facts, group)))
        if arguments.before:
            self._wait(failure_text, self._unsettled_reasons, group)
            self._run_hook(arguments.before, group)
        if active or arguments.before:
            # The cluster may have changed during the failover or the playbook, so check again.
            self._wait(failure_text, lambda: self._try_maintenance(group), with_peers)
        hosts = (self._facts.hosts[name] for name in group)
        to_reboot = {
            host.name: replace(
                arguments.request,
                boot=reboots.boot_marker(host),  # changes with each boot, and so proves the reboot
                daemons=tuple(serving_daemons[host.name]),
            )
            for host in hosts
            if host.wants_reboot or not arguments.if_needed
        }
        if to_reboot:
            self._update_requests(to_reboot)
            self._print(f"{', '.join(to_reboot)}: rebooting")
            self._run_playbook("reboot.yml", tuple(to_reboot))
        return to_reboot

    def _unsettled_reasons(self) -> Iterator[str]:
        return reboots.unsettled_reasons(self._facts)

    def _try_maintenance(self, group: Group) -> Iterator[str]:
        """Yield the reasons why these hosts may not stop yet.

        The caller reads only up to the first reason. So the last step runs only if nothing blocks:
        it starts the maintenance, which Ceph may still refuse.
        """
        facts = self._facts
        force = self._arguments.force
        yield from reboots.unsettled_reasons(facts)
        yield from (reason.message for reason in locks.foreign_lock_reasons(facts))
        requests = reboots.reboot_requests(facts)
        if any(name not in requests for name in group):
            raise BlockedError("somebody has given this reboot up, or has done it")
        for host in (facts.hosts[name] for name in group):
            if not host.reachable:
                yield f"{host.name} is unreachable"
            if why := next(iter(reboots.version_change_reasons(host)), None):
                raise BlockedError(f"stopped: {why}. Before that, use --cancel")
            yield reboots.foreign_request_reason(facts, host.name)
        yield from self._restart_blockers(group)
        outcome = self._apply_changes(reboots.maintenance(facts, group, force=force))
        if outcome and not outcome.ok:
            yield "; ".join(failure.message for failure in outcome.failures) or "no answer"

    def _restart_blockers(self, group: Group) -> Iterator[str]:
        """Yield for each daemon of the group why it may not stop now, or "". --force skips this."""
        facts = self._facts
        if not self._arguments.force:
            # The gate is the planner's check that the cluster can do without a daemon now.
            gate = Gate(
                spec=self._workstation.cluster.spec,
                view=View.of(facts),
                own_maintenance_hosts=group,
            )
            placed = (
                (facts.hosts[name], daemon)
                for name in group
                for daemon in facts.hosts[name].daemons
                if not (daemon.osd_uuid and daemon.failed)  # a dead OSD has nothing to lose
            )
            yield from (requested_restarts.why_blocked(gate, [daemon]) for daemon in placed)

    def _wait(
        self, failure: str, reasons: Callable[[], Iterator[str]], hosts: Collection[HostName]
    ) -> None:
        """Like `_poll`, but begin with new facts from Ceph and from `hosts`."""
        one_round.expire_facts(self._workstation.cluster.key, self._workstation.dependencies, hosts)
        self._poll(failure, reasons, hosts)

    def _poll(
        self, failure: str, reasons: Callable[[], Iterator[str]], hosts: Collection[HostName]
    ) -> None:
        """Poll until `reasons` yields no reason. Raise BlockedError after the timeout.

        Each poll asks Ceph and `hosts`. Before it gives up, it also asks the other hosts.
        """
        key = self._workstation.cluster.key
        dependencies = self._workstation.dependencies
        clock = self._timeout.clock
        deadline = clock() + self._timeout.seconds
        has_refreshed_all_hosts = False
        last_reason = ""
        while why := _first_reason(reasons()):
            if clock() >= deadline:
                if has_refreshed_all_hosts or not one_round.expire_old_facts(
                    key, dependencies, also=hosts
                ):
                    raise BlockedError(f"stopped, because {failure}: {why}\n{GO_ON}")
                has_refreshed_all_hosts = True
                continue
            if why != last_reason:
                self._print(f"  waiting: {why}")
                last_reason = why
            self._timeout.sleep(_PAUSE_SECONDS)
            one_round.expire_facts(key, dependencies, hosts)

    def _apply_changes(self, changes: Iterable[DecommissionChange]) -> Outcome | None:
        """Apply changes such as the start of a maintenance. Return None if there are none."""
        plan = self._workstation.plan()[0]
        if plan.admin_host is None:
            raise BlockedError("the cluster cannot be changed now; `orchestrator plan` says why")
        if not (step := next(work.steps(plan.layout, changes), None)):
            return None
        key = self._workstation.cluster.key
        dependencies = self._workstation.dependencies
        facts = dependencies.cache.facts[key]
        outcome = self._workstation.request(step)  # runs the playbook, and drops the cached facts
        if fresh_facts.is_large(facts):
            # The step changes only Ceph's state, which the playbook reports if it succeeds.
            if outcome.ok and answers.reporting_host(outcome):
                one_round.cache_facts_after(key, dependencies, facts, outcome)
            else:
                dependencies.cache.facts[key] = facts
                one_round.expire_facts(key, dependencies, ())
        return outcome

    def _update_requests(
        self, new: Mapping[HostName, RebootRequest], done: Collection[str] = ()
    ) -> None:
        """Store the `new` reboot requests, and remove those of the hosts in `done`."""
        key = StoredRequests.reboots.key
        stored = {key(name): request.document for name, request in new.items()}
        self._write_to_mon_store(stored, _REQUEST_EXPIRY_DAYS, [key(name) for name in done])

    def _write_to_mon_store(
        self, stored: Mapping[str, object], days: int, removed: Collection[str] = ()
    ) -> None:
        """Write the config-key entries `stored`, which expire after `days`. Delete `removed`."""
        extra = {"requests_stored": stored, "requests_removed": [*removed], "requests_days": days}
        why = f"the mons have no quorum; {GO_ON}"
        mon_playbooks.gather_and_run(self._workstation, "request.yml", extra, without_quorum=why)

    def _run_hook(self, playbook: Path, group: Group) -> None:
        self._print(f"{', '.join(group)}: running {playbook}")
        self._run_playbook(str(playbook.resolve()), group)

    def _run_playbook(self, playbook: str, group: Group) -> None:
        variables = Variables(
            playbook=playbook, targets=group, hosts={name: {} for name in group}, extra={}
        )
        with self._workstation.interruption.catch_signals():
            outcome = self._workstation.dependencies.ansible.apply(variables)
        # A failure without a task means that the playbook has not addressed this host at all.
        skipped = [
            failure for failure in outcome.failures if failure.host in group and not failure.task
        ]
        for failure in skipped:
            text = f"{playbook} has no task for {failure.host}; write `hosts: all`"
            explained = replace(failure, message=text)
            mon_playbooks.require_ok(self._workstation, replace(outcome, failures=(explained,)))
        self._require_ok(outcome)

    def _require_ok(self, outcome: Outcome | None) -> None:
        if outcome:
            mon_playbooks.require_ok(self._workstation, outcome, GO_ON)
