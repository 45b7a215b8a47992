"""The steps that recover a cluster without mon quorum, on a host with systemd.

Each step is safe to repeat. Messages for the user are collected in `notes`.
"""

from __future__ import annotations

import ipaddress
import json
import time
from contextlib import suppress
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any

from ..ceph import keyring
from ..ceph.ceph_client import CephError
from ..cluster import cluster
from ..common import layout, managed_file, program
from ..common.managed_file import HostError, ManagedFile
from ..conf import ceph_conf
from ..daemon import container_setup, found_daemons, removal
from ..mon import mon_store, monmap
from ..shared import polling
from ..systemd import systemctl, unit_states
from ..systemd.supervisor import SUPERVISOR
from . import host_state, osd_maps, private_mon, rebuild, stores, users

if TYPE_CHECKING:
    from collections.abc import Callable, Mapping, Sequence
    from pathlib import Path

_STOP_SECONDS = 15.0
_POLL_SECONDS = 0.2
_MON_ADDRESS_OPTIONS = ("mon_addr", "public_addr", "public_addrv")


@dataclass
class Steps:
    """Has one method for each recovery step. `params` are the arguments of `ceph_recovery`.

    `scratch` is a temporary folder. `unserved` is set if not all PGs became active in time.
    """

    params: Mapping[str, Any] = field(repr=False)
    scratch: Path
    notes: list[str] = field(default_factory=list)
    unserved: bool = False

    def aside(self) -> None:
        """Stop and disable the given mons, and rename their data folders."""
        _refuse_quorum()
        for name in self.params["mons"]:
            self._put_aside(name)

    def stop(self) -> None:
        """Stop the daemons other than mons and `kept_osds`, and point ceph.conf at the new mon."""
        _refuse_quorum()
        untouched_units = {
            SUPERVISOR.unit("osd", str(number)) for number in self.params["kept_osds"]
        }
        _stop([unit for unit in _non_mon_units() if unit not in untouched_units])
        self._point_conf_at_mon()

    def export(self) -> None:
        """Write the OSD maps of one OSD to an archive."""
        uuid = self.params["osd"]
        osd = host_state.find_osd(self.params["fsid"], uuid)
        passphrase = self.params["passphrases"].get(uuid, "")
        managed_file.make_folder(str(host_state.MAPS.parent), "root", 0o755)
        osd_maps.export(osd, passphrase, self.scratch, host_state.MAPS)
        host_state.MAPS.chmod(0o644)  # Ansible streams a file only if it needs no sudo for it

    def reduce(self) -> None:
        """Back up a surviving mon's store, make it the only mon in its monmap, and start it."""
        name = self.params["mon"]
        folder = found_daemons.data_dir("mon", name)
        copy = self.scratch / "copy"
        _refuse_quorum()
        _stop([SUPERVISOR.unit("mon", name)])
        program.run(["cp", "--archive", f"{folder}/.", str(copy)], stores.SECONDS)
        stores.chown_and_sync(copy)
        saved = copy.rename(removal.path_for_removed_data(folder, self.params["fsid"]))
        self.notes.append(f"the store of mon.{name} was copied to {saved}")
        self._write_state_file(self.notes)
        try:
            stores.reduce_to_one(folder, name, self.params["addrs"])
        finally:
            stores.chown_and_sync(folder)
        self._start_mon()

    def rebuild(self) -> None:
        """Build a new mon store from the exported OSD maps, and start a mon with it."""
        params, name = self.params, self.params["mon"]
        # The mon's data folder depends on whether it runs in a container or from packages.
        folder = container_setup.target_place("mon", name, params["fsid"]).folder
        new_store = self.scratch / "new"
        _refuse_quorum()
        _stop([SUPERVISOR.unit("mon", name)])
        # The sources are a backup or the old store, and the keys that were found on the hosts.
        sources = rebuild.collect_sources(params, folder, self.scratch)
        users_by_name, notes = rebuild.build_store(
            host_state.MAPS, new_store, name, params["addrs"], sources
        )
        stores.chown_and_sync(new_store)
        _write_keyring(cluster.ADMIN_KEYRING, [users_by_name["client.admin"]])
        _write_keyring(cluster.MON_KEYRING, [users_by_name[entity] for entity in users.ESSENTIAL])
        self._write_state_file(notes)
        self.notes.extend(notes)
        self._put_aside(name)
        folder.parent.mkdir(parents=True, exist_ok=True)
        new_store.rename(folder)
        self._start_mon()

    def networks(self) -> None:
        """Update the network options in the config database."""
        with cluster.connect(self.params) as client:
            for option in client.command("config dump"):
                name = option["name"]
                who = "/".join(filter(None, (option["section"], option["mask"])))
                value = self._value_after_move(name, option["value"])
                if value is None:
                    client.command("config rm", who=who, name=name)
                elif value != option["value"]:
                    client.command("config set", who=who, name=name, value=value)

    def start(self) -> None:
        """Start the enabled daemons other than mons, if they are stopped."""
        host_state.MAPS.unlink(missing_ok=True)
        enabled = {name: unit for name, unit in _non_mon_units().items() if unit.enabled}
        idle = [name for name, unit in enabled.items() if unit.active in ("inactive", "failed")]
        systemctl.restart(idle, wait=False)

    def serve(self) -> None:
        """Wait until all PGs are active. Set `unserved` on timeout."""
        with cluster.connect(self.params) as client:
            # Ask the mgr, because the mon still has PG states from before the outage until a mgr
            # sends new ones.
            def are_pgs_active() -> bool:
                with suppress(CephError):
                    pg_stat = client.command("pg stat", target="mgr")
                    states = pg_stat["pg_summary"]["num_pg_by_state"]
                    return all("active" in state["name"].split("+") for state in states)
                return False

            self.unserved = not _wait(are_pgs_active, self.params["wait"])

    def end(self) -> None:
        """Collect the stored messages, and delete the recovery's state file."""
        self.notes.extend(host_state.unfinished_recovery(self.params["fsid"]).get("notes", ()))
        host_state.STATE_FILE.unlink(missing_ok=True)

    def _write_state_file(self, notes: Sequence[str]) -> None:
        fsid = self.params["fsid"]
        earlier_notes = host_state.unfinished_recovery(fsid).get("notes", ())
        record = {"fsid": fsid, "notes": list(dict.fromkeys((*earlier_notes, *notes)))}
        managed_file.write(ManagedFile(str(host_state.STATE_FILE), json.dumps(record)))

    def _put_aside(self, name: str) -> None:
        """Stop and disable a mon, and rename its data folder so that it remains as a backup."""
        folder = found_daemons.data_dir("mon", name)
        unit = SUPERVISOR.unit("mon", name)
        _stop([unit])
        systemctl.run("disable", [unit])
        if folder.exists():
            saved = folder.rename(removal.path_for_removed_data(folder, self.params["fsid"]))
            self.notes.append(f"the folder of mon.{name} is now {saved}")

    def _start_mon(self) -> None:
        name = self.params["mon"]
        self._point_conf_at_mon()
        unit = SUPERVISOR.unit("mon", name)
        start_time = time.time()
        # If the mon runs in a container, create its missing folders, units and scripts.
        container_setup.ensure([layout.find_daemon("mon", name)])
        systemctl.restart([unit])
        systemctl.run("enable", [unit])
        if not _wait(
            lambda: private_mon.is_leader(monmap.admin_socket_path(name)), self.params["wait"]
        ):
            raise HostError(f"mon.{name} has no quorum: {systemctl.journal_tail(unit, start_time)}")

    def _point_conf_at_mon(self) -> None:
        """Write the recovered mon's address into ceph.conf, and adapt the network options."""
        settings = {"global": {"fsid": self.params["fsid"], "mon_host": self.params["addrs"]}}
        removed: dict[str, list[str]] = {}
        for section, options in ceph_conf.parse(managed_file.read(cluster.CONF)).items():
            for name, old in options.items():
                new = self._value_after_move(name, old)
                if section == f"mon.{self.params['mon']}" and name in _MON_ADDRESS_OPTIONS:
                    new = self.params["addrs"] if name == "public_addrv" else self._address
                if new is None:
                    removed[section] = [name]
                elif new != old:
                    settings.setdefault(section, {})[name] = new
        managed_file.write(managed_file.conf_file(cluster.CONF, settings, removed=removed))

    @property
    def _address(self) -> str:
        """The recovered mon's IP address. `addrs` has the form `[v2:IP:3300,v1:IP:6789]`."""
        return monmap.ip_of(self.params["addrs"][1:-1].split(",")[0])

    def _value_after_move(self, name: str, value: str) -> str | None:
        """Return the value that an option needs after the mon has moved to another network.

        Return None if the option must be removed. An OSD does not start outside its configured
        networks.
        """
        new_networks = self.params["networks"]
        # If no new public network is given, keep the old one only if the mon is still in it.
        if name == "public_network" and new_networks is not None and not new_networks.get(name):
            ranges = [
                ipaddress.ip_network(network, strict=False)
                for network in value.replace(",", " ").split()
            ]
            contains_mon = any(ipaddress.ip_address(self._address) in network for network in ranges)
            return value if contains_mon else None
        return (new_networks or {}).get(name) or value


