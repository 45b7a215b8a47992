"""The simulated playbooks. Each is a list of small operations.

A test can interrupt a run between any two operations. `variables.extra` has the variables of the
whole play. A daemon's `record` is the hash of the configuration with which it was set up.
"""

from collections.abc import Callable, Iterator, Mapping
from dataclasses import replace
from typing import Any

from orchestrator.ansible.arguments.variables import Variables
from orchestrator.model.names import HostName
from tests.fakes.machines import daemons
from tests.fakes.machines.ceph import Ceph
from tests.fakes.machines.hosts import Disk, Machine

Operation = Callable[[], None]


def operations(ceph: Ceph, variables: Variables) -> Iterator[Operation]:
    """Yield the operations of a playbook. The caller runs each before it takes the next."""
    fsid = variables.extra["ceph_fsid"]
    ceph.fsids.add(fsid)
    special_playbooks = {
        "site.yml": _creation,
        "absent.yml": _removals,
        "cleanup.yml": _cleanup,
        "objects.yml": _objects,
    }
    if variables.playbook in special_playbooks:
        yield from special_playbooks[variables.playbook](ceph, variables)
        return
    yield from _consent(ceph, variables)
    for name in variables.targets:
        if name in ceph.broken:
            continue
        yield from _host_operations(ceph, ceph.machines[str(name)], variables, fsid)
    if variables.extra.get("mon_new_cluster"):
        yield lambda: daemons.enable(ceph)
    for name in variables.extra.get("mon_readdressed", ()):
        yield lambda name=name: daemons.readdress(ceph, name, variables.extra["ceph_mons"])
    for name in variables.extra.get("mon_restarts", ()):
        yield lambda name=name: daemons.restart(ceph, name)
    yield from _settings(ceph, variables.extra)
    for module in variables.extra.get("mgr_modules", ()):
        yield lambda module=module: ceph.toggle(module)
    if "mgr_dashboard" in variables.extra:
        yield lambda: ceph.set_up_dashboard(variables.extra["mgr_dashboard"])
    for user in variables.extra.get("config_removed_users", ()):
        yield lambda user=user: ceph.users.discard(user)


def _creation(ceph: Ceph, variables: Variables) -> Iterator[Operation]:
    """Yield the operations of `site.yml`. Each play gets the variables of its own role."""
    for kind, other_prefixes in (("mon", ("config_",)), ("mgr", ()), ("osd", ())):
        assert kind == "mon" or ceph.quorum(), f"{kind}s are made without a quorum"
        hosts = {
            name: _with_prefix(host_vars, f"{kind}_") for name, host_vars in variables.hosts.items()
        }
        extra = _with_prefix(variables.extra, "ceph_", f"{kind}_", *other_prefixes)
        targets = tuple(HostName(name) for name in variables.extra[f"{kind}_targets"])
        play = replace(variables, playbook=f"{kind}.yml", targets=targets, hosts=hosts, extra=extra)
        yield from operations(ceph, play)


def _with_prefix(values: Mapping[str, Any], *prefixes: str) -> dict[str, Any]:
    return {key: value for key, value in values.items() if key.startswith(prefixes)}


def _removals(ceph: Ceph, variables: Variables) -> Iterator[Operation]:
    """Yield the operations of `absent.yml`, which removes daemons."""
    for user in variables.extra.get("mgr_removed_users", ()):
        yield lambda user=user: ceph.users.discard(user)
    for name in variables.extra.get("mon_unmapped", ()):
        yield lambda name=name: daemons.unmap(ceph, name)
    for kind in ("mgr", "osd", "mon"):
        for name in variables.targets:
            for daemon in variables.hosts[name].get(f"{kind}_removed", ()):
                machine = ceph.machines[str(name)]
                key = f"{kind}.{daemon['id']}"
                yield lambda machine=machine, key=key: machine.stop(key)
                yield lambda machine=machine, key=key, entry=daemon: machine.forget(
                    key, entry["data"]
                )
    for name in variables.targets:
        for daemon in variables.hosts[name].get("daemon_removed", ()):
            machine = ceph.machines[str(name)]
            key = f"{daemon['type']}.{daemon['id']}"
            yield lambda machine=machine, key=key: machine.stop(key)
            yield lambda machine=machine, key=key, entry=daemon: machine.forget(key, entry["data"])


