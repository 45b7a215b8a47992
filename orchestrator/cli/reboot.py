"""Carries out `orchestrator host reboot`. `planning.retirement.reboots` makes its decisions."""

import sys
import time
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import click
import yaml

from orchestrator import planner
from orchestrator.ansible.arguments.variables import Variables
from orchestrator.cli import ending, mon_errands, options, reading, retirement, stations
from orchestrator.cli.daily import daemons
from orchestrator.model.facts import Facts
from orchestrator.model.names import HostName
from orchestrator.model.outcome import Outcome
from orchestrator.planning import locks, requested_restarts
from orchestrator.planning.gate import Gate
from orchestrator.planning.retirement import reboots, work
from orchestrator.planning.retirement.proposal import NotFoundError, RefusedError
from orchestrator.planning.retirement.reboots import Group
from orchestrator.planning.retirement.work import RetirementChange

_PAUSE_SECONDS = 3.0
_OPEN_DAYS, _REMEMBERED_DAYS = 14, 400
_GO_ON = "no other host was touched since; the same command goes on, and --cancel gives up"


@dataclass(frozen=True, slots=True, kw_only=True)
class Wishes:
    """The arguments of the command."""

    names: tuple[HostName, ...]
    before: Path | None
    after: Path | None
    if_needed: bool
    force: bool
    timeout: float

    @property
    def record(self) -> dict[str, Any]:
        hooks = [name for name in ("before", "after") if getattr(self, name)]
        return {"names": sorted(self.names), "hooks": hooks}


