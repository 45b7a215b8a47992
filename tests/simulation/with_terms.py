"""A life under the admin's terms: approval, hours, a limit, a second writer and shutdowns.

`pace` has the annotations of the CephCluster. Each workstation remembers what it has seen.
"""

from contextlib import suppress
from dataclasses import dataclass, replace
from functools import cached_property, partial

from orchestrator.model import terms
from orchestrator.reconcile.memory import Memory
from orchestrator.shared.well_known import SHUT_DOWN
from orchestrator.workstation.procedures import approval, mon_playbooks, power
from tests.simulation.life import Simulation, pick
from tests.simulation.on_nodes import SimulationOnNodes

NEVER_SOON = "Mon 00:00-00:01"
"""The simulation begins on a Wednesday, and lasts a few days at most."""


class WithTerms(Simulation):
    """Each public method is an event. Made twice, one that sets an annotation is undone."""

    HAS_WRITERS = True

    @cached_property
    def _seen(self):
        return [{}, {}]

    def dependencies(self):
        seen = self._seen[self._station]
        memory = Memory(seen_descriptions=dict(seen) if self.HAS_WRITERS else None)
        return replace(
            super().dependencies(), keeps_records=True, remember_seen=seen.update, memory=memory
        )

    def _toggle(self, annotation, value):
        if not self.pace.pop(annotation, None):
            self.pace[annotation] = value

    def require_approval(self, _number):
        self._toggle(terms.REQUIRE_APPROVAL, "true")

    def close_hours(self, _number):
        self._toggle(terms.RESTART_HOURS, NEVER_SOON)

    def limit(self, number):
        self._toggle(terms.LIMIT, pick(self.ceph.machines, number))

    def waiting_plans(self):
        return [waiting.id for waiting in self.workstation().plan()[0].approvals]

    def approve(self, _number):
        for plan_id in self.waiting_plans():
            approval.approve(self.workstation(), plan_id)

    def _power(self):
        workstation = self.workstation()
        return power.Power(
            workstation=workstation,
            facts=mon_playbooks.gather_facts(workstation),
            daemons=_Daemons(self),
            wait_seconds=0,
            say=self.ceph.acts.append,
        )

    def shut_down(self, _number):
        self._power().shut_down()
        self._ledger.excuse()

    def start(self, _number):
        with suppress(power.BlockedError):
            if (procedure := self._power()).note:
                procedure.require_enough_mons()
                procedure.start()

    def note_shutdown(self, note):
        for machine in self.ceph.machines.values():
            machine.shutdown = note if machine.reachable else machine.shutdown

    def end(self):
        self.play([("host_returns", 0)] * len(self.ceph.machines) + [("start", 0)])
        self.play([("resume_rebuild", 0)])
        for annotation in (terms.REQUIRE_APPROVAL, terms.RESTART_HOURS, terms.LIMIT):
            self.pace.pop(annotation, None)
        super().end()


class WithTermsOnNodes(WithTerms, SimulationOnNodes):
    HAS_WRITERS = False

    def approve(self, _number):
        self.pace[terms.APPROVED_PLAN] = ",".join(self.waiting_plans())

    def note_shutdown(self, note):
        self.pace.pop(SHUT_DOWN, None)
        self.pace |= {SHUT_DOWN: note} if note else {}


@dataclass
class _Daemons:
    """Stands for systemd or the Deployments. To stop a daemon is no harm here, so it is no act."""

    life: WithTerms

    def hold(self, note):
        self.life.note_shutdown(note)

    def let_go(self):
        self.life.note_shutdown("")

    def _switch(self, before, after, types):
        ceph = self.life.ceph
        for host, unit in (pair for kind in types for pair in ceph.units(kind)):
            if host.reachable and unit.enabled and unit.active == before:
                unit.active = after
        ceph.settle()

    def __post_init__(self):
        self.stop = partial(self._switch, "active", "inactive")
        self.start = partial(self._switch, "inactive", "active")
