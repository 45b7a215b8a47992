"""Shuts the whole cluster down, and starts it again. Either can be repeated if it is cut off."""

import json
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import timedelta
from typing import Any, Protocol

from orchestrator.ansible.arguments import variables
from orchestrator.ansible.arguments.variables import Variables
from orchestrator.model import shutdown_note
from orchestrator.model.daemons import roster, supervisor
from orchestrator.model.facts import DaemonType, Facts
from orchestrator.model.formats.numbers import is_whole
from orchestrator.model.formats.raw import mapping_at, text_at
from orchestrator.model.formats.times import timestamp
from orchestrator.model.names import Fsid, HostName
from orchestrator.model.plan import Layout
from orchestrator.planning.shutdown import STAGES
from orchestrator.shared.wording import join_limited
from orchestrator.workstation import shells
from orchestrator.workstation.on_hosts import Workstation
from orchestrator.workstation.procedures import BlockedError, mon_playbooks

PLAYBOOK = "shutdown.yml"
_FINAL_STATES = frozenset({"stopped", "failed"})
_SERVICE_USERS = ("client.crash", "client.ceph-exporter", "client.nfs", "client.rgw.")
_MIRROR_USERS = ("client.rbd-mirror.", "client.fs-mirror", "client.cephfs-mirror.")


class Daemons(Protocol):
    """The daemons of the cluster, under the supervisor of their platform."""

    def hold(self, note: str) -> None:
        """Keep all daemons from starting, and note that where it can be read without a quorum."""

    def stop(self, types: Sequence[DaemonType]) -> None: ...

    def start(self, types: Sequence[DaemonType]) -> None: ...

    def let_go(self) -> None:
        """Remove the note of `hold`, so that daemons may start again."""


@dataclass(frozen=True, slots=True)
class OnHosts:
    """The daemons on the hosts that answered. `facts` are from before the command."""

    workstation: Workstation
    facts: Facts

    def hold(self, note: str) -> None:
        self._run("held", types=(), shutdown_note=note)

    def stop(self, types: Sequence[DaemonType]) -> None:
        self._run("stopped", types)

    def start(self, types: Sequence[DaemonType]) -> None:
        self._run("started", types)

    def let_go(self) -> None:
        self._run("started", types=())

    def _run(self, state: str, types: Sequence[DaemonType], **more_variables: object) -> None:
        """Run a stage on the hosts with daemons of these types, or with any if `types` is empty."""
        hosts = {}
        for host in self.facts.hosts.values():
            daemons = [daemon for daemon in host.daemons if not types or daemon.type in types]
            if daemons:
                units = {supervisor.unit_name(daemon): str(daemon.type) for daemon in host.daemons}
                hosts[host.name] = {"shutdown_units": units}
        extra = {"shutdown_state": state, "shutdown_types": [*map(str, types)], **more_variables}
        stage = Variables(
            playbook=PLAYBOOK,
            targets=tuple(hosts),
            hosts=hosts,
            extra={"ceph_targets": "ceph_targets", **extra},
        )
        if hosts:
            _run_stage(self.workstation, stage)