class Reboot:
    """Takes one group of hosts after the other through maintenance, playbooks and the reboot."""

    def __init__(self, target: options.Target, wishes: Wishes) -> None:
        for path in filter(None, (wishes.before, wishes.after)):
            _require_playbook(path)
        self._station = stations.build_workstation(target, reading.quiet_progress_view())
        self._station.world.memory.errand = planner.Restarts()  # edits of the manifest wait
        self._wishes = wishes
        if self._facts.platform.places_daemons:
            raise click.UsageError("use `kubectl drain` for nodes; the disruption budgets guard it")

    @property
    def _facts(self) -> Facts:
        return daemons.look(self._station)

    def cancel(self) -> None:
        left = reboots.requests(self._facts)
        self._must(self._order(reboots.return_to_service(self._facts, left)))
        self._store({}, left)
        click.echo(f"given up: {', '.join(left) or 'no reboot was under way'}")

    def carry_out(self, *, check: bool, yes: bool) -> None:
        order, stored = self._plan(), reboots.requests(self._facts)
        if not order:
            click.echo("no host asks for a reboot")
            return
        click.echo("\n".join(reboots.lines(self._facts, order)))
        refusals = () if reboots.has_begun(self._facts, order[0][0]) else self._refusals(order[0])
        if why := next(filter(None, refusals), ""):
            click.echo(f"the first round must wait: {why}")
        if check:
            sys.exit(ending.PENDING)
        retirement.confirm(yes=yes)
        if not stored:
            self._store({name: self._wishes.record for group in order for name in group})
        try:
            for group in order:
                self._take_through(group)
        except KeyboardInterrupt:
            ending.print_to_stderr(f"interrupted; {_GO_ON}")
            raise
        click.echo("done")

    def _plan(self) -> list[Group]:
        facts, wishes = self._facts, self._wishes
        try:
            names = reboots.choose(
                facts, wishes.names, only_asking=wishes.if_needed and not wishes.before
            )
        except NotFoundError as error:
            raise click.UsageError(str(error)) from None
        except RefusedError as error:
            ending.refuse(str(error))
        for request in reboots.requests(facts).values():
            for hook in {*request.get("hooks", ())} - {*wishes.record["hooks"]}:
                ending.refuse(f"this reboot began with --{hook}; give it again, or use --cancel")
        return reboots.groups(facts, names)

    def _take_through(self, group: Group) -> None:
        began, wishes, names = time.monotonic(), self._wishes, ", ".join(group)
        if is_resumed := reboots.has_begun(self._facts, group[0]):
            down = {name: reboots.requests(self._facts)[name] for name in group}
        else:
            down = self._bring_down(group)
        self._wait(f"{names} is not back", lambda: reboots.missing(self._facts, down))
        if wishes.after:
            self._play(wishes.after, group)
            self._wait(f"{names} is not back", lambda: reboots.missing(self._facts, down))
        self._wait("the cluster has not settled", lambda: reboots.unrest(self._facts))
        self._must(self._order(reboots.return_to_service(self._facts, group)))
        if down and not is_resumed:
            self._write(
                {reboots.LAST: {"seconds": round(time.monotonic() - began)}}, _REMEMBERED_DAYS
            )
        self._store({}, group)
        click.echo(f"{names}: {'back and serving' if down else 'needs no reboot'}")

    def _bring_down(self, group: Group) -> dict[HostName, Mapping[str, Any]]:
        wishes, why = self._wishes, f"{', '.join(group)} may not stop"
        self._wait(why, lambda: self._obstacles(group))
        served = {name: reboots.serving(self._facts, (name,)) for name in group}
        if active := reboots.in_charge(self._facts, group):
            click.echo(f"{', '.join(active)}: handing over to standbys on other hosts")
            self._must(self._order(reboots.hand_over(self._facts, group)))
        if wishes.before:
            self._wait(why, lambda: reboots.unrest(self._facts))
            self._play(wishes.before, group)
        if active or wishes.before:
            self._wait(why, lambda: self._obstacles(group))
        hosts = (self._facts.hosts[name] for name in group)
        down: dict[HostName, Mapping[str, Any]] = {
            host.name: {
                **wishes.record,
                "boot": reboots.boot_of(host),
                "daemons": served[host.name],
            }
            for host in hosts
            if host.wants_reboot or not wishes.if_needed
        }
        if down:
            self._store(down)
            click.echo(f"{', '.join(down)}: rebooting")
            self._run("reboot.yml", tuple(down))
        return down

    def _obstacles(self, group: Group) -> Iterator[str]:
        """The last check begins the maintenance, unless Ceph objects."""
        facts, force = self._facts, self._wishes.force
        yield from reboots.unrest(facts)
        yield from (reason.message for reason in locks.foreign_lock_reasons(facts))
        if not reboots.requests(facts).keys() >= {*group}:
            ending.stop(ending.BLOCKED, "somebody has given this reboot up, or has done it")
        for host in (facts.hosts[name] for name in group):
            if not host.reachable:
                yield f"{host.name} does not answer"
            for why in reboots.other_versions(host):
                ending.stop(ending.BLOCKED, f"stopped: {why}")
            yield reboots.foreign_request(facts, host.name)
        yield from self._refusals(group)
        outcome = self._order(reboots.maintenance(facts, group, force=force))
        if outcome and not outcome.ok:
            yield "; ".join(failure.message for failure in outcome.failures) or "no answer"

    def _refusals(self, group: Group) -> Iterator[str]:
        facts = self._facts
        if not self._wishes.force:
            gate = Gate(spec=self._station.cluster.spec, facts=facts, own_hosts=group)
            placed = ((facts.hosts[x], daemon) for x in group for daemon in facts.hosts[x].daemons)
            yield from (requested_restarts.refusal(gate, [one]) for one in placed)

    def _wait(self, failure: str, obstacles: Callable[[], Iterator[str]]) -> None:
        until, said = time.monotonic() + self._wishes.timeout, ""
        self._station.world.cache.facts.clear()
        while why := next(filter(None, obstacles()), ""):
            if time.monotonic() >= until:
                ending.stop(ending.BLOCKED, f"stopped, because {failure}: {why}\n{_GO_ON}")
            if why != said:
                click.echo(f"  waiting: {(said := why)}")
            time.sleep(_PAUSE_SECONDS)
            self._station.world.cache.facts.clear()

    def _order(self, works: Iterable[RetirementChange]) -> Outcome | None:
        plan = self._station.plan()[0]
        if plan.admin_host is None:
            ending.stop(
                ending.BLOCKED, "the cluster cannot be changed now; `orchestrator plan` says why"
            )
        step = next(work.steps(plan, works), None)
        return self._station.request(step) if step else None

    def _store(self, new: Mapping[HostName, Mapping[str, Any]], done: Collection[str] = ()) -> None:
        stored = {f"{reboots.PREFIX}{name}": request for name, request in new.items()}
        self._write(stored, _OPEN_DAYS, [f"{reboots.PREFIX}{name}" for name in done])

    def _write(
        self, stored: Mapping[str, object], days: int, removed: Collection[str] = ()
    ) -> None:
        given = {"requests_stored": stored, "requests_removed": [*removed], "requests_days": days}
        why = f"the mons have no quorum; {_GO_ON}"
        mon_errands.run_or_exit(self._station, "request.yml", given, without_quorum=why)

    def _play(self, playbook: Path, group: Group) -> None:
        click.echo(f"{', '.join(group)}: running {playbook}")
        self._run(str(playbook.resolve()), group)

    def _run(self, playbook: str, group: Group) -> None:
        found = Variables(playbook=playbook, targets=group, hosts={x: {} for x in group}, extra={})
        with self._station.interruption.noticed():
            outcome = self._station.world.ansible.apply(found)
        for failure in (x for x in outcome.failures if x.host in group and not x.task):
            ending.stop(
                ending.FAILED, f"{playbook} has no task for {failure.host}; write `hosts: all`"
            )
        self._must(outcome)

    def _must(self, outcome: Outcome | None) -> None:
        if outcome and not outcome.ok:
            ending.print_to_stderr(_GO_ON)
            mon_errands.exit_unless_ok(self._station, outcome)


def _require_playbook(path: Path) -> None:
    try:
        plays = yaml.load(path.read_bytes(), yaml.BaseLoader)  # noqa: S506 - it makes only text
    except yaml.YAMLError as error:
        raise click.UsageError(f"{path} is not YAML: {error}") from None
    marks = {"hosts", "import_playbook", "ansible.builtin.import_playbook"}
    if not (isinstance(plays, list) and plays and all(marks & {*play} for play in plays)):
        raise click.UsageError(f"{path} is no playbook; it must begin like `- hosts: all`")
