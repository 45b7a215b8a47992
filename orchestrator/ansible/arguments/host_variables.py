"""Builds the Ansible host variables for one step of the plan.

This module does no I/O.
"""

from collections.abc import Sequence
from dataclasses import asdict
from typing import Any, assert_never

from orchestrator.ansible.arguments import adoption, packages
from orchestrator.ansible.arguments.stop_variables import CleanupVariables
from orchestrator.model.disks.decisions import Mode, WantedDevice
from orchestrator.model.facts import DaemonType, Facts
from orchestrator.model.names import HostName
from orchestrator.model.plan import (
    AbsentStep,
    AdoptionStep,
    CleanHost,
    CleanupStep,
    ConfigStep,
    DataPolicy,
    HostStep,
    MgrStep,
    MonStep,
    ObjectStep,
    OsdHost,
    OsdStep,
    PackageStep,
    PlacedDaemon,
    PlainStep,
    RemovedDaemon,
)
from orchestrator.shared.removal_arguments import DaemonRemoval, RemovedId

REMOVING = frozenset({DaemonType.MON, DaemonType.MGR, DaemonType.OSD})
"""The daemon types that are removed by their own Ansible role.

All other types are removed by the general role `daemon`.
"""


def variables_by_host(step: PlainStep, facts: Facts) -> dict[HostName, dict[str, Any]]:  # noqa: PLR0911 - one for each kind of step
    """Return the role variables of each host that the step works on."""
    match step:
        case PackageStep():
            return {host: packages.installation(request) for host, request in step.hosts.items()}
        case MonStep():
            return _group_by_host("mon_daemons", _mons(step))
        case AdoptionStep():
            return adoption.host_variables(step)
        case MgrStep():
            return _mgrs(step)
        case OsdStep():
            return {host.host: _osds(host) for host in step.hosts}
        case ConfigStep() | HostStep():
            return {}
        case ObjectStep():
            return {host: dict(variables) for host, variables in step.hosts.items()}
        case AbsentStep():
            return _removal_variables(step, facts)
        case CleanupStep():
            return {host.host: dict(_cleanup_variables(host)) for host in step.hosts}
        case _:
            assert_never(step)


def _mons(step: MonStep) -> list[tuple[HostName, dict[str, Any]]]:
    """Return the host and the entry of `mon_daemons` for each mon that the step deploys."""
    mons = {mon.name: mon for mon in step.mons}
    return [
        (
            target.host,
            {
                "id": target.id,
                "address": mons[target.id].address,
                "addrs": mons[target.id].addrs,
                **_location_argument(mons[target.id].location),
                **_daemon(target),
            },
        )
        for target in step.targets
    ]


def _location_argument(location: str) -> dict[str, Any]:
    """Return the environment that passes a CRUSH location to a mon, or {} if there is none.

    A mon needs its location to join a stretch cluster. Ceph has no config option for the
    location, so it is passed as an argument in CEPH_ARGS.
    """
    return {"environment": {"CEPH_ARGS": f"--set-crush-location={location}"}} if location else {}


def _mgrs(step: MgrStep) -> dict[HostName, dict[str, Any]]:
    variables = _group_by_host(
        "mgr_daemons", [(target.host, _daemon(target)) for target in step.targets]
    )
    for target in step.targets:
        if target.closed_ports:
            variables[target.host].setdefault("mgr_ports", []).extend(target.closed_ports)
    return variables


def _osds(host: OsdHost) -> dict[str, Any]:
    """Return one host's variables for the role `osd`. Empty optional ones are left out."""
    required = {
        "osd_devices": [_device(device) for device in host.devices],
        "osd_crush_location": host.crush_location,
        "osd_record": host.config_hash,  # the host stores it, to detect later changes
    }
    optional = {
        "osd_first_place": host.initial_crush_location,
        "osd_claimed": list(host.pvc_osds),  # OSDs on PVCs
        "osd_ignored_uuids": list(host.ignored_uuids),  # OSDs that must not run on this host
        "osd_restarts": list(host.restarts),  # OSDs whose startup settings have changed
        "osd_restart_on": host.restart_on,  # stands for those startup settings
        "osd_rekeyed": _rekeyed_osds(host),  # OSDs whose key has changed in Ceph
        "osd_renewed": list(host.renewed),  # OSDs that restart to use a new key or a larger device
    }
    if host.classes:
        required |= _device_class_variables(host)
    return required | {name: value for name, value in optional.items() if value}


