"""Simulated hosts that are cheap enough to come in hundreds, and count what they are asked.

`Living` follows every copy of every PG, and checks each act for harm. That takes too long for
10,000 OSDs, so the model here is simpler. Each OSD is the primary of one PG, whose other copies are
on the next two hosts. After OSDs have come up, PGs recover for a fixed time, during which Ceph lets
no OSD stop. Ceph's commands are counted where the real modules run against the model.
"""

import errno
import json
import time
from collections import Counter
from contextlib import contextmanager
from dataclasses import dataclass, field
from functools import cached_property

from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph.ceph_client import (
    CephError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster.osds import stoppable

from orchestrator.model.facts import USUAL_QUERY
from orchestrator.model.outcome import Outcome
from tests.fakes.machines import playbooks
from tests.fakes.machines.commands import Client
from tests.fakes.machines.hosts import Disk, Machine
from tests.fakes.machines.living import Living
from tests.fakes.machines.placement import WEIGHT_ONE, Osd, Placement
from tests.fakes.machines.pools import REPLICATED

VISIT_SECONDS = 0.08
"""What each host adds to the four seconds of a playbook. `bench/fleet.py` measures 0.07."""

RESTART_SECONDS = 30
BOOT_SECONDS = 180
RECOVERY_SECONDS = 30
_DISK_BYTES = 4 * 10**12


def machine(number, disks):
    """Return a host with blank disks. The names sort as their numbers do."""
    blank = [Disk(f"sd{chr(ord('a') + index)}", size=_DISK_BYTES) for index in range(disks)]
    address = f"10.0.{number // 250}.{number % 250 + 1}"
    return Machine(f"store-{number:03}", address, blank, prefix_length=16)


class _MapWithoutCrush(Placement):
    """An OSD map without CRUSH."""

    @property
    def tree(self):
        by_host = {host: [] for host in sorted(self.hosts)}
        for osd_id, osd in self.osds.items():
            by_host[osd.host].append((osd_id, osd.weight))
        return tuple((host, tuple(osds)) for host, osds in by_host.items())

    def changed(self):
        self.epoch += 1

    def sets(self):
        return iter(())


class _CountingClient(Client):
    def command(self, prefix, inbuf=b"", target="mon", **arguments):
        self._cluster.counts["commands"] += 1
        if prefix == "pg ls-by-osd":  # too frequent for a look at the quorum
            return self.ask_pg_ls_by_osd(**arguments)
        return Client.command(self, prefix, inbuf, target, **arguments)

    @property
    def _pools(self):
        return (REPLICATED,) if self._data.osds else ()

    @cached_property
    def _pg_state(self):
        if self._cluster.is_recovering:
            return "active+recovering+degraded"
        return "active+clean" if self._cluster.are_osds_up else "active+undersized+degraded"

    def ask_status(self):
        count = len(self._data.osds)
        states = [{"state_name": self._pg_state, "count": count}] if count else []
        return {"pgmap": {"num_pgs": count, "pgs_by_state": states}}

    def ask_pg_stat(self):
        return {"num_pg_by_state": [{"name": self._pg_state, "num": len(self._data.osds)}]}

    def ask_pg_ls_by_osd(self, osd):
        count = len(self._data.osds)
        osds_per_host = self._cluster.disks
        placed = [(osd + copy * osds_per_host) % count for copy in range(REPLICATED.size)]
        acting = [other for other in placed if self._data.osds[other].up]
        state = self._pg_state if self._cluster.is_recovering else "active"
        report = {"pgid": f"1.{osd:x}", "state": state, "up": acting, "acting": acting}
        report["avail_no_missing"] = [str(other) for other in acting[: REPLICATED.min_size]]
        return {"pg_ready": True, "pg_stats": [{**report, "reported_epoch": self._data.epoch}]}

    def ask_pg_ls(self, states):
        return {"pg_ready": True, "pg_stats": []}

    def ask_osd_ok_to_stop(self, ids):
        if self._cluster.is_recovering:
            raise CephError(errno.EBUSY, "unsafe", json.dumps({"bad_become_inactive": ["1.0"]}))
        return {"ok_to_stop": True, "osds": sorted(map(int, ids))}


@dataclass(slots=True)
class Large(Living):
    """A simulated cluster of hundreds of hosts, which counts what the orchestrator costs it.

    `counts` has the playbook runs, the visits to hosts, Ceph's commands, and bytes of variables.

    `visited` has the hosts of each playbook run. `own_cpu` is the processor time of the simulation
    itself, and `plain_seconds` what the restarts, boots and recoveries alone have taken.
    `after_play` is called after each playbook that changes something.
    """

    disks: int = 20
    data: Placement = field(default_factory=_MapWithoutCrush)
    counts: Counter = field(default_factory=Counter)
    visited: list[tuple[str, ...]] = field(default_factory=list)
    own_cpu: float = 0.0
    plain_seconds: float = 0.0
    recovered_at: float = 0.0
    after_play: object = lambda _variables: None
    _stopped: set[str] = field(default_factory=set)
    _is_simulating: bool = False

    @property
    def client(self):
        return _CountingClient(self)

    @property
    def is_recovering(self):
        return self.clock < self.recovered_at

    @property
    def are_osds_up(self):
        return all(osd.up for osd in self.data.osds.values())

    @contextmanager
    def simulating(self):
        """Add the processor time of the block to `own_cpu`."""
        began = time.process_time()
        is_nested = self._is_simulating
        self._is_simulating = True
        try:
            yield
        finally:
            if not is_nested:
                self.own_cpu += time.process_time() - began
                self._is_simulating = False

    def units(self, kind):
        """Yield each daemon of this type with its host."""
        machines = list(self.machines.values())
        if kind != "osd":  # the planner puts mons and mgrs on the first hosts
            machines = machines[:12]
        for host in machines:
            yield from ((host, unit) for unit in host.units.values() if unit.type == kind)

    def act(self, name, change):
        change()

    def wait(self, seconds):
        with self.simulating():
            self.clock += seconds
            for name, end in list(self.booting.items()):
                if end <= self.clock:
                    self.boot(name)
                    self.recovered_at = end + RECOVERY_SECONDS
            self.settle()

    def stop_for_restart(self, unit):
        """Stop a daemon. `_play` counts one restart time for all daemons of a playbook."""
        unit.active, unit.version = "", ""
        self._stopped.add(unit.type)

    def _start_again(self, unit):
        self.stop_for_restart(unit)
        unit.active = "active"

    def _reboot(self, variables):
        for name in variables.targets:
            self.machines[name].reachable = False
            self.booting[name] = self.clock + BOOT_SECONDS
        self.plain_seconds += BOOT_SECONDS + RECOVERY_SECONDS

    def new_osd(self, machine, disk, ids):
        number = len(self.data.osds)
        uuid = f"00000000-0000-4000-8000-{number:012}"
        self.data.osds[number] = Osd(
            uuid, machine.name, disk.size, int(disk.size / 2**40 * WEIGHT_ONE)
        )
        self.data.hosts.add(machine.name)
        self.osds.append({"uuid": uuid})
        self.users |= {"client.admin", f"osd.{number}"}
        return {"id": number, "uuid": uuid}

    def _stop_answers(self):
        waiting = self.asked.get("facts_restarting_osds", ())
        at_once = self.asked.get("facts_restarting_at_once", 20)
        return stoppable.check_until_ok(self.client, waiting, at_once, 600) if waiting else None

    def _ok_to_stop(self):
        return {}

    def _operations(self, variables):
        for operation in playbooks.operations(self, variables):
            yield operation
            if variables.changes_mons or variables.playbook == "site.yml":
                super(Living, self).settle()

    def _play(self, variables):
        answers = Living._play(self, variables)
        if self._stopped:
            recovery = RECOVERY_SECONDS if "osd" in self._stopped else 0
            self.wait(RESTART_SECONDS)
            self.recovered_at = self.clock + recovery
            self.plain_seconds += RESTART_SECONDS + recovery
            self._stopped.clear()
        return answers

    def observe(self, query=USUAL_QUERY):
        with self.simulating():
            return Living.observe(self, query)

    def apply(self, variables, *, check=False):
        with self.simulating():
            outcome = Living.apply(self, variables, check=check)
        self.after_play(variables)
        return outcome

    def _outcome(self, playbook, names, failures):
        """Count the run. `request.yml` gathers no facts, and one host answers for a forecast."""
        names = [self.speaker(names)] if self._question else names
        self.clock += VISIT_SECONDS * len(names)
        self.visited.append(tuple(names))
        size = len(json.dumps(self.asked, default=str))
        self.counts.update(playbooks=1, visits=len(names), variable_bytes=size * len(names))
        if playbook == "request.yml":
            return Outcome(ok=not failures, run="0", playbook=playbook, failures=failures)
        return Living._outcome(self, playbook, names, failures)
