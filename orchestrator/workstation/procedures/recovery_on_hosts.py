"""Carries out `orchestrator recover` on hosts. `planning.recovery` makes its decisions.

A recovery restores the mons after they have lost their quorum or their stores. It restores only one
mon, `plan.first`; a normal run then creates the others. It leaves a marker on that mon's host until
it has finished, so that it can be resumed. `scan.begun` reports that marker.
"""

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace

from orchestrator.ansible.recovery import RecoveryRunner
from orchestrator.backups import BackupError, inputs
from orchestrator.backups.contents import Backup
from orchestrator.model import shutdown_note
from orchestrator.model.facts import Facts
from orchestrator.model.mons.recovery import HostScan, Recovery, RecoveryStep, StepKind
from orchestrator.model.names import HostName
from orchestrator.model.objects import Objects
from orchestrator.model.outcome import Outcome
from orchestrator.model.owner import Owner
from orchestrator.model.plan import Reason
from orchestrator.planning import locks
from orchestrator.planning.recovery import census, membership, on_hosts
from orchestrator.planning.recovery.choice import RefusedError
from orchestrator.reconcile.one_round import Result
from orchestrator.workstation.on_hosts import Workstation
from orchestrator.workstation.procedures import mon_playbooks

_HOW_TO_RESUME = "the same command goes on"


@dataclass(kw_only=True)
class Recover:
    """One recovery on hosts.

    Call `propose`, then `carry_out`, then do a normal reconcile run, and then call `end`.
    `declared_lost` has the names that the admin gave with `--lost`.
    """

    workstation: Workstation
    backup: Backup | None
    declared_lost: Sequence[str]
    timeout_seconds: float
    print_line: Callable[[str], None]
    _runner: RecoveryRunner = field(init=False)
    _scans: Mapping[HostName, HostScan] = field(init=False)
    _printed_notes: set[tuple[HostName, str]] = field(init=False, default_factory=set)

    def propose(self) -> Recovery:
        """Scan the hosts, and return the plan. Raises RefusedError if the cluster is not known."""
        workstation = self.workstation
        backup = self.backup
        facts = self._facts()
        if not facts.cluster and (note := shutdown_note.read({}, facts)):
            raise RefusedError(shutdown_note.reason(note).message)
        fsid = membership.fsid(facts)
        if isinstance(fsid, Reason):
            raise RefusedError(fsid.message)
        if backup and backup.fsid != fsid:
            raise BackupError(f"it is of the cluster {backup.fsid}; this one is {fsid}")
        self._runner = RecoveryRunner(
            apply=workstation.dependencies.ansible.apply,
            facts=facts,
            fsid=fsid,
            osdmaps_file=workstation.home.runs(workstation.cluster.key).with_name("osd-maps"),
            timeout_seconds=self.timeout_seconds,
            backup=backup.as_text if backup else "",
            passphrases=backup.passphrases if backup else {},
        )
        with workstation.interruption.catch_signals():
            # With a quorum, the scan reads only the marker ("begun").
            # Without one, it must read the mons' stores.
            scans, outcome = self._runner.scan_hosts(
                "begun" if census.has_quorum(facts) else "stores"
            )
        self._scans = scans
        self._require_ok(outcome)
        if any(scan.begun for scan in scans.values()) and not census.has_quorum(facts):
            # While the scan waited, a step of a killed recovery may have finished.
            facts = self._facts()
        objects = Objects(
            cluster=workstation.cluster,
            children=workstation.dependencies.children(workstation.cluster),
        )
        recovery_inputs = inputs.gather(objects, backup, self.declared_lost)
        return on_hosts.plan(workstation.cluster.spec, facts, scans, recovery_inputs)

    def carry_out(self, plan: Recovery, owner: Owner) -> None:
        """Run the plan's steps under the cluster lock, and release the lock afterwards."""
        with self.workstation.interruption.catch_signals():
            try:
                for number, step in enumerate(plan.steps, 1):
                    self.print_line(f"[{number}/{len(plan.steps)}] {step.text}")
                    self._require_ok(self._runner.run(plan, step, owner))
                    # These steps start one mon: with a reduced monmap, or with a rebuilt store.
                    if plan.first and step.kind in {StepKind.REDUCE, StepKind.REBUILD}:
                        self.print_line(f"mon.{plan.first.name} has a quorum")
            finally:
                if plan.steps:
                    self.workstation.dependencies.ansible.release(
                        self._runner.unlock_variables(plan, owner)
                    )
        self.workstation.dependencies.cache.facts.clear()

    def end(self, plan: Recovery, run: Result) -> Result:
        """Mark the recovery as finished on the hosts, unless `run` failed or was cancelled."""
        if run.failed or (run.outcome and run.outcome.canceled):
            return run
        blocked = (*run.plan.blocked, *self._inactive_pg_reasons(plan))
        notices = tuple(
            notice for notice in run.plan.notices if notice.code != "RecoveryUnfinished"
        )
        first_mon_host = plan.first.host if plan.first else None
        marked_hosts = [
            host for host, scan in self._scans.items() if scan.begun or host == first_mon_host
        ]
        self._require_ok(
            self._runner.run(plan, RecoveryStep(StepKind.END, {host: {} for host in marked_hosts}))
        )
        return replace(run, plan=replace(run.plan, blocked=blocked, notices=notices))

    def _inactive_pg_reasons(self, plan: Recovery) -> Iterator[Reason]:
        """Report PGs that are not active after the recovery.

        This needs its own check, because a run also succeeds if the OSDs are running but cannot
        reach each other. The step SERVE waits until all PGs are active, and answers `unserved` if
        it times out.
        """
        for step in plan.steps:
            if step.kind is not StepKind.SERVE:
                continue
            runner = replace(self._runner, timeout_seconds=min(self.timeout_seconds, 60))
            outcome = runner.run(plan, step)
            self._require_ok(outcome)
            if any(answer["unserved"] for answer in outcome.recovery.values()):
                text = "the mons are back, but some data cannot be used; see `ceph health detail`"
                yield Reason(code="PgsNotActive", message=text)

    def _facts(self) -> Facts:
        self.workstation.dependencies.cache.facts.clear()
        return mon_playbooks.gather_facts(self.workstation)

    def _require_ok(self, outcome: Outcome) -> None:
        """Print the hosts' new notes. Raise an error if the step failed or the lock was taken."""
        for host, answer in outcome.recovery.items():
            for note in answer.get("notes", ()):
                if (host, note) not in self._printed_notes:
                    self.print_line(f"note: {host}: {note}")
                self._printed_notes.add((host, note))
        if outcome.foreign_lock:  # another command holds the cluster lock
            locked = locks.locked_reason(outcome.foreign_lock)
            remedy = "If that command has died, wait, or remove /var/lib/ceph-orchestrator/lock"
            raise RefusedError(f"{locked.message}. {remedy} on the mons' hosts", locked.code)
        advice = (
            f"interrupted; {_HOW_TO_RESUME}"
            if outcome.canceled
            else f"a step has failed; {_HOW_TO_RESUME}"
        )
        mon_playbooks.require_ok(self.workstation, outcome, advice)