def _rekeyed_osds(host: OsdHost) -> list[dict[str, Any]]:
    return [{"id": osd, "restart": needs_restart} for osd, needs_restart in host.rekeyed.items()]


def _cleanup_variables(host: CleanHost) -> CleanupVariables:
    return {
        "cleanup_services": list(host.services),
        "cleanup_daemons": [{"type": str(kind), "id": name} for kind, name in host.daemons],
        "cleanup_devices": list(host.devices),
        "cleanup_osds": list(host.osds),
    }


def _removal_variables(step: AbsentStep, facts: Facts) -> dict[HostName, dict[str, Any]]:
    by_host: dict[HostName, dict[str, Any]] = {}
    for daemon in step.daemons:
        name, entry = _removal_entry(daemon)
        by_host.setdefault(daemon.host, {}).setdefault(name, []).append(entry)
    for host, variables in by_host.items():
        if _must_remove_keys(host, step.daemons, facts):
            variables["mon_keys_removed"] = True
    return by_host


def _removal_entry(daemon: RemovedDaemon) -> tuple[str, RemovedId]:
    """Describe one daemon's removal for Ansible.

    Returns the name of a list variable, such as `mon_removed`, and the item to add to that list.
    """
    # `daemon.data` says whether its data folder is kept, renamed or deleted.
    entry: RemovedId = {"id": daemon.id, "data": str(daemon.data)}
    if daemon.type in REMOVING:
        return f"{daemon.type}_removed", entry
    removal: DaemonRemoval = {
        **entry,
        "type": str(daemon.type),
        "data_dir": daemon.type.traits.folder(daemon.id),
        "state": "absent",
    }
    return "daemon_removed", removal


def _must_remove_keys(name: HostName, removed: Sequence[RemovedDaemon], facts: Facts) -> bool:
    """Return whether the Ceph keys must be removed from a host.

    This is the case if all mons of the host are removed together with their data.
    """
    removed_mons = {
        daemon.id
        for daemon in removed
        if daemon.host == name
        and daemon.type is DaemonType.MON
        and daemon.data is not DataPolicy.KEEP
    }
    host = facts.hosts.get(name)
    existing_mons = {mon.id for mon in host.daemons_of(DaemonType.MON)} if host else set()
    return bool(removed_mons) and existing_mons <= removed_mons


def _daemon(target: PlacedDaemon) -> dict[str, Any]:
    """Return a daemon's id, the config hash to store on its host, and its limits."""
    limits = target.resources.limits
    entry = {"id": target.id, "record": target.config_hash}
    return {**entry, "resources": limits} if limits else entry


def _device_class_variables(host: OsdHost) -> dict[str, Any]:
    """Return the settings for each device class, and the class that Ceph reports for each OSD."""
    return {
        "osd_resources": {
            name: {
                "record": device_class.config_hash,
                "resources": device_class.resources.limits,
                "environment": dict(device_class.environment),
            }
            for name, device_class in host.classes.items()
        },
        "osd_known_classes": {str(osd): name for osd, name in host.device_classes.items()},
    }


def _device(device: WantedDevice) -> dict[str, Any]:
    """Return a device's settings, ready for YAML. Settings with default values are left out."""
    defaults = asdict(WantedDevice(path=""))
    values = {name: value for name, value in asdict(device).items() if value != defaults[name]}
    if device.osd_ids:
        values["osd_ids"] = list(device.osd_ids)
    return {
        name: str(value) if isinstance(value, Mode) else value for name, value in values.items()
    }


def _group_by_host(
    name: str, entries: Sequence[tuple[HostName, dict[str, Any]]]
) -> dict[HostName, dict[str, Any]]:
    """Collect the entries of each host in a list variable called `name`."""
    by_host: dict[HostName, dict[str, Any]] = {}
    for host, entry in entries:
        by_host.setdefault(host, {name: []})[name].append(entry)
    return by_host
