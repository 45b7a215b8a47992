"""Simulated hosts whose cluster has data and a clock, and notices when an act does harm.

The real modules run against it wherever they talk only to Ceph. The other tasks are simulated.

A "look" gathers facts. An "act" is one change by the orchestrator, and goes through `Living.act`. A
"request" (or intent) is a JSON document that the orchestrator stores in the mons.
"""

import json
from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass, field, replace
from functools import partial
from itertools import count

from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph.ceph_client import (
    CephError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster import (
    key_rotation,
    restart_checks,
    stored_requests,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster.osds import (
    decommission_checks,
    decommission_commands,
    stoppable,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.placement import (
    placement_view,
    throttled_move,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.views import cluster_view
from ansible_collections.ceph_orchestrator.ceph.plugins.modules import (
    ceph_autoscaler,
    ceph_shutdown,
)

from orchestrator.model.daemons.containers import Runtime
from orchestrator.model.daemons.packages import Policy
from orchestrator.model.daemons.upgrade import ORDER
from orchestrator.model.facts import USUAL_QUERY, Lock
from orchestrator.model.outcome import Failure, Outcome
from tests.fakes.machines import containers, playbooks, rescue
from tests.fakes.machines.commands import Client
from tests.fakes.machines.placement import DESTROYED, WEIGHT_ONE, Osd, Placement, pg_name
from tests.fakes.machines.room import Machines

_VIEW_COMMANDS = ("osd dump", "osd tree", "osd crush rule dump", "df")
_VIEW_SECTIONS = ("osds", "crush_hosts", "crush_weights", "crush_rules", "failure_domains", "pools")
_PLAYBOOK_SECONDS = 4
_RESTART_SECONDS = 3
_BOOT_SECONDS = 30


class Killed(BaseException):
    """The run ends at once, and forgets everything."""


class TaskError(Exception):
    """A task fails."""


@dataclass(slots=True)
class Living(Machines):
    """Simulated hosts that fail the test if an act takes away something that worked.

    `meanwhile` is called between the next look and its act. The run is killed after `kill_after`
    more acts.

    `data` has the OSD map and the copies of each PG, `keys` the mons' config-key store, and
    `secrets` the cephx keys by user. `boots` counts each host's boots, and `booting` has the time
    at which a rebooting host is back.
    """

    VERSIONED = ("mon", "mgr", "osd")
    """The types of daemons that `ceph versions` lists."""

    data: Placement = field(default_factory=Placement)
    keys: dict[str, str] = field(default_factory=dict)
    secrets: dict[str, dict[str, str]] = field(default_factory=dict)
    boots: dict[str, int] = field(default_factory=dict)
    booting: dict[str, float] = field(default_factory=dict)
    meanwhile: Callable[[], None] | None = None
    after_act: Callable[[], None] = lambda: None
    kill_after: int | None = None
    runtime: Runtime = Runtime.UNSET
    acts: list[str] = field(default_factory=list)
    _question: dict | None = None
    _uuids: count = field(default_factory=count)

    @property
    def client(self):
        return Client(self)

    def members(self):
        """Return the hosts of the inventory, on which the admin installs the packages."""
        return tuple(
            replace(member, package_policy=Policy.UNMANAGED, runtime=self.runtime)
            for member in Machines.members(self)
        )

    def mgrs(self):
        return [mgr for host, mgr in self.units("mgr") if mgr.active == "active" and host.reachable]

    def has_quorum_without(self, mons):
        return 2 * len(set(self.quorum()) - set(mons)) > len(self.members_in_map)

    def requests(self):
        """Return the stored requests by name, such as `host/store-1`."""
        return {
            key.removeprefix(stored_requests.PREFIX): json.loads(text)
            for key, text in self.keys.items()
        }

    def in_maintenance(self):
        """Return the hosts for which a maintenance is stored."""
        return {
            request["host"]
            for request in self.requests().values()
            if request.get("goal") == "maintenance"
        }

    def is_away_on_purpose(self, host):
        """Return whether a maintenance of the host is stored, or its end is not carried out yet."""
        return self.requests().get(f"host/{host}", {}).get("goal") in {"maintenance", "return"}

    def works_without(self, hosts):
        """List what would still work if these hosts were switched off."""
        osds = [osd_id for osd_id, osd in self.data.osds.items() if osd.host in hosts]
        mons = (mon.id for host, mon in self.units("mon") if host.name in hosts)
        if not self.has_quorum_without(mons):
            return set()
        return {"the quorum", *(f"PG {pg_name(pg)}" for pg in self.data.active(osds))}

    def _assets(self):
        """Describe each thing that works now, and that no act may take away.

        A host in maintenance may be switched off at any moment, so what works without it counts.
        """
        promised = self.works_without(self.in_maintenance())
        return {
            *self.works_without(()),
            *(f"{name}, without the hosts in maintenance" for name in promised),
            *(
                f"the data of PG {pg_name(pg)}"
                for pg, spare in self.data.spare_copies().items()
                if spare >= 0
            ),
        }

    def act(self, name, change):
        """Let the orchestrator change something. That must cost nothing that worked before."""
        if self.kill_after is not None:
            self.kill_after -= 1
            if self.kill_after < 0:
                self.kill_after = None
                raise Killed
        before = self._assets()
        self.acts.append(name)
        change()
        self.settle()
        lost = sorted(before - self._assets())
        assert not lost, f"{name} has cost {'; '.join(reversed(lost[-4:]))}"
        self.after_act()

    def settle(self):
        """Bring the daemons' versions, the quorum and the OSD map in line with what runs."""
        for machine in self.machines.values():
            for unit in machine.units.values():  # a process keeps the version that it began with
                runs = machine.reachable and unit.active == "active"
                if unit.image is None:
                    unit.image = machine.image
                if not runs:
                    unit.version = ""
                elif not unit.version:
                    unit.version = unit.image or machine.version
        Machines.settle(self)
        running = (
            osd for host, osd in self.units("osd") if host.reachable and osd.active == "active"
        )
        if self.quorum():
            self.data.set_running({unit.osd_uuid for unit in running}, self.clock)

    def wait(self, seconds):
        """Advance the clock in steps, in which hosts boot, data recovers and the lock expires."""
        while seconds > 0:
            step = min(seconds, max(60, seconds / 8))
            seconds -= step
            self.clock += step
            for name in [name for name, end in self.booting.items() if end <= self.clock]:
                self.boot(name)
            self.settle()
            if self.quorum():
                self.data.pass_time(step, self.clock)
            if self.lock:
                left = self.lock["seconds_left"] - step
                self.lock = {**self.lock, "seconds_left": left} if left > 0 else None

    def stop_for_restart(self, unit):
        name = f"{unit.type}.{unit.id}"
        host = next(host for host, other in self.units(unit.type) if other is unit)
        pause = self.requests().get("upgrade/pause")
        types_to_come = ORDER[ORDER.index(unit.type) + 1 :]
        if pause is not None and pause.get("before") not in types_to_come and unit.version:
            assert unit.version == (unit.image or host.version), f"{name} is upgraded in a pause"
        self.act(f"the restart of {name}", lambda: setattr(unit, "active", ""))
        self.wait(_RESTART_SECONDS)

    def require_consent(self, osds):
        if not (answer := stoppable.check_restart(self.client, osds)).ok:
            raise TaskError(answer.reason)

    def new_osd(self, machine, disk, ids):
        osds = self.data.osds
        uuid = f"00000000-0000-4000-8000-{next(self._uuids):012}"
        number = ids[0] if ids else next(osd_id for osd_id in count() if osd_id not in osds)
        if ids:
            assert osds[number].uuid == DESTROYED, f"osd.{number} is there already"
            osds[number].uuid, osds[number].size = uuid, disk.size
            is_held = number in self.requests().get("move/current", {}).get("replaced", ())
            # If a throttled move holds it back, it begins with the smallest reweight above 0.
            osds[number].reweight = 1 / WEIGHT_ONE if is_held else 1.0
        else:
            weight = self.config.get(("osd", "osd_crush_initial_weight"), disk.size / 2**40)
            osds[number] = Osd(
                uuid, machine.name, disk.size, int(round(float(weight), 4) * WEIGHT_ONE)
            )
        osds[number].down_at, osds[number].out_from = self.clock, 0.0
        self.data.hosts.add(machine.name)
        self.data.changed()
        self.osds.append({"uuid": uuid})
        self.users |= {"client.admin", f"osd.{number}"}
        return {"id": number, "uuid": uuid}

    def report(self, machine):
        boot = f"{machine.name}-{self.boots.get(machine.name, 0)}"
        report = Machines.report(self, machine)
        for daemon, unit in zip(report["daemons"], machine.units.values(), strict=True):
            daemon.update(containers.report(machine, unit))
        return {
            **report,
            "containers": dict(machine.containers),
            "recovering": machine.recovering,
            "shutdown": machine.shutdown,
            "boot_id": boot,
        }

    def view(self):
        client = self.client
        basic_view = Machines.view(self)
        answers = {name: client.command(name) for name in _VIEW_COMMANDS}
        sections = cluster_view.build_sections(answers, [])
        stored = stored_requests.dump(client)
        states = decommission_checks.request_states(
            client, stored, answers["osd dump"], basic_view["mgr"]
        )
        return {
            **basic_view,
            **{name: sections[name] for name in _VIEW_SECTIONS},
            **placement_view.sections(
                client, self._question, is_moving="move/current" in self.requests()
            ),
            "status": basic_view["status"] | client.command("status") | {"health": self._health()},
            "osd_flags": sections["osd_flags"],
            "versions": self._versions(),
            "ciphers": ["aes"],
            "required_osd_release": "tentacle",
            "intents": stored_requests.parse(stored),
            "request_states": states,
            "ok_to_stop": self._stop_answers(),
        }

    def _stop_answers(self):
        waiting = self.asked.get("facts_restarting_osds", ())
        return stoppable.check_until_ok(self.client, waiting, 1, 60) if waiting else None

    def _health(self):
        failed = {
            "MON_DOWN": len(self.quorum()) < len(self.members_in_map),
            "PG_AVAILABILITY": len(self.data.active()) < len(self.data.copies),
        }
        checks = {code: {"severity": "HEALTH_WARN"} for code in failed if failed[code]}
        return {"status": "HEALTH_WARN" if checks else "HEALTH_OK", "checks": checks}

    def _versions(self):
        def counted(*kinds):
            units = (unit for kind in kinds for _, unit in self.units(kind))
            return dict(
                Counter(f"ceph version {unit.version} (x)" for unit in units if unit.version)
            )

        kinds = self.VERSIONED
        return {**{kind: counted(kind) for kind in kinds}, "overall": counted(*kinds)}

    def observe(self, query=USUAL_QUERY):
        self.wait(_PLAYBOOK_SECONDS)
        self._question = query.placement_question
        try:
            return Machines.observe(self, query)
        finally:
            self._question = None

    def apply(self, variables, *, check=False):
        assert not check
        if event := self.meanwhile:
            self.meanwhile = None
            event()
        self.wait(_PLAYBOOK_SECONDS)
        extra = variables.extra
        names = [str(name) for name in variables.hosts]
        self.asked = extra
        failures = ()
        needed_hosts = list(variables.targets)
        if extra.get("ceph_admin_host"):
            needed_hosts.append(extra["ceph_admin_host"])
        if not all(self.machines[name].reachable for name in needed_hosts):
            unreachable = Failure(host=needed_hosts[0], task="", message="down", unreachable=True)
            return Outcome(ok=False, run="0", playbook=variables.playbook, failures=(unreachable,))
        if "lock_id" in extra:
            if self.lock and self.lock["id"] != extra["lock_id"]:
                holder = Lock(**self.lock)
                return Outcome(ok=False, run="0", playbook=variables.playbook, foreign_lock=holder)
            owner = {"owner": extra["lock_owner"], "id": extra["lock_id"]}
            self.lock = {**owner, "seconds_left": extra["lock_seconds"]}
        answers = None
        try:
            began = self.clock
            answers = self._play(variables)
            self._record_upgrade_time(extra, began)
            if extra.get("lock_release_hosts"):
                self.lock = None
        except (CephError, TaskError, decommission_commands.RefusedError) as error:
            failures = (Failure(host=needed_hosts[0], task="a task", message=str(error)),)
        return replace(self._outcome(variables.playbook, names, failures), recovery=answers or {})

    def _record_upgrade_time(self, extra, began):
        """Store when the daemons of a type were upgraded, as `unlock.yml` does."""
        if name := extra.get("upgrade_times_name"):
            earlier = extra["upgrade_times"]
            times = {
                "began": earlier.get("began", began),
                "ended": self.clock,
                "seconds": earlier.get("seconds", 0) + self.clock - began,
                "daemons": earlier.get("daemons", 0) + len(extra["upgrade_daemons"]),
            }
            self.keys[stored_requests.PREFIX + name] = json.dumps(times)

    def _outcome(self, playbook, names, failures):
        if playbook == "reboot.yml":  # it ends before its hosts go down, and gathers no facts
            names = []
        return Machines._outcome(self, playbook, names, failures)

    def _play(self, variables):
        """Simulate one playbook. Only `recover.yml` returns something: its hosts' answers."""
        extra = variables.extra
        plays = {
            "retirement.yml": self._retire,
            "request.yml": self._request,
            "wipe.yml": self._wipe,
            "shutdown.yml": self._set_shutdown_flags,
            "reboot.yml": self._reboot,
            "upgrade.yml": self._upgrade,
            "keys.yml": self._rotate,
            "image.yml": partial(containers.play, self),
            "recover.yml": partial(rescue.play, self),
        }
        if variables.playbook in plays:
            return plays[variables.playbook](variables)
        if "restart_daemon" in extra:
            daemons = [extra["restart_daemon"], *extra["restart_other_osds"]]
            self._restart(variables.targets[0], daemons, asks=extra["restart_asks"])
        elif "shutdown" in extra.get("object_roles", ()):
            for name in variables.targets:
                self.machines[name].shutdown = ""
                self.boot(name)
        elif "move_action" in extra:
            self._move(extra)
        else:
            self._run_roles(variables)
        return None

    def _run_roles(self, variables):
        for name in variables.extra.get("mon_need_consent", ()):
            self._require_stoppable(f"mon.{name}")
        mons = (
            mon
            for host_vars in variables.hosts.values()
            for mon in host_vars.get("mon_daemons", ())
        )
        mons_exist = [
            f"mon.{mon['id']}" in self.machines[variables.targets[0]].units for mon in mons
        ]
        if self.fsids and not (self.quorum() or any(mons_exist)):
            raise TaskError("the mons do not answer")
        self._keep_autoscaler(variables.extra.get("config_autoscaler"))
        renewed = variables.extra.get("ceph_renewed", ())
        for host in variables.targets:
            machine = self.machines[host]
            for name in machine.units.keys() & set(renewed):
                unit = machine.units[name]
                if unit.type == "mon" and unit.id not in self.members_in_map:
                    unit.image = machine.image  # the role renews it before it joins
        for operation in self._operations(variables):
            self.act(f"a task of {variables.playbook}", operation)
        for name in (*variables.extra.get("upgrade_daemons", ()), *renewed):
            for host in variables.targets:
                self.renew(self.machines[host], variables, name)

    def _operations(self, variables):
        return playbooks.operations(self, variables)

    def renew(self, machine, variables, name):
        """Restart a daemon if the step gives it another version or runtime."""
        unit = machine.units.get(name)
        is_renewed = name in variables.extra.get("ceph_renewed", ())
        is_in_step = is_renewed or name in variables.extra.get("upgrade_daemons", ())
        if not unit or not is_in_step:
            return
        runs_other_version = unit.version not in {"", machine.programs}
        if runs_other_version or (is_renewed and unit.image != machine.image):
            unit.image = machine.image if is_renewed or unit.image else ""
            self._start_again(unit)

    def unit_of(self, user):
        """Return the name of the daemon that has this cephx user."""
        return user

    def _keep_autoscaler(self, state):
        """Hold or release the PG autoscaler, if the step gives a state for it."""
        if not state:
            return
        hold = ceph_autoscaler.observe(self.client)
        if hold and (wanted := ceph_autoscaler.wanted(hold, state)) != hold:
            ceph_autoscaler.apply(self.client, wanted)

    def _upgrade(self, variables):
        extra = variables.extra
        if extra["upgrade_consent_osds"]:
            self.require_consent(extra["upgrade_consent_osds"])
        for name in extra.get("mon_need_consent", ()):
            self._require_stoppable(f"mon.{name}")
        for host, names in extra["upgrade_daemons_by_host"].items():
            for name in names:
                unit = self.machines[host].units[name]
                if unit.image:
                    unit.image = self.machines[host].image
                self._start_again(unit)

    def _rotate(self, variables):
        """Simulate `keys.yml`, without keyring files and without handing keys to daemons."""
        settings = {key.removeprefix("keys_"): value for key, value in variables.extra.items()}
        client, group, generation = self.client, settings["group"], settings["generation"]
        if settings["awaited"]:
            self._require_stoppable(settings["awaited"], *settings["other_osds"])
        key_rotation.begin(client, group, settings["users"], generation)
        for host in variables.targets:
            units = self.machines[host].units
            for name in sorted(units.keys() & {*map(self.unit_of, settings["restarts"])}):
                self._start_again(units[name])
        for user in settings["users"]:
            key_rotation.commit(client, user, live=False)
        for name in settings["users"] or [settings["awaited"]]:
            if not name:
                continue
            if settings["only_hosts"]:
                key_rotation.record_hosts(client, group, name, settings["only_hosts"])
            else:
                key_rotation.record_done(client, group, name, generation)
        key_rotation.finish_groups(client, settings["groups"], generation)

    def _start_again(self, unit):
        if unit.active == "active":
            self.stop_for_restart(unit)
        if unit.active == "failed":
            raise TaskError(f"{unit.type}.{unit.id} is not back after its restart")
        unit.active = "active"
        self.settle()

    def _reboot(self, variables):
        for name in variables.targets:
            self.act(f"the reboot of {name}", partial(self._go_down, name))

    def _request(self, variables):
        for name, request in variables.extra["requests_stored"].items():
            stored_requests.put(self.client, name, request)
        for name in variables.extra["requests_removed"]:
            stored_requests.remove(self.client, name)

    def _wipe(self, variables):
        """Wipe the disks of destroyed OSDs. The module refuses one on which an OSD runs."""
        command_from = partial(decommission_commands.DecommissionCommand, self.client, check=False)
        for name, host_vars in variables.hosts.items():
            machine = self.machines[name]
            for osd in (
                *host_vars.get("retirement_wiped", ()),
                *host_vars.get("retirement_foreign", ()),
            ):
                units = (unit for unit in machine.units.values() if unit.active == "active")
                assert osd["uuid"] not in {unit.osd_uuid for unit in units}, (
                    "a running OSD is wiped"
                )
                for disk in machine.disks:
                    if disk.osd and disk.osd["uuid"] == osd["uuid"]:
                        self.act(f"the wipe of {disk.name}", partial(disk.clear, disk.osd["fsid"]))
                if "key" in osd:
                    decommission_commands.ACTIONS["wiped"](command_from({**osd, "action": "wiped"}))

    def _set_shutdown_flags(self, variables):
        """Simulate the stages of `shutdown.yml` that talk to Ceph."""
        extra = variables.extra
        if extra["shutdown_cluster_state"] == "begun":
            ceph_shutdown.begin(self.client, extra["shutdown_note"], check=False)
        elif extra["shutdown_cluster_state"] == "ended":
            ceph_shutdown.end(self.client, extra["shutdown_osds"], 0, check=False)
        elif not self.quorum():
            raise TaskError("the mons have no quorum")

    def _go_down(self, name):
        self.machines[name].reachable = False
        self.booting[name] = self.clock + _BOOT_SECONDS

    def boot(self, name):
        machine = self.machines[name]
        machine.reachable = True
        self.boots[name] = self.boots.get(name, 0) + 1
        self.booting.pop(name, None)
        for unit in machine.units.values():
            if unit.active != "failed":
                unit.active = "active" if unit.enabled and not machine.shutdown else "inactive"

    def _require_stoppable(self, *daemons):
        """Fail the task if the product's own check objects to stopping these daemons together."""
        if reason := restart_checks.restart_blocker(self.client, daemons):
            raise TaskError(reason)

    def _retire(self, variables):
        """Simulate `retirement.yml`. If one of its checks objects, it changes nothing."""
        command_from = partial(decommission_commands.DecommissionCommand, self.client, check=False)
        if any(
            command_from(fields).objection()
            for fields in variables.extra.get("retirement_checked", ())
        ):
            return
        for name, host_vars in variables.hosts.items():
            self.stop_osds(self.machines[name], host_vars)
        for fields in variables.extra.get("retirement_orders", ()):
            decommission_commands.ACTIONS[fields["action"]](command_from(fields))

    def stop_osds(self, machine, host_vars):
        for unit in host_vars.get("retirement_units", ()):
            key = f"osd.{unit['id']}"
            self.act(f"the stop of {key}", partial(machine.stop, key))
            self.act(f"the removal of {key}", partial(machine.forget, key, unit["data"]))

    def _restart(self, host, daemons, *, asks):
        """Carry out requested restarts. OSDs are checked beforehand only if `asks` is true."""
        units = [self.machines[host].units[daemon] for daemon in daemons]
        if any(unit.active == "active" and (asks or unit.type != "osd") for unit in units):
            self._require_stoppable(*daemons)
        for daemon, unit in zip(daemons, units, strict=True):
            self._start_again(unit)
            stored_requests.remove(self.client, f"restart/{daemon}")

    def _move(self, extra):
        move = throttled_move.Move(self.client, check=False)
        move.state.share, move.state.hours = extra["move_share"], extra["move_hours"]
        if extra["move_action"] == "hold":
            move.hold(extra["move_replaced"])
        else:
            move.advance()
