"""Simulated hosts with a filesystem, an object store and NFS servers, and a client of each.

The clients of S3 and NFS use any daemon that serves, as behind a load balancer. A daemon serves
some seconds after its start, and only with its key. The pools of these resources have no PGs.

A "look" gathers facts. `_assets` describes each thing that works now; `Living.act` fails the test
if a change by the orchestrator takes one away.
"""

import errno
from dataclasses import dataclass, field
from functools import partial

from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph.ceph_client import (
    CephError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster.cephfs import (
    filesystems,
)

from tests.fakes.machines import daemons
from tests.fakes.machines.commands import Client
from tests.fakes.machines.living import Living, TaskError
from tests.fakes.machines.mds_map import MdsMap
from tests.fakes.machines.pools import POOLS, REPLICATED

FATAL_OPTION = "rgw_thread_pool_size"
"""A simulated gateway that has this option runs, and never serves."""

# The prefix of the cephx user, by daemon type.
_USER_PREFIXES = {"mds": "mds.", "rgw": "client.rgw.", "nfs": "client.nfs-ganesha."}
_PROGRAMS = ("radosgw", "radosgw-admin", "ganesha.nfsd")
_START_SECONDS = 10


class MdsClient(Client):
    """Also answers the commands that concern MDS."""

    def ask_fs_dump(self):
        return self._cluster.mds_map.dump() if self._cluster.mds_map else super().ask_fs_dump()

    def ask_mds_ok_to_stop(self, ids):
        if not self._cluster.mds_map.is_ok_to_stop(ids):
            raise CephError(errno.EBUSY, "insufficient standby MDS daemons to stop these")

    def do_mds_fail(self, role_or_gid):
        """Make the MDS start anew, as a standby."""
        names_with_gid = [
            name for name, gid in self._cluster.mds_map.gids.items() if str(gid) == role_or_gid
        ]
        (mds,) = names_with_gid
        self._cluster.started.pop(f"mds.{mds}")


@dataclass(slots=True)
class Serving(Living):
    """Simulated hosts that also fail the test if an act cuts off a client of CephFS, S3 or NFS.

    `started` has the time at which each running MDS, gateway and NFS server began.

    `entries` has the description with which each of them was last set up.

    `has_unseen_failure` is true during a step if a host has failed since the look. Nothing asks
    again whether these daemons serve, so what their clients lose then is put down to the fault.

    `is_admin_asking` is true during `host maintenance`. An admin may give up the last gateway or
    NFS server, and is warned. Only for an MDS does Ceph have `ok-to-stop`.
    """

    VERSIONED = ("mon", "mgr", "osd", "mds", "rgw")

    mds_map: MdsMap | None = None
    started: dict[str, float] = field(default_factory=dict)
    misconfigured: set[str] = field(default_factory=set)
    entries: dict[str, dict] = field(default_factory=dict)
    has_unseen_failure: bool = False
    is_admin_asking: bool = False

    @property
    def client(self):
        return MdsClient(self)

    # What the clients get

    def _why_not_serving(self, unit):
        """Return why a daemon serves no clients, or "" if it does."""
        name = f"{unit.type}.{unit.id}"
        if f"{_USER_PREFIXES[unit.type]}{unit.id}" not in self.users:
            return "Ceph refuses its key"
        is_ready = self.clock - self.started.get(name, self.clock) >= _START_SECONDS
        return "" if is_ready and name not in self.misconfigured else "it does not answer"

    def serving(self, kind, without=()):
        """Return the ids of a type's daemons that serve, except on the hosts in `without`."""
        placed = (unit for host, unit in self.units(kind) if host.name not in without)
        return sorted(unit.id for unit in placed if not self._why_not_serving(unit))

    def clients_without(self, hosts):
        """List the clients that would be served if these hosts were switched off."""
        mds = self.serving("mds", without=hosts)
        gateways = self.serving("rgw", without=hosts)
        servers = self.serving("nfs", without=hosts)
        has_files = self.mds_map is not None and self.mds_map.can_serve_with(mds)
        served = {"CephFS": has_files, "S3": gateways, "NFS": has_files and servers}
        mons = (mon.id for host, mon in self.units("mon") if host.name in hosts)
        has_quorum = self.has_quorum_without(mons)
        return {f"the {name} client" for name in served if served[name] and has_quorum}

    def apply(self, variables, *, check=False):
        running = {name for name, machine in self.machines.items() if machine.reachable}
        if event := self.meanwhile:
            self.meanwhile = None
            event()
        self.has_unseen_failure = any(not self.machines[name].reachable for name in running)
        try:
            return Living.apply(self, variables, check=check)
        finally:
            self.has_unseen_failure = False

    def _assets(self):
        assets = Living._assets(self)
        if self.has_unseen_failure:
            return assets
        away = self.in_maintenance()
        served = self.clients_without(())
        promised = self.clients_without(away) if away else served
        if self.is_admin_asking:
            promised = promised & {"the CephFS client"}
        return {
            *assets,
            *served,
            *(f"{name}, without the hosts in maintenance" for name in promised),
        }

    def settle(self):
        Living.settle(self)
        placed = (pair for kind in _USER_PREFIXES for pair in self.units(kind))
        running = (
            f"{unit.type}.{unit.id}"
            for host, unit in placed
            if host.reachable and unit.active == "active"
        )
        self.started = {name: self.started.get(name, self.clock) for name in running}
        if self.mds_map and self.quorum():
            self.mds_map.follow(self.serving("mds"))

    # What a look sees

    def report(self, machine):
        report = Living.report(self, machine)
        for daemon, unit in zip(report["daemons"], machine.units.values(), strict=True):
            if unit.type in _USER_PREFIXES and unit.active == "active":
                daemon["not_serving"] = self._why_not_serving(unit)
                daemon["running_seconds"] = self.clock - self.started[f"{unit.type}.{unit.id}"]
        ports = [
            {"port": port, "daemon": name} for name, port in self.gateway_ports(machine).items()
        ]
        return {**report, "binaries": [*report["binaries"], *_PROGRAMS], "held_ports": ports}

    def gateway_ports(self, machine):
        """Return the port of each gateway that serves on this host."""
        gateways = (f"rgw.{gateway}" for gateway in self.serving("rgw"))
        return {name: self.entries[name]["port"] for name in gateways if name in machine.units}

    def view(self):
        view = Living.view(self)
        return {
            **view,
            "pools": [*view["pools"], *map(dict, self.pools.values())],
            "filesystems": self._filesystem_facts(),
            "gateways_with_peers": {},
        }

    def _filesystem_facts(self):
        pools = [{"pool": pool["id"], "pool_name": name} for name, pool in self.pools.items()]
        return filesystems.filesystems(self.client.ask_fs_dump(), {"pools": pools})

    # The roles

    def _operations(self, variables):
        if variables.playbook != "objects.yml":
            yield from Living._operations(self, variables)
            return
        roles = {"pools": self._pools, "mds": self._mds, "filesystems": self._filesystems_role}
        roles |= {"object_stores": lambda _variables: (), "rgw": self._rgw, "nfs": self._nfs}
        for role in variables.extra["object_roles"]:
            yield from roles[role](variables)

    def _pools(self, variables):
        return (partial(self.keep_pool, pool) for pool in variables.extra["pools_wanted"])

    def keep_pool(self, wanted):
        is_new = wanted["name"] not in self.pools
        Living.keep_pool(self, wanted)
        if is_new:
            identity = {"id": len(POOLS) + len(self.pools), "rule": REPLICATED.rule()["rule_name"]}
            self.pools[wanted["name"]] |= identity | {"min_size": REPLICATED.min_size}

    def _mds(self, variables):
        for setting in variables.extra.get("mds_settings", ()):
            yield partial(self.store.set, {**setting, "owned": False})
        yield from self._keep_filesystems(variables.extra.get("mds_alone", ()))
        yield from self._set_up("mds", "mds_daemons", variables)

    def _filesystems_role(self, variables):
        yield from self._keep_filesystems(variables.extra["filesystems_wanted"])
        yield from self._remove("mds", variables)
        for option in variables.extra.get("mds_removed_settings", ()):
            yield partial(self.store.remove, option)

    def _keep_filesystems(self, wanted):
        for filesystem in wanted:
            yield partial(self.keep_filesystem, filesystem)
            self._await(
                lambda spec=filesystem: filesystems.not_ready_reason(
                    spec, *self._filesystem_facts()
                )
            )

    def keep_filesystem(self, wanted):
        metadata = self.pools[wanted["metadata_pool"]]["id"]
        data = [self.pools[name]["id"] for name in wanted["data_pools"]]
        self.mds_map = self.mds_map or MdsMap(wanted["name"], metadata, data)
        for setting in ("max_mds", "standby_replay", "standbys_wanted"):
            setattr(self.mds_map, setting, wanted[setting])

    def _rgw(self, variables):
        yield from self._set_up("rgw", "rgw_daemons", variables)
        yield from self._remove("rgw", variables)

    def _nfs(self, variables):
        extra = variables.extra
        if extra.get("nfs_create_pool"):
            pool = {"name": ".nfs", "owner": "", "size": REPLICATED.size, "application": "nfs"}
            yield partial(self.keep_pool, pool)
        for cluster in extra.get("nfs_clusters", ()):
            yield partial(self._record, f"CephNFS/{cluster['name']}", cluster["record"])
            servers = {f"NfsServer/{server}": cluster["name"] for server in cluster["servers"]}
            yield partial(self.made.update, servers)
        for export in extra.get("nfs_exports", ()):
            name = f"NfsExport/{export['cluster']}{export['pseudo_path']}"
            yield partial(self._record, name, export["record"])
        yield from self._set_up("nfs", "nfs_servers", variables)
        yield from self._remove("nfs", variables)
        for server in extra.get("nfs_former_servers", ()):
            yield partial(self.made.pop, f"NfsServer/{server}", None)
            yield partial(self.users.discard, f"{_USER_PREFIXES['nfs']}{server}")

    def _record(self, name, record):
        """Note an NFS cluster or export as created, with its config hash and its pool's id."""
        self.made[name] = f"{record}-{self.pools['.nfs']['id']}"

    def _entries(self, variable, variables):
        """Yield each item of a list variable of the target hosts, with its host."""
        for host in variables.targets:
            for entry in variables.hosts[host].get(variable, ()):
                yield self.machines[host], entry

    def _set_up(self, kind, variable, variables):
        """Start daemons. Hosts work in parallel, so all are down before the first one serves."""
        mon_host = ",".join(mon["addrs"] for mon in variables.extra["ceph_mons"])
        for machine, _ in self._entries(variable, variables):
            yield partial(machine.conf.update, {"mon_host": mon_host})
        entries = list(self._entries(variable, variables))
        units = []
        for machine, entry in entries:
            yield partial(self.users.add, f"{_USER_PREFIXES[kind]}{entry['id']}")
            units.append(machine.daemon(kind, entry["id"], variables.extra["ceph_fsid"]))
            yield partial(self._start, machine, units[-1], entry, variables)
        if kind != "mds":  # the role filesystems waits for those
            self._await(partial(self._first_reason_not_serving, units))

    def _first_reason_not_serving(self, units):
        for unit in units:
            if reason := self._why_not_serving(unit):
                return reason
        return ""

    def _start(self, machine, unit, entry, variables):
        name = f"{unit.type}.{unit.id}"
        self.renew(machine, variables, name)
        daemons.start(self, machine, unit.type, unit.id, entry["record"])
        self.entries[name] = entry
        if FATAL_OPTION in entry.get("settings", ()):
            self.misconfigured.add(name)
        else:
            self.misconfigured.discard(name)

    def _remove(self, kind, variables):
        for machine, entry in self._entries(f"{kind}_removed", variables):
            yield partial(machine.stop, f"{kind}.{entry['id']}")
            yield partial(machine.forget, f"{kind}.{entry['id']}", "delete")
            yield partial(self.users.discard, f"{_USER_PREFIXES[kind]}{entry['id']}")

    def _await(self, blocker):
        """Wait once if `blocker()` returns a reason. Fail the task if it still does."""
        if blocker():
            self.wait(_START_SECONDS)
        if reason := blocker():
            raise TaskError(reason)

    def unit_of(self, user):
        """Return the name of the daemon that has this cephx user: `rgw.a` for `client.rgw.a`."""
        names = (
            f"{kind}.{user.removeprefix(prefix)}"
            for kind, prefix in _USER_PREFIXES.items()
            if user.startswith(prefix)
        )
        return next(names, user)