def _refuse_quorum() -> None:
    """Raise HostError if a mon of this host is in a quorum.

    The other mons may have come back while the admin read the plan.
    """
    for name in mon_store.local_ids():
        with suppress(CephError):
            if monmap.read_from_socket(name).quorum:
                raise HostError(f"mon.{name} is in a quorum now, so nothing is done here")


def _non_mon_units() -> dict[str, unit_states.Unit]:
    units: dict[str, unit_states.Unit] = {}
    for name, unit in unit_states.show(unit_states.enabled_names()).items():
        type_and_id = layout.parse_unit_name(name)  # None if the unit is no daemon of Ceph
        if type_and_id and type_and_id[0] != "mon":
            units[name] = unit
    return units


def _stop(units: Sequence[str]) -> None:
    """Stop units, and kill those that take too long.

    Some daemons wait to report their shutdown to the mons. Killing is safe, because Ceph's daemons
    are designed to survive a crash.
    """

    def still_running() -> list[str]:
        states = systemctl.show(units).items()
        return [name for name, unit in states if unit.active not in ("inactive", "failed")]

    systemctl.run("stop", still_running(), "--no-block")
    if not _wait(lambda: not still_running(), _STOP_SECONDS):
        with suppress(HostError):  # a unit may have stopped in the meantime
            systemctl.run("kill", still_running(), "--signal=KILL")
        systemctl.run("stop", still_running(), seconds=stores.SECONDS)


def _wait(is_done: Callable[[], bool], seconds: float) -> bool:
    return polling.wait_until(is_done, seconds, _POLL_SECONDS)


def _write_keyring(path: str, keyring_users: Sequence[Mapping[str, Any]]) -> None:
    text = managed_file.read(path)
    if any(keyring.key_of(text, user["entity"]) != user["key"] for user in keyring_users):
        managed_file.write(ManagedFile(path, users.render(keyring_users), 0o600))