@dataclass(frozen=True, slots=True, kw_only=True)
class Power:
    """A shutdown or a start. `facts` are from before it, and `say` reports each stage."""

    workstation: Workstation
    facts: Facts
    daemons: Daemons
    wait_seconds: float
    say: Callable[[str], None]

    @property
    def note(self) -> str:
        return shutdown_note.read(self.workstation.cluster.annotations, self.facts)

    @property
    def unreachable(self) -> list[HostName]:
        return [host.name for host in self.facts.hosts.values() if not host.reachable]

    def shut_down(self) -> None:
        """Stop all daemons. Without a quorum no flag can be set, but no data can move either."""
        dependencies = self.workstation.dependencies
        name = dependencies.owner.name if self.facts.platform.has_inventory else "an admin"
        note = self.note or f"by {name} at {timestamp(dependencies.now())}"
        if self.facts.cluster:
            self.say("setting noout, norebalance, nobackfill and norecover")
            self._run_ceph_stage("begun", shutdown_note=note)
        self.daemons.hold(note)
        for types in STAGES:
            self._announce("stopping", types)
            self.daemons.stop(types)

    def start(self) -> None:
        """Start the daemons that ran before. Unset the flags once the reachable OSDs are up."""
        gateways, mds, osds, mons = STAGES
        self._announce("starting", mons)
        self.daemons.start(mons)
        self._run_ceph_stage("answering")
        self._announce("starting", osds)
        self.daemons.start(osds)
        self.say("waiting for the OSDs, and then unsetting the flags")
        ids = [int(osd.id) for _, osd in self.facts.daemons(DaemonType.OSD) if is_whole(osd.id)]
        self._run_ceph_stage("ended", shutdown_osds=ids)
        for types in (mds, gateways):
            self._announce("starting", types)
            self.daemons.start(types)
        self.daemons.let_go()

    def let_go(self) -> None:
        """End the hold without waiting for anything, so that a recovery can start mons."""
        self.daemons.start([kind for types in STAGES for kind in types])
        self.daemons.let_go()

    def wait_until_serving(self) -> list[str]:
        """Wait for the daemons that were started, and return those that do not serve."""
        dependencies, key = self.workstation.dependencies, self.workstation.cluster.key
        deadline = dependencies.now() + timedelta(seconds=self.wait_seconds)
        while True:
            dependencies.cache.facts.pop(key, None)
            facts = mon_playbooks.gather_facts(self.workstation)
            idle = [row for row in roster.rows(facts) if row.host and not row.serves]
            if dependencies.now() >= deadline or all(row.state in _FINAL_STATES for row in idle):
                return [row.name for row in idle]
            dependencies.pause(1.0)

    def require_enough_mons(self) -> None:
        """Raise BlockedError if the hosts that are on could not form a quorum."""
        present = {mon.id for _, mon in self.facts.daemons(DaemonType.MON)}
        monmaps = (mon.monmap for _, mon in self.facts.daemons(DaemonType.MON))
        members = {member.name for monmap in monmaps for member in monmap}
        present |= self.workstation.cluster.spec.mon.external_ids
        if self.unreachable and 2 * len(present & members) <= len(members):
            raise BlockedError(
                f"refused: too few mons for a quorum are on hosts that answer; switch on "
                f"{join_limited(self.unreachable)}, or if they are lost, use "
                "`orchestrator start --without-quorum` and then `orchestrator recover`"
                "\nnothing was changed"
            )

    def _announce(self, verb: str, types: Sequence[DaemonType]) -> None:
        counts = ((kind, len(self.facts.daemons(kind))) for kind in types)
        if text := ", ".join(f"{count} {kind}" for kind, count in counts if count):
            self.say(f"{verb} {text}")

    def _run_ceph_stage(self, state: str, **more_variables: object) -> None:
        """Send Ceph's commands from a host with a mon. In Kubernetes, any node stands for a pod."""
        mon_hosts = [host.name for host, _ in self.facts.daemons(DaemonType.MON)]
        reachable = (host.name for host in self.facts.hosts.values() if host.reachable)
        host = next(iter((*mon_playbooks.hosts_in_quorum(self.facts), *mon_hosts, *reachable)))
        fsids = (mon.fsid for _, mon in self.facts.daemons(DaemonType.MON))
        fsid = next((fsid for fsid in fsids if fsid), Fsid(""))
        stage = variables.for_admin_host(
            Layout(fsid=fsid, admin_host=host),
            PLAYBOOK,
            ceph_targets="ceph_targets",
            shutdown_cluster_state=state,
            shutdown_wait=self.wait_seconds,
            **more_variables,
        )
        _run_stage(self.workstation, stage)


def _run_stage(workstation: Workstation, stage: Variables) -> None:
    with workstation.interruption.catch_signals():
        outcome = workstation.apply_unlocked(stage)
    mon_playbooks.require_ok(workstation, outcome, "the same command goes on from here")


def connected_clients(shell: shells.Shell, facts: Facts) -> list[str]:
    """Name the clients that have a session with a mon, apart from the cluster's own daemons.

    It asks twice, because the commands that ask have sessions too.
    """
    commands = {
        mon: shell.as_admin(("ceph", "tell", f"mon.{mon}", "sessions"))
        for mon in (facts.cluster.quorum_names if facts.cluster else ())
    }
    first, errors = shells.outputs(commands, lambda mon: commands[mon])
    second, later_errors = shells.outputs(first, lambda mon: commands[mon])
    lasting_sessions = set(_clients(first.values())) & set(_clients(second.values()))
    unknown = (f"those of mon.{mon} ({why})" for mon, why in (errors | later_errors).items())
    return [*sorted({name for name, _ in lasting_sessions}), *unknown]


def _clients(outputs: Iterable[str]) -> Iterator[tuple[str, object]]:
    """Yield the name and the nonce of each application's session."""
    for session in (session for text in outputs for session in _sessions(text)):
        user = text_at(session, "entity_name")
        address = mapping_at(session, "socket_addr")
        if user.startswith("client.") and not user.startswith((*_SERVICE_USERS, *_MIRROR_USERS)):
            yield f"{user} at {text_at(address, 'addr').rpartition(':')[0]}", address.get("nonce")


def _sessions(text: str) -> Iterator[Mapping[str, Any]]:
    try:
        yield from (session for session in json.loads(text) if isinstance(session, dict))
    except ValueError:
        return
