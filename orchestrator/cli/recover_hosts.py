"""`orchestrator recover` on hosts: looks, asks, does the steps, and ends with a usual run."""

import sys
import time
from collections.abc import Iterator, Mapping, Sequence
from contextlib import nullcontext
from dataclasses import dataclass, replace
from functools import cached_property
from typing import NoReturn

import click

from orchestrator import app, reconcile
from orchestrator.ansible.recovery import Rescuer
from orchestrator.backups import BackupError, given
from orchestrator.backups.contents import Backup
from orchestrator.cli import consent, ending, options, reading, stations
from orchestrator.console import recoveries
from orchestrator.console.progress import ProgressView
from orchestrator.model.facts import Facts
from orchestrator.model.mons.recovery import Act, Given, Left, Recovery, RecoveryStep
from orchestrator.model.names import HostName
from orchestrator.model.objects import Objects
from orchestrator.model.outcome import Outcome
from orchestrator.model.plan import Reason
from orchestrator.planning import locks
from orchestrator.planning.recovery import census, way_back, whose
from orchestrator.stores import files

FRESH_SECONDS = 30.0
"""After a slower answer, the hosts are asked again whether the plan still holds."""


@dataclass(frozen=True)
class Errand:
    target: options.Target
    backup: Backup | None
    lost: Sequence[str]
    patience: float
    lock_seconds: float

    @cached_property
    def view(self) -> ProgressView:
        return reading.progress_view("plain")

    @cached_property
    def station(self) -> app.Workstation:
        return stations.build_workstation(self.target, self.view, warn=False)

    def recover(self, *, check: bool, yes: bool) -> NoReturn:
        station, key = self.station, self.station.cluster.key
        if station.cluster.deleting:
            raise click.UsageError(f"{self.target.manifest}: {reading.TO_BE_DELETED}")
        with nullcontext() if check else files.FileLock(station.home).hold(key):
            rescuer, left, plan = self._look()
            click.echo(recoveries.plan_text(key, plan))
            if plan.blocked or check:
                sys.exit(ending.BLOCKED if plan.blocked else ending.PENDING)
            if not yes:
                self._ask(plan)
            self._do_steps(rescuer, plan)
        station.world.cache.facts.clear()
        station.world.review = consent.hold_steps
        with self.view.showing():
            result = station.run(patience_seconds=self.patience, lock_seconds=self.lock_seconds)
        if not (result.failed or (result.outcome and result.outcome.canceled)):
            blocked = (*result.plan.blocked, *self._unserved(rescuer, plan))
            notices = tuple(one for one in result.plan.notices if one.code != "RecoveryUnfinished")
            result = replace(result, plan=replace(result.plan, blocked=blocked, notices=notices))
            first = plan.first and plan.first.host
            begun = [host for host, one in left.items() if one.begun or host == first]
            self._tell(rescuer.run(plan, RecoveryStep(Act.END, {host: {} for host in begun})))
        ending.finish(station, result)

    def _unserved(self, rescuer: Rescuer, plan: Recovery) -> Iterator[Reason]:
        """A run also converges if OSDs run, and cannot talk to the others."""
        for step in (step for step in plan.steps if step.act is Act.SERVE):
            self._tell(outcome := replace(rescuer, wait=min(self.patience, 60)).run(plan, step))
            if any(answer["unserved"] for answer in outcome.recovery.values()):
                text = "the mons are back, but some data cannot be used; see `ceph health detail`"
                yield Reason(code="PgsNotActive", message=text)

    def _facts(self) -> Facts:
        station = self.station
        station.world.cache.facts.clear()
        facts, seen = reconcile.get_or_gather_facts(
            station.cluster.key, station.world, station.cluster
        )
        ending.exit_if_no_facts(station, seen)
        return whose.members(facts)

    def _look(self) -> tuple[Rescuer, Mapping[HostName, Left], Recovery]:
        station, backup = self.station, self.backup
        with station.interruption.noticed():
            facts = self._facts()
            fsid = whose.fsid(facts)
            if isinstance(fsid, Reason):
                self._refuse(fsid)
            if backup and backup.fsid != fsid:
                raise BackupError(f"it is of the cluster {backup.fsid}; this one is {fsid}")
            rescuer = Rescuer(
                apply=station.world.ansible.apply,
                facts=facts,
                fsid=fsid,
                file=station.home.runs(station.cluster.key).with_name("osd-maps"),
                wait=self.patience,
                backup=backup.as_text if backup else "",
                passphrases=backup.passphrases if backup else {},
            )
            left, outcome = rescuer.look("begun" if census.has_quorum(facts) else "stores")
            self._tell(outcome)
            if any(one.begun for one in left.values()) and not census.has_quorum(facts):
                facts = self._facts()  # the look may have waited for a step of a killed command
        return rescuer, left, way_back.plan(station.cluster.spec, facts, left, self._given())

    def _given(self) -> Given:
        cluster = self.station.cluster
        objects = Objects(cluster=cluster, children=self.station.world.children(cluster))
        return given.gather(objects, self.backup, self.lost)

    def _ask(self, plan: Recovery) -> None:
        asked = time.monotonic()
        consent.require_name(self.target, self.station.cluster.key.name)
        if time.monotonic() - asked > FRESH_SECONDS and self._look()[2].steps != plan.steps:
            text = "the hosts have changed since this plan was made; run the command again"
            self._refuse(Reason(code="RecoveryRefused", message=text))

    def _do_steps(self, rescuer: Rescuer, plan: Recovery) -> None:
        station = self.station
        owner = files.ensure_lock_owner(station.home, station.cluster.key)
        owner = replace(owner, seconds=self.lock_seconds)
        with station.interruption.noticed():
            try:
                for number, step in enumerate(plan.steps, 1):
                    click.echo(f"[{number}/{len(plan.steps)}] {step.text}")
                    self._tell(rescuer.run(plan, step, owner))
                    if plan.first and step.act in {Act.REDUCE, Act.REBUILD}:
                        click.echo(f"mon.{plan.first.name} has a quorum")
            finally:
                if plan.steps:
                    station.world.ansible.release(rescuer.unlocking(plan, owner))

    def _tell(self, outcome: Outcome) -> None:
        """Print the notes of a step, and exit unless it has succeeded."""
        for host, answer in outcome.recovery.items():
            for note in answer.get("notes", ()):
                click.echo(f"note: {host}: {note}")
        if outcome.holder:
            locked = locks.locked_reason(outcome.holder)
            remedy = "If that command has died, wait, or remove /var/lib/ceph-orchestrator/lock"
            self._refuse(replace(locked, message=f"{locked.message}. {remedy} on the mons' hosts"))
        if outcome.canceled:
            ending.print_to_stderr("interrupted; the same command goes on")
            sys.exit(ending.INTERRUPTED + self.station.interruption.number)
        if not outcome.ok:
            ending.print_to_stderr(f"{ending.failure_text(outcome)}\nthe same command goes on")
            sys.exit(ending.FAILED)

    def _refuse(self, reason: Reason) -> NoReturn:
        click.echo(recoveries.plan_text(self.station.cluster.key, Recovery(blocked=(reason,))))
        sys.exit(ending.BLOCKED)
