"""A summary of what earlier planners' steps will do. Later planners see this, but not the steps."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from orchestrator.model.disks.decisions import Decision
from orchestrator.model.facts import DaemonType
from orchestrator.model.names import HostName
from orchestrator.model.plan import Change, ConfigStep, MgrStep, MonStep, OsdStep, Step
from orchestrator.model.subjects import Subject
from orchestrator.planning import new_daemons
from orchestrator.planning.proposals import Proposal


@dataclass(frozen=True, slots=True)
class Setup:
    """A planned setup of mons, mgrs or OSDs on a host. For a mgr, it opens `web_ports`."""

    host: HostName
    type: DaemonType
    web_ports: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class EarlierSteps:
    """The effects of all steps that were proposed so far.

    - `new_daemons`: the changes that create a daemon on a host, now or in a later plan
    - `taken_over`: the things that another tool has set up, and that these steps adopt
    - `devices`: the decision about each disk
    """

    has_steps: bool = False
    changed_hosts: frozenset[HostName | None] = frozenset()
    setups: tuple[Setup, ...] = ()
    new_daemons: tuple[Change, ...] = ()
    taken_over: frozenset[Subject] = frozenset()
    restarted_modules: frozenset[str] = frozenset()
    restarts_osds: bool = False
    devices: tuple[Decision, ...] = ()

    def after(self, proposal: Proposal) -> "EarlierSteps":
        """Return this summary, extended by the effects of one more proposal."""
        steps = proposal.steps
        changes = [change for step in steps for change in step.changes]
        config_steps = [step for step in steps if isinstance(step, ConfigStep)]
        modules = {name for step in config_steps for name in step.restarts}
        taken_over = {change.subject for change in changes if change.takes_over}
        restarts_osds = any(isinstance(step, OsdStep) and step.stops for step in steps)
        return EarlierSteps(
            has_steps=self.has_steps or bool(steps),
            changed_hosts=self.changed_hosts | {change.host for change in changes},
            setups=(*self.setups, *_setups(steps)),
            new_daemons=(
                *self.new_daemons,
                *new_daemons.daemon_creations((*changes, *proposal.postponed)),
            ),
            taken_over=self.taken_over | taken_over,
            restarted_modules=self.restarted_modules | modules,
            restarts_osds=self.restarts_osds or restarts_osds,
            devices=(*self.devices, *proposal.devices),
        )


def _setups(steps: Sequence[Step]) -> Iterator[Setup]:
    for step in steps:
        if isinstance(step, MonStep):
            yield from (Setup(mon.host, DaemonType.MON) for mon in step.targets)
        elif isinstance(step, MgrStep):
            yield from (Setup(mgr.host, DaemonType.MGR, mgr.closed_ports) for mgr in step.targets)
        elif isinstance(step, OsdStep):
            yield from (Setup(work.host, DaemonType.OSD) for work in step.hosts)
