"""A simulated Ceph: its quorum, and what `ceph_host_info` reports of it."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from orchestrator.model.mons import endpoints
from orchestrator.planning.users import caps
from tests.fakes.machines.hosts import Disk, Machine, Unit
from tests.fakes.mon_store import FakeConfigStore

NO_DASHBOARD = {"certificate": False, "users": [], "password": ""}


@dataclass(slots=True)
class Ceph:
    """The cluster of the simulated daemons, as playbooks see it.

    `members_in_map` is the monmap: each mon's address by its name. `lowest_quorum` logs whether the
    quorum was "kept" or "lost" when a mon stopped. `quorum_seen` is the last quorum, and
    `quorum_at` the time at which it formed. `kept_out_by` has for each mon the peers that reject
    it.

    `refusals` has for each OSD that may not stop the reason. At most `together` OSDs may stop at
    once, and `restarted` logs the batches. `asked` has the variables of the current playbook.
    `made` has the orchestrator's notes about the objects that it created, and `clients` the users
    that it owns.
    """

    machines: dict[str, Machine]
    members_in_map: dict[str, str] = field(default_factory=dict)
    osds: list[dict[str, Any]] = field(default_factory=list)
    store: FakeConfigStore = field(default_factory=FakeConfigStore)
    modules: set[str] = field(default_factory=set)
    available_modules: set[str] = field(default_factory=set)
    fsids: set[str] = field(default_factory=set)
    lowest_quorum: list[str] = field(default_factory=list)
    clock: float = 0.0
    quorum_seen: list[str] = field(default_factory=list)
    quorum_at: float = 0.0
    users: set[str] = field(default_factory=set)
    unlisted_mgrs: set[str] = field(default_factory=set)
    broken: set[str] = field(default_factory=set)
    """Hosts whose tasks fail."""

    deadly: bool = False
    """If true, every OSD that starts crashes, as it would with a memory limit that is too low."""

    caps: dict[str, dict[str, str]] = field(default_factory=dict)
    clients: set[str] = field(default_factory=set)
    inside: dict[str, str] = field(default_factory=dict)
    """The reason why a pool cannot be removed, by pool name."""

    dashboard: dict[str, Any] = field(default_factory=lambda: dict(NO_DASHBOARD))

    pools: dict[str, dict[str, Any]] = field(default_factory=dict)
    filesystems: dict[str, dict[str, Any]] = field(default_factory=dict)
    made: dict[str, str] = field(default_factory=dict)
    refusals: dict[int, str] = field(default_factory=dict)
    together: int = 1
    asked: Mapping[str, Any] = field(default_factory=dict)
    restarted: list[tuple[int, ...]] = field(default_factory=list)

    grudging: set[str] = field(default_factory=set)
    """The mons that, until they restart, reject any peer whose addresses change."""

    kept_out_by: dict[str, set[str]] = field(default_factory=dict)
    map_changed: float = 0.0
    restarted_mons: list[tuple[str, float]] = field(default_factory=list)
    """The restarted mons, each with the time of the last monmap change before its restart."""

    def time(self) -> float:
        return self.clock

    @property
    def config(self) -> dict[tuple[str, str], str]:
        return self.store.config

    def units(self, kind: str) -> Iterator[tuple[Machine, Unit]]:
        """Yield each daemon of this type with its host."""
        for machine in self.machines.values():
            for unit in machine.units.values():
                if unit.type == kind:
                    yield machine, unit

    def quorum(self) -> list[str]:
        """Return the names of the mons in quorum, or an empty list if they are no majority."""
        running = [
            unit.id
            for machine, unit in self.units("mon")
            if unit.active == "active" and machine.reachable and self._is_member(machine, unit)
        ]
        members = self.members_in_map or {
            entry["name"]: entry["addr"] for _, unit in self.units("mon") for entry in unit.monmap
        }
        accepted = [name for name in running if not self.kept_out_by.get(name)]
        present = [name for name in accepted if name in members]
        is_majority = 2 * len(present) > len(members)
        return present if is_majority else []

    def _is_member(self, machine: Machine, unit: Unit) -> bool:
        """Return whether the mon's address is in the monmap.

        The name is not enough, because an old mon store may have the name of a current mon.
        """
        addrs = self.members_in_map.get(unit.id)
        return addrs is None or endpoints.parse_ip_and_ports([addrs])[0] == machine.address

    def settle(self) -> None:
        """Form a quorum if a majority of the mons can reach each other.

        The monmap then has an epoch.
        """
        names = self.quorum()
        if names != self.quorum_seen:
            self.quorum_seen = names
            self.quorum_at = self.clock
        if not names:
            return
        running = [unit for _, unit in self.units("mon") if unit.id in names]
        if not self.members_in_map:
            self.members_in_map = {mon["name"]: mon["addrs"][0] for mon in running[0].monmap}
        for unit in running:
            unit.epoch = max(unit.epoch, 1)
            unit.monmap = self.monmap()

    def stop_for_restart(self, unit: Unit) -> None:
        """Stop a mon, and log whether the quorum survives. Other daemons are left alone."""
        if unit.type == "mon":
            unit.active = "inactive"
            self.lowest_quorum.append("kept" if self.quorum() else "lost")

    def require_consent(self, osds: Sequence[int]) -> None:
        """Assert that these OSDs may stop together."""
        assert not set(osds) & set(self.refusals), "refused, and about to be stopped"
        assert len(osds) <= self.together, "stopped together, and not allowed to be"

    def new_osd(self, machine: Machine, disk: Disk, ids: Sequence[int]) -> dict[str, Any]:
        """Add an OSD to the OSD map, and return the label for its disk."""
        label = {"id": len(self.osds), "uuid": f"00000000-0000-4000-8000-{len(self.osds):012}"}
        self.osds.append({**label, "up": True, "in": True})
        return label

    def monmap(self) -> list[dict[str, Any]]:
        return [
            {"name": name, "addr": endpoints.parse_ip_and_ports([addrs])[0], "addrs": [addrs]}
            for name, addrs in self.members_in_map.items()
        ]

    def speaker(self, names: Collection[str]) -> str:
        """Return the host that reports Ceph's state: the host of the leader, or of another mon."""
        quorum = self.quorum()
        host_by_mon = {
            unit.id: machine.name
            for machine, unit in self.units("mon")
            if machine.name in names and machine.reachable
        }
        return next((host_by_mon[mon] for mon in quorum if mon in host_by_mon), "")

    def leader(self) -> str:
        names = self.quorum()
        for machine, unit in self.units("mon"):
            if names and unit.id == names[0]:
                return machine.name
        return ""

    def _probing(self) -> set[str]:
        """Return the mons that their peers reject. If this prevents a quorum, return all mons."""
        rejected = {name for name, peers in self.kept_out_by.items() if peers}
        if rejected and not self.quorum():
            return set(self.members_in_map)
        return rejected

    def report(self, machine: Machine) -> dict[str, Any]:
        """Return the facts of one host."""
        report = machine.report()
        for daemon, unit in zip(report["daemons"], machine.units.values(), strict=True):
            if unit.type == "mon" and unit.active == "active":
                daemon["running_seconds"] = self.clock - unit.started
                daemon["monmap_age"] = self.clock - self.map_changed
                daemon["mon_state"] = "probing" if unit.id in self._probing() else ""
        return report

    def view(self) -> dict[str, Any]:
        """Return Ceph's own state, as `ceph_host_info` reports it under `cluster`."""
        running = [
            unit.id
            for machine, unit in self.units("mgr")
            if unit.active == "active" and machine.reachable
        ]
        mgrs = [name for name in running if name not in self.unlisted_mgrs]
        return {
            "fsid": next(iter(self.fsids)),
            "quorum_names": self.quorum(),
            "mons": [
                {"name": name, "rank": rank, "addrs": [addrs]}
                for rank, (name, addrs) in enumerate(self.members_in_map.items())
            ],
            "osds": [dict(osd) for osd in self.osds],
            "mgr": {
                "available": bool(mgrs),
                "active": mgrs[0] if mgrs else "",
                "standbys": mgrs[1:],
                "services": self.store.services(self.modules) if mgrs else {},
            },
            "mgr_modules": {
                "enabled": sorted(self.modules),
                "always_on": [],
                "available": sorted(self.available_modules),
            },
            **self._config_view(),
            "dashboard": dict(self.dashboard) if "dashboard" in self.modules else None,
            "auth": [
                {"entity": user, "caps": dict(self.caps.get(user) or _initial_caps(user))}
                for user in sorted(self.users | set(self.caps))
            ],
            "df": {"pools": {}},
            "failure_domains": [],
            "pools": [dict(pool) for pool in self.pools.values()],
            "crush_rules": [
                {"name": pool["rule"], "root": "default", "failure_domain": "host"}
                for pool in self.pools.values()
            ],
            "filesystems": [dict(filesystem) for filesystem in self.filesystems.values()],
            "made": dict(self.made),
            "status": {
                "health": {"status": "HEALTH_OK", "checks": {}},
                "quorum_age": self.clock - self.quorum_at,
                "pgmap": {"num_pgs": 0, "pgs_by_state": []},
            },
            "versions": {"mon": {"ceph version 20.2.4 (x) tentacle (stable)": 1}},
            **self._ok_to_stop(),
        }

    def _config_view(self) -> dict[str, Any]:
        stored = self.store.view()
        return {**stored, "owned": {**stored["owned"], "clients": sorted(self.clients)}}

    def _ok_to_stop(self) -> dict[str, Any]:
        """Simulate `ok-to-stop` for each OSD until one may stop, as `ceph_host_info` does."""
        waiting = self.asked.get("facts_restarting_osds", ())
        answers: list[dict[str, Any]] = []
        for osd in waiting:
            ok = osd not in self.refusals
            other_stoppable = [
                other for other in waiting if other not in self.refusals and other != osd
            ]
            osds = [osd, *other_stoppable][: self.together] if ok else []
            reason = self.refusals.get(osd, "")
            answers.append({"osd": osd, "ok": ok, "osds": osds, "reason": reason})
            if ok:
                break
        return {"ok_to_stop": answers} if waiting else {}

    def keep_pool(self, wanted: dict[str, Any]) -> None:
        """Create or update a pool, as the module `ceph_pool` does."""
        name = wanted["name"]
        new = {"id": len(self.pools) + 1, "name": name, "rule": name, "owner": wanted["owner"]}
        pool = self.pools.setdefault(name, new)
        pool["erasure_coded"] = bool(wanted.get("data_chunks"))
        pool["size"] = wanted.get("size") or wanted["data_chunks"] + wanted["coding_chunks"]
        pool["applications"] = sorted({*pool.get("applications", ()), wanted["application"]})
        pool["parameters"] = {**pool.get("parameters", {}), **wanted.get("parameters", {})}
        pool |= {key: wanted[key] for key in ("max_bytes", "max_objects") if key in wanted}

    def keep_filesystem(self, wanted: dict[str, Any]) -> None:
        """Create or update a filesystem, as the module `ceph_filesystem` does."""
        assert {wanted["metadata_pool"], *wanted["data_pools"]} <= set(self.pools)
        running = [unit.id for _, unit in self.units("mds") if unit.active == "active"]
        active = running[: wanted["max_mds"]]
        assert len(active) == wanted["max_mds"], "nobody serves it"
        self.filesystems[wanted["name"]] = {**wanted, "ranks": len(active), "active": active}

    def toggle(self, module: dict[str, Any]) -> None:
        """Enable or disable a mgr module."""
        if module["enabled"]:
            self.modules.add(module["name"])
        else:
            self.modules.discard(module["name"])
        self.store.restart(module["name"])

    def set_up_dashboard(self, wanted: dict[str, Any]) -> None:
        password = wanted.get("password")
        self.dashboard = {
            "certificate": self.dashboard["certificate"] or wanted["certificate"],
            "users": ["admin"],
            "password": self.store.digest(password) if password else self.dashboard["password"],
        }


def _initial_caps(user: str) -> Mapping[str, str]:
    """Return the caps with which a user is created."""
    return caps.CAPS.get(user) or caps.CAPS.get(user.partition(".")[0], {})