def _cleanup(ceph: Ceph, variables: Variables) -> Iterator[Operation]:
    """Yield the operations of `cleanup.yml`, which removes ceph.conf and, if asked, all data."""
    fsid = variables.extra["ceph_fsid"]
    destroy = variables.extra["cleanup_data"]
    for name in variables.targets:
        machine, host_vars = ceph.machines[str(name)], variables.hosts[name]
        if destroy:
            for disk in machine.disks:
                if f"/dev/disk/by-id/wwn-{disk.name}" in host_vars["cleanup_devices"]:
                    yield lambda disk=disk: disk.clear(fsid)
            for daemon in host_vars["cleanup_daemons"]:
                key = f"{daemon['type']}.{daemon['id']}"
                yield lambda machine=machine, key=key: machine.units.pop(key, None)
            yield lambda machine=machine: machine.empty(fsid)
        yield lambda machine=machine: machine.bare(fsid)


def _objects(ceph: Ceph, variables: Variables) -> Iterator[Operation]:
    """Yield the operations of `objects.yml` for pools, filesystems, MDS and client users."""
    extra = variables.extra
    fsid = variables.extra["ceph_fsid"]
    for pool in extra.get("pools_wanted", ()):
        yield lambda pool=pool: ceph.keep_pool(pool)
    yield from _namespaces(ceph, extra)
    for name in extra.get("pools_removed", ()):
        yield lambda name=name: ceph.pools.pop(name, None)
    for setting in extra.get("mds_settings", ()):
        yield lambda setting=setting: ceph.store.set({**setting, "owned": False})
    for name in variables.targets:
        machine = ceph.machines[str(name)]
        for mds in variables.hosts[name].get("mds_daemons", ()):
            yield lambda mds=mds: ceph.users.add(f"mds.{mds['id']}")
            yield lambda machine=machine, mds=mds: machine.daemon("mds", mds["id"], fsid)
            yield lambda machine=machine, mds=mds: daemons.start(
                ceph, machine, "mds", mds["id"], mds["record"]
            )
    for filesystem in extra.get("filesystems_wanted", ()):
        yield lambda filesystem=filesystem: ceph.keep_filesystem(filesystem)
    for name in variables.targets:
        machine = ceph.machines[str(name)]
        for mds in variables.hosts[name].get("mds_removed", ()):
            yield lambda machine=machine, mds=mds: machine.stop(f"mds.{mds['id']}")
            yield lambda machine=machine, mds=mds: machine.forget(f"mds.{mds['id']}", "delete")
            yield lambda mds=mds: ceph.users.discard(f"mds.{mds['id']}")
    for option in extra.get("mds_removed_settings", ()):
        yield lambda option=option: ceph.store.remove(option)
    yield from _clients(ceph, variables)


def _namespaces(ceph: Ceph, extra: Mapping[str, Any]) -> Iterator[Operation]:
    kind = "CephBlockPoolRadosNamespace"
    for namespace in extra.get("rados_namespaces_wanted", ()):
        pool = namespace["pool"]
        key = f"{kind}/{namespace['pool']}/{namespace['name']}"
        yield lambda pool=pool, key=key: ceph.made.update({key: str(ceph.pools[pool]["id"])})
    for namespace in extra.get("rados_namespaces_removed", ()):
        yield lambda namespace=namespace: ceph.made.pop(
            f"{kind}/{namespace['pool']}/{namespace['name']}"
        )


def _clients(ceph: Ceph, variables: Variables) -> Iterator[Operation]:
    for user in variables.extra.get("clients_wanted", ()):
        yield lambda user=user: ceph.caps.update({user["entity"]: dict(user["caps"])})
        yield lambda user=user: ceph.clients.add(user["entity"])
    for entity in variables.extra.get("clients_removed", ()):
        yield lambda entity=entity: ceph.caps.pop(entity, None)
        yield lambda entity=entity: ceph.clients.discard(entity)
    for name in variables.targets:
        for keyring in variables.hosts[name].get("clients_keyrings", ()):
            machine = ceph.machines[str(name)]
            keys = {keyring["entity"]: "sha256:key"}
            yield lambda machine=machine, keyring=keyring, keys=keys: machine.keyrings.update(
                {keyring["path"]: keys}
            )
        for keyring in variables.hosts[name].get("clients_keyrings_removed", ()):
            machine = ceph.machines[str(name)]
            yield lambda machine=machine, keyring=keyring: machine.keyrings.pop(keyring["path"])


