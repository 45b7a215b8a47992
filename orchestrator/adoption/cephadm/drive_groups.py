"""Translates OSD specs into `storage.nodes`.

A host gets disks only if all its specs translate whole. Otherwise one filter could take the disks
that another spec keeps for databases.
"""

from collections.abc import Mapping, Sequence

from orchestrator.adoption.cephadm.specs import Host, Service
from orchestrator.adoption.documents import Fields, without_empty

_FILTERS = ("size", "model", "vendor", "rotational", "limit")
_CONFIG = {"osds_per_device": "osdsPerDevice", "crush_device_class": "deviceClass"}
_USUAL = {"filter_logic": ("AND",), "objectstore": ("bluestore",), "method": ("raw", "lvm")}


class _NoCounterpartError(Exception):
    """Its text names what `spec.storage` cannot say."""


def nodes(services: Sequence[Service], hosts: Sequence[Host]) -> tuple[list[Fields], list[str]]:
    """Return the nodes, and notes about the hosts that get none."""
    by_host: dict[str, list[Service]] = {}
    for service in services:
        for name in service.placement.among(hosts):
            by_host.setdefault(name, []).append(service)
    found, notes = [], []
    for name, own in by_host.items():
        try:
            found.append({"name": name, **_joined(list(map(_selection, own)))})
        except _NoCounterpartError as error:
            notes.append(f"{name} gets no disks, because of {error}; name them in spec.storage")
    return found, notes


def _joined(selections: Sequence[Fields]) -> Fields:
    if all("devices" in one for one in selections):
        return {"devices": [device for one in selections for device in one["devices"]]}
    if len(selections) > 1:
        raise _NoCounterpartError("a filter beside another OSD spec")
    return selections[0]


def _selection(service: Service) -> Fields:
    if service.placement.count or not service.placement.selects:
        raise _NoCounterpartError(f"the placement of {service.name}")
    rest = {
        key: value for key, value in service.settings().items() if value not in _USUAL.get(key, ())
    }
    config = {ours: str(rest.pop(key)) for key, ours in _CONFIG.items() if key in rest}
    if rest.pop("encrypted", False):
        config["encryptedDevice"] = "true"
    if len(databases := _paths(rest.get("db_devices"))) == 1:
        config["metadataDevice"] = databases[0]
        del rest["db_devices"]
    data = rest.pop("data_devices", None)
    paths, filters = _paths(data), _filters(data)
    if rest or (not paths and filters is None):
        raise _NoCounterpartError(f"{', '.join(rest) or 'data_devices'} in {service.name}")
    if paths:
        return {"devices": [without_empty(name=path, config=dict(config)) for path in paths]}
    return without_empty(useAllDevices=True, config=config | (filters or {}))


def _paths(selection: object) -> Sequence[str]:
    match selection:
        case {"paths": [*paths], **rest} if not rest and all(isinstance(one, str) for one in paths):
            return paths
    return ()


def _filters(selection: object) -> dict[str, str] | None:
    if not isinstance(selection, Mapping) or selection.keys() - {"all", *_FILTERS}:
        return None
    given = {key: selection[key] for key in _FILTERS if key in selection}
    texts = {key: str(int(one) if isinstance(one, bool) else one) for key, one in given.items()}
    return texts if texts or selection.get("all") is True else None
