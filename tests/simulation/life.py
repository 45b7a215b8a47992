"""The life of a simulated cluster: what admins do and what fails, played by the real passes.

An event is a name of a method of `Simulation` and a number, which picks its host, OSD or daemon. So
any list of events is a life, and a failing one can be shortened.

`self.ceph` is the simulated cluster. An act is one change that the orchestrator makes to it, and
`ceph.acts` is the log. `ceph.requests()` returns the requests in the mons' config-key store, such
as `move/current` for a throttled backfill (a move). `ceph.meanwhile` is a fault that happens
between the next fact gathering and its act. `promises` and `borrowing` have the checks.
"""

import json
from contextlib import contextmanager, suppress
from dataclasses import replace
from datetime import timedelta
from functools import partial
from pathlib import Path
from types import MappingProxyType

from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster import stored_requests

from orchestrator.ansible.arguments import variables
from orchestrator.model.daemons.containers import Runtime
from orchestrator.model.owner import Owner
from orchestrator.model.stored_requests.retirements import OsdGoal
from orchestrator.planning.decommissioning import host_requests, osd_requests, rebuild_requests
from orchestrator.planning.decommissioning.request_change import NotFoundError, RefusedError
from orchestrator.planning.recovery import choice
from orchestrator.reconcile import one_round
from orchestrator.reconcile.converge import WaitLimit, converge
from orchestrator.stores import files
from orchestrator.workstation.on_hosts import Interruption, Workstation
from orchestrator.workstation.procedures import BlockedError, FailedError
from orchestrator.workstation.procedures.reboot import Reboot, RebootOptions
from orchestrator.workstation.procedures.recovery_on_hosts import Recover
from tests.fakes import clusters, stores
from tests.fakes.machines import Disk, Machine
from tests.fakes.machines.living import Killed, Living
from tests.fakes.machines.placement import SIZE
from tests.fakes.machines.pools import REPLICATED
from tests.simulation import borrowing, promises

TIMEOUT_SECONDS = 60
PAUSE_SECONDS = 20
NEW_VERSION = "20.2.5"
_MOST_HOSTS = 6
_NO_HOME = files.Home(Path("/dev/null"))
"""Hints are lost there, as they may be."""


def pick(items, number):
    """Return the item at `number` in sorted order, wrapping around, or None if there is none."""
    ordered = sorted(items)
    return ordered[number % len(ordered)] if ordered else None