def _settings(ceph: Ceph, extra: Mapping[str, Any]) -> Iterator[Operation]:
    """Yield the changes of options, mutes, full ratios and users in the mons."""
    initial = [{**setting, "owned": False} for setting in extra.get("mon_initial_settings", ())]
    for setting in (*initial, *extra.get("config_settings", ())):
        yield lambda setting=setting: ceph.store.set(setting)
    for setting in extra.get("config_secret_settings", ()):
        yield lambda setting=setting: ceph.store.set_secret(setting)
    for option in extra.get("config_removed", ()):
        yield lambda option=option: ceph.store.remove(option)
    for option in extra.get("config_released", ()):
        yield lambda option=option: ceph.store.release(option)
    if extra.get("config_muted") or extra.get("config_unmuted"):
        muted, unmuted = extra.get("config_muted", ()), extra.get("config_unmuted", ())
        yield lambda: ceph.store.mute(muted, unmuted)
    for kind, ratio in extra.get("config_full_ratios", {}).items():
        yield lambda kind=kind, ratio=ratio: ceph.store.full_ratios.update({kind: ratio})
    for name in extra.get("config_restarted_modules", ()):
        yield lambda name=name: ceph.store.restart(name)
    for user in extra.get("config_users", ()):
        yield lambda user=user: ceph.caps.update({user["entity"]: dict(user["caps"])})


def _consent(ceph: Ceph, variables: Variables) -> Iterator[Operation]:
    """Ask Ceph again whether all OSDs of the play may stop together, as the role `osd` does."""
    batch = [
        osd for host_vars in variables.hosts.values() for osd in host_vars.get("osd_restarts", ())
    ]
    if not batch:
        return
    if variables.extra["osd_restarts_need_consent"]:
        ceph.require_consent(batch)
    yield lambda: ceph.restarted.append(tuple(batch))


def _host_operations(
    ceph: Ceph, machine: Machine, variables: Variables, fsid: str
) -> Iterator[Operation]:
    """Yield the operations on one host: its ceph.conf, and then its mons, mgrs and OSDs."""
    host_vars = variables.hosts[HostName(machine.name)]
    mon_host = ",".join(mon["addrs"] for mon in variables.extra["ceph_mons"])
    yield lambda: machine.conf.update({"fsid": fsid, "mon_host": mon_host})
    enabled = not variables.extra.get("mon_new_cluster")
    for mon in host_vars.get("mon_daemons", ()):
        yield lambda mon=mon: daemons.mkfs(ceph, machine, mon, variables, fsid)
        yield lambda mon=mon: daemons.start(
            ceph, machine, "mon", mon["id"], mon["record"], enabled=enabled
        )
        yield lambda mon=mon: daemons.join(ceph, mon)
    for mgr in host_vars.get("mgr_daemons", ()):
        yield lambda mgr=mgr: ceph.users.add(f"mgr.{mgr['id']}")
        yield lambda mgr=mgr: machine.daemon("mgr", mgr["id"], fsid)
        yield lambda mgr=mgr: daemons.start(ceph, machine, "mgr", mgr["id"], mgr["record"])
    for device in host_vars.get("osd_devices", ()):
        yield lambda device=device: daemons.prepare(ceph, machine, device, fsid)
    if "osd_record" in host_vars:
        location = host_vars["osd_crush_location"]
        yield lambda: machine.conf.update({"crush_location": location})
        ignored = host_vars.get("osd_ignored_uuids", ())
        for disk in machine.disks:
            if disk.osd and disk.osd["uuid"] in ignored:
                continue
            if _must_keep_running(machine, disk, host_vars):
                continue
            yield lambda disk=disk: daemons.activate(
                ceph, machine, disk, _osd_record(host_vars), fsid
            )


def _must_keep_running(machine: Machine, disk: Disk, host_vars: Mapping[str, Any]) -> bool:
    """Return whether an OSD has an outdated description but must not be restarted now."""
    unit = machine.units.get(f"osd.{disk.osd['id']}") if disk.osd else None
    if unit is None or unit.active != "active" or not unit.record:
        return False
    # Only the part after the dot covers settings that need a restart.
    if unit.record.partition(".")[2] == _osd_record(host_vars).partition(".")[2]:
        return False
    return int(unit.id) not in host_vars.get("osd_restarts", ())


def _osd_record(host_vars: Mapping[str, Any]) -> str:
    """Return the description of an OSD.

    Simulated disks have no device class with its own resource settings.
    """
    classes = host_vars.get("osd_resources")
    return str(classes[""]["record"] if classes else host_vars["osd_record"])
