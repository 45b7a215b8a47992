"""Plays whole operations on a large simulated cluster, and counts what each costs.

`python -m tests.simulation.costs HOSTS [SAMPLE [DISKS]]` prints a line of JSON for each operation.
With SAMPLE, rolling work is cut off after that many hosts, and its figures are projected: each
remaining host costs what the hosts of the sample's second half have cost.
"""

import copy
import json
import resource
import sys
import time

from orchestrator.reconcile.converge import WaitLimit, converge
from tests.fakes import stores
from tests.fakes.machines import large
from tests.fakes.machines.living import Killed
from tests.simulation.life import Simulation

OPERATIONS = ("unchanged", "new_host", "osd_option", "upgrade", "key_rotation", "reboot")


class LargeLife(Simulation):
    """A converged cluster with three mons. Each name in `OPERATIONS` is one whole command."""

    timeout = 900

    def __init__(self, hosts, disks=20):
        machines = (large.machine(number, disks) for number in range(1, hosts + 1))
        self.ceph = large.Large(machines={host.name: host for host in machines}, disks=disks)
        self.spec, self.pace = {"mon": {"count": 3}, "mgr": {"count": 2}}, {}
        self._stations = [stores.make_dependencies(None, None)]
        self._station = 0
        self.unchanged()

    def _wait_limit(self):
        return WaitLimit(seconds=self.timeout, sleep=self.ceph.wait, clock=self.ceph.time)

    def run(self, _number=0):
        dependencies = self.dependencies()
        return converge(dependencies.specs.cluster.key, dependencies, self._wait_limit())

    def unchanged(self):
        result = self.run()
        assert not result.failed, result.outcome.failures
        assert result.plan.converged, result.plan.blocked

    def new_host(self):
        host = large.machine(len(self.ceph.machines) + 1, self.ceph.disks)
        self.ceph.machines[host.name] = host
        self.unchanged()

    def osd_option(self):
        self.edit_osds(0)
        self.unchanged()

    def upgrade(self, _number=0):
        Simulation.upgrade(self, 0)
        self.unchanged()

    def key_rotation(self):
        self.rotate_keys(0)
        self.unchanged()

    def reboot(self):
        reboot = self._rebooting()
        reboot.carry_out(reboot.propose())


def _totals(ceph):
    return {
        "cpu_seconds": time.process_time() - ceph.own_cpu,
        "clock_seconds": ceph.clock,
        "plain_seconds": ceph.plain_seconds,
        **ceph.counts,
    }


def _finishes_a_host(variables):
    """Return whether this playbook run does a rolling operation's work for the OSDs of a host."""
    extra = variables.extra
    restarted = sum(
        len(host_vars.get("osd_restarts", ())) for host_vars in variables.hosts.values()
    )
    return (
        variables.playbook == "reboot.yml"
        or extra.get("keys_group") == "osd"
        or max(restarted, len(extra.get("upgrade_consent_osds", ()))) > 1  # not the canary
    )


def measure(life, operation, sample=None):
    """Play the operation on a copy of the cluster, and return its costs."""
    life = copy.deepcopy(life)
    ceph = life.ceph
    snapshots = []

    def take_snapshot(variables):
        if sample and _finishes_a_host(variables):
            snapshots.append(_totals(ceph))
            if len(snapshots) == sample:
                raise Killed

    ceph.after_play, before = take_snapshot, _totals(ceph)
    try:
        getattr(life, operation)()
    except Killed:
        half = sample // 2
        hosts_left = len(ceph.machines) - sample
        per_host = {
            name: (snapshots[-1][name] - snapshots[-1 - half][name]) / half for name in before
        }
        costs = {
            name: snapshots[-1][name] - before[name] + hosts_left * per_host[name]
            for name in before
        }
        return {**costs, "projected": True}
    return {name: total - before[name] for name, total in _totals(ceph).items()}


def main(hosts, sample=None, disks=20, operations=OPERATIONS):
    life = LargeLife(hosts, disks)
    for operation in operations:
        costs = measure(life, operation, sample)
        peak = resource.getrusage(resource.RUSAGE_SELF).ru_maxrss / 1024
        sys.stdout.write(json.dumps({"operation": operation, **costs, "peak_mb": peak}) + "\n")
        sys.stdout.flush()


if __name__ == "__main__":
    main(*map(int, sys.argv[1:]))