class Simulation:
    """A cluster with `disks` disks on each of `hosts` hosts. `gently` throttles its backfills.

    Two workstations manage it. `_stations` has their stored state, and `_station` is the index of
    the one in use. `overlaps` collects the pairs of operations that were open at the same time.
    """

    MODEL = Living
    SPEC = MappingProxyType({})

    def __init__(self, hosts, disks, mons, gently, pools=(REPLICATED,)):
        self.ceph = self.MODEL(machines=clusters.simulated_hosts(hosts=hosts, disks=disks).machines)
        self.ceph.data.pools = pools
        self.spec = {"mon": {"count": mons}, "mgr": {"count": 2}, **self.SPEC}
        self.pace = {"ceph-orchestrator/move-share": "20%"} if gently else {}
        self.overlaps = set()
        self._stations = [stores.make_dependencies(None, self.ceph) for _ in range(2)]
        self._station = 0
        self._ledger = borrowing.Ledger(self.ceph)
        self.ceph.after_act = self._ledger.note
        assert self.run().plan.converged
        self.ceph.data.create_pools()

    def play(self, events):
        for name, number in events:
            self.ceph.acts.append(f"-- {name} {number}")
            self._ledger.begin()
            try:
                getattr(self, name)(number)
            except Killed:
                self._ledger.excuse()
            self._ledger.check_used()
            self.ceph.settle()
            self.overlaps |= promises.overlaps(self)

    def dependencies(self):
        """Return the manifest, runner and stores for one command.

        Each command begins with nothing but the state folder of its workstation.
        """
        manifest = replace(clusters.make_ceph_cluster(**self.spec), annotations=self.pace)
        stored_state = self._stations[self._station]
        return replace(
            stores.make_dependencies(manifest, self.ceph),
            statuses=stored_state.statuses,
            identities=stored_state.identities,
            owner=Owner(name="root@here", id=f"station-{self._station}"),
            now=lambda: stores.NOW + timedelta(seconds=self.ceph.clock),
        )

    # Commands

    def run(self, _number=0):
        """Make one pass, as `orchestrator run` does, and check what it leaves set in Ceph."""
        dependencies = self.dependencies()
        meets_fault = bool(self.ceph.meanwhile)
        result = converge(dependencies.specs.cluster.key, dependencies, self._wait_limit())
        if result.failed or meets_fault:
            self._ledger.excuse()
        self._ledger.check_used()
        if result.plan.converged and not result.failed:
            self._ledger.check_rest()
        return result

    def _wait_limit(self):
        """Return a limit for waiting that uses the simulated clock."""
        return WaitLimit(
            seconds=TIMEOUT_SECONDS,
            sleep=lambda _seconds: self.ceph.wait(PAUSE_SECONDS),
            clock=self.ceph.time,
        )

    def waiting_run(self, _number):
        """Run, and assert that no task fails: what cannot be done now must wait with a reason."""
        result = self.run()
        has_failed_task = result.failed and any(failure.task for failure in result.outcome.failures)
        assert not has_failed_task, result.outcome

    def status(self, _number=0):
        dependencies = self.dependencies()
        one_round.refresh_status(dependencies.specs.cluster.key, dependencies)
        if dependencies.cache.facts[dependencies.specs.cluster.key].cluster:
            promises.check_status(self.ceph, dependencies.statuses.status)

    def _request(self, propose):
        """Store a request as `orchestrator osd` and `host` do, unless they would refuse it."""
        dependencies = self.dependencies()
        cluster = dependencies.specs.cluster
        facts, _ = one_round.get_or_gather_facts(cluster.key, dependencies, cluster)
        with suppress(NotFoundError, RefusedError):
            proposal = propose(facts)
            plan = one_round.plan_for_predicted_facts(
                cluster, dependencies, proposal.predict_facts(facts)
            )
            if not plan.admin_host or proposal.blocker(plan):
                return
            if step := proposal.step(plan, facts):
                self.ceph.apply(variables.for_step(step, facts, step.fsid))

    def _retire(self, goal, number, **options):
        """Request the drain, removal or replacement of the OSD that `number` picks."""
        ids = [pick(self.ceph.data.osds, number)]
        self._request(partial(osd_requests.decommission, ids=ids, goal=goal, **options))

    def drain_osd(self, number):
        self._retire(OsdGoal.DRAIN, number)

    def remove_osd(self, number):
        self._retire(OsdGoal.REMOVE, number)

    def force_osd_out(self, number):
        """Force a removal if three OSDs stay. With fewer, each may restart without ok-to-stop."""
        forced = sum(
            bool(request.get("force") and not request["done"])
            for request in self.ceph.requests().values()
        )
        if len(self.ceph.data.osds) - forced > SIZE:
            self._retire(OsdGoal.REMOVE, number, force=True)

    def replace_osd(self, number):
        self._retire(OsdGoal.REPLACE, number)

    def _request_rebuild(self, propose, **options):
        self._request(partial(propose, self.dependencies().specs.cluster.spec, **options))

    def rebuild_osds(self, number):
        ids = {pick(self.ceph.data.osds, number + offset) for offset in range(2)}
        self._request_rebuild(rebuild_requests.begin, ids=sorted(ids), force=False)

    def pause_rebuild(self, _number):
        self._request_rebuild(rebuild_requests.pause)

    def resume_rebuild(self, _number):
        self._request_rebuild(rebuild_requests.resume)

    def cancel_rebuild(self, _number):
        self._request_rebuild(rebuild_requests.cancel)

    def cancel_osd(self, number):
        ids = {
            request["id"]
            for request in self.ceph.requests().values()
            if "id" in request and not request["done"]
        }
        if ids:
            self._request(partial(osd_requests.cancel, ids=[pick(ids, number)]))

    def drain_host(self, number):
        self._request(partial(host_requests.drain, name=pick(self.ceph.machines, number)))

    def maintenance(self, number):
        self._request(partial(host_requests.maintenance, name=pick(self.ceph.machines, number)))

    def return_host(self, number):
        hosts = {
            request["host"]
            for key, request in self.ceph.requests().items()
            if key.startswith("host/")
        }
        if hosts:
            self._request(partial(host_requests.return_to_service, name=pick(hosts, number)))

    def _store(self, name, request):
        """Write a request directly into the mons' store, if they have a quorum."""
        if self.ceph.quorum():
            self.ceph.keys[stored_requests.PREFIX + name] = json.dumps(request)

    def _restart(self, kind, number):
        """Store a request to restart a daemon, without checks, as if they had just passed."""
        if daemon_id := pick((unit.id for _, unit in self.ceph.units(kind)), number):
            self._store(f"restart/{kind}.{daemon_id}", {})

    def restart_mon(self, number):
        self._restart("mon", number)

    def restart_osd(self, number):
        self._restart("osd", number)

    def workstation(self):
        dependencies = self.dependencies()
        return Workstation(
            cluster=dependencies.specs.cluster,
            home=_NO_HOME,
            dependencies=dependencies,
            interruption=Interruption(),
            recorder=None,
        )

    def _rebooting(self, *names):
        """Return the procedure that reboots these hosts, without starting it."""
        arguments = RebootOptions(
            names=names, before=None, after=None, if_needed=False, force=False
        )
        return Reboot(self.workstation(), arguments, self._wait_limit(), say=self.ceph.acts.append)

    def _reboot(self, *names):
        with suppress(BlockedError, FailedError, RefusedError):
            reboot = self._rebooting(*names)
            reboot.carry_out(reboot.propose())

    def reboot_host(self, number):
        self._reboot(pick(self.ceph.machines, number))

    def killed_reboot(self, number):
        with self._killed_after(3 + number):
            self._reboot()

    def cancel_reboot(self, _number):
        with suppress(BlockedError, FailedError):
            self._rebooting().cancel()

    def recover(self, _number=0):
        workstation = self.workstation()
        recover = Recover(
            workstation=workstation,
            backup=None,
            declared_lost=(),
            timeout_seconds=0,
            print_line=self.ceph.acts.append,
        )
        with suppress(FailedError, choice.RefusedError):
            if not (plan := recover.propose()).blocked:
                recover.carry_out(plan, workstation.dependencies.owner)
                recover.end(plan, self.run())

    def killed_recovery(self, number):
        with self._killed_after(number):
            self.recover()

    def _request_move(self, wish):
        """Ask to pause, undo or resume the throttled backfill, if there is one."""
        if "move/current" in self.ceph.requests():
            self._store("move/wish", {"wish": wish})

    def pause_move(self, _number):
        self._request_move("pause")

    def undo_move(self, _number):
        self._request_move("undo")

    def resume_move(self, _number):
        self._request_move("resume")

    def other_workstation(self, _number):
        self._station = 1 - self._station

    # Edits. Made twice, each is undone.

    def _edit_limits(self, kind):
        limits = self.spec.setdefault("resources", {})
        if not limits.pop(kind, None):
            limits[kind] = {"limits": {"memory": "8Gi"}}

    def edit_mons(self, _number):
        self._edit_limits("mon")

    def edit_osds(self, _number):
        self._edit_limits("osd")

    def edit_mon_count(self, _number):
        self.spec["mon"]["count"] = 5 if self.spec["mon"]["count"] == 3 else 3

    def upgrade(self, _number):
        """Upgrade for good. The admin installs the packages, also on hosts that are off."""
        self.spec["cephVersion"] = {"image": f"example.test/ceph:v{NEW_VERSION}"}
        for machine in self.ceph.machines.values():
            machine.version = NEW_VERSION

    def convert(self, _number):
        """Switch the inventory from packages to containers, or back."""
        is_podman = self.ceph.runtime.has_containers
        self.ceph.runtime = Runtime.PACKAGES if is_podman else Runtime.PODMAN

    def rotate_keys(self, _number):
        keys = self.spec.setdefault("security", {"cephx": {"daemon": {}}})["cephx"]["daemon"]
        keys |= {"keyRotationPolicy": "KeyGeneration"}
        keys["keyGeneration"] = keys.get("keyGeneration", 1) + 1

    def pause_upgrade(self, _number):
        self._store("upgrade/pause", {"before": ""})

    def resume_upgrade(self, _number):
        if self.ceph.quorum():
            self.ceph.keys.pop(f"{stored_requests.PREFIX}upgrade/pause", None)

    # Hardware and time

    def add_host(self, _number):
        if (number := len(self.ceph.machines) + 1) <= _MOST_HOSTS:
            name = f"store-{number}"
            self.ceph.machines[name] = Machine(name, f"10.0.0.{number}", [Disk("sda")])
            self.ceph.machines[name].version = self.ceph.machines["store-1"].version

    def add_disk(self, number):
        machine = self.ceph.machines[pick(self.ceph.machines, number)]
        machine.disks.append(Disk(f"nvme{len(self.ceph.acts)}n1"))

    def host_fails(self, number):
        self.ceph.machines[pick(self.ceph.machines, number)].reachable = False

    def host_fails_after_look(self, number):
        self.ceph.meanwhile = partial(self.host_fails, number)

    def host_returns(self, number):
        unreachable = (
            name for name, machine in self.ceph.machines.items() if not machine.reachable
        )
        if name := pick(unreachable, number):
            self.ceph.boot(name)

    def disk_fails(self, number):
        """Let an OSD's disk die, unless it has a last copy: no orchestrator can help with that."""
        osd = pick(self.ceph.data.osds, number)
        if min(self.ceph.data.spare_copies([osd]).values()) > 0:
            machine = self.ceph.machines[self.ceph.data.osds[osd].host]
            machine.disks = [
                disk for disk in machine.disks if not disk.osd or disk.osd["id"] != osd
            ]
            if unit := machine.units.get(f"osd.{osd}"):
                unit.active = "failed"
            self.ceph.data.forget_data(osd)

    def stores_fail(self, number):
        """Let all mons but one of the quorum lose their stores, or their whole folders."""
        surviving_mon = pick(self.ceph.quorum(), number)
        if not surviving_mon:
            return
        for machine, mon in list(self.ceph.units("mon")):
            if mon.id == surviving_mon:
                continue
            if number % 2:
                del machine.units[f"mon.{mon.id}"]
            else:
                mon.store, mon.active = "broken", "failed"

    @contextmanager
    def _killed_after(self, acts):
        """Kill the command in the `with` block once it has made this number of acts."""
        self.ceph.kill_after = acts
        try:
            yield
        finally:
            self.ceph.kill_after = None

    def killed_run(self, number):
        with self._killed_after(number):
            self.run()

    def hours_pass(self, _number):
        self.ceph.wait(3 * 3600)
        promises.check_copies(self.ceph)

    def end(self):
        """End all faults, pauses and maintenances, run up to six times, and check the result."""
        self.ceph.meanwhile = None
        self.play([("host_returns", 0)] * _MOST_HOSTS + [("resume_move", 0)])
        self.play([("hours_pass", 0)])
        if not self.ceph.quorum() or any(
            machine.recovering for machine in self.ceph.machines.values()
        ):
            self.recover()
        self.resume_upgrade(0)  # it needs a quorum
        if any(key.startswith("reboot/") for key in self.ceph.requests()):
            self.cancel_reboot(0)
        for host in sorted(self.ceph.in_maintenance()):
            self._request(partial(host_requests.return_to_service, name=host))
        for dead in (unit for _, unit in self.ceph.units("osd") if unit.active == "failed"):
            self.ceph.keys.pop(f"{stored_requests.PREFIX}restart/osd.{dead.id}", None)
        for _ in range(6):
            if (result := self.run()).plan.converged and not result.failed:
                break
            self.ceph.wait(900)
        promises.check_end(self.ceph, result, self.spec["mon"]["count"])
        self.status()
        if result.plan.converged:
            listed = self.dependencies().statuses.status["overview"]["operations"]
            assert "restart" not in {operation["kind"] for operation in listed}, (
                "status lists a restart"
            )
