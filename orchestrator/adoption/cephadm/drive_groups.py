"""Translates OSD specs into `storage.nodes`.

A host gets disks only if all its specs translate whole. Otherwise one filter could take the disks
that another spec keeps for databases.
"""

from collections.abc import Iterator, Mapping, Sequence

from orchestrator.adoption.cephadm import drive_sizes
from orchestrator.adoption.cephadm.specs import Host, Service
from orchestrator.adoption.documents import Fields, without_empty
from orchestrator.model.spec.storage import FILTERS, filter_key

_CONFIG = {"osds_per_device": "osdsPerDevice", "crush_device_class": "deviceClass"}
_SIZES = {"block_db_size": "databaseSizeMB", "block_wal_size": "walSizeMB"}
_OTHER_DEVICES = {"db_devices": "metadata", "wal_devices": "wal"}
_USUAL = {"filter_logic": ("AND",), "objectstore": ("bluestore",), "method": ("raw", "lvm")}
_NOT_ABOUT_DISKS = ("extra_container_args", "extra_entrypoint_args", "custom_configs", "config")
_TRUE = (True, "true", "True")
_UNLIKE = {
    "size": "its sizes are binary in cephadm",
    "limit": "its limit takes the first disks by their stable paths, and cephadm may take others",
    "model": "cephadm sees only 16 characters of a SATA disk's model, so more disks may match here",
}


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
    for service in services:
        notes += (f"{service.name}: {text}" for text in _differences(service.settings()))
    return found, notes


def _differences(settings: Fields) -> Iterator[str]:
    if lost := [key for key in _NOT_ABOUT_DISKS if key in settings]:
        yield f"not translated: {', '.join(lost)}"
    if any(_filters(settings.get(key)) for key in _OTHER_DEVICES):
        yield "unlike in cephadm, a disk gets no OSD while its database or log has no device"
    selections = [settings.get(key) for key in ("data_devices", *_OTHER_DEVICES)]
    for name, text in _UNLIKE.items():
        if any(isinstance(one, Mapping) and one.get(name) for one in selections):
            yield f"{text}; compare with `orchestrator devices`"


def _joined(selections: Sequence[Fields]) -> Fields:
    first, *others = selections
    if not others:
        return first
    if all(one.keys() == {"devices"} for one in selections):
        return {"devices": [device for one in selections for device in one["devices"]]}
    configs = [dict(one.get("config", {})) for one in selections if "devices" not in one]
    kinds = [config.pop("rotational", "") for config in configs]
    is_plain = configs and configs[0].keys() <= {"wholeDisks", "encryptedDevice", *_CONFIG.values()}
    if is_plain and len(others) == 1 and sorted(kinds) == ["0", "1"] and configs[0] == configs[1]:
        return {**first, "config": configs[0]}
    raise _NoCounterpartError("a filter beside another OSD spec")


def _selection(service: Service) -> Fields:
    if service.placement.count or not service.placement.selects:
        raise _NoCounterpartError(f"the placement of {service.name}")
    given = service.settings().items()
    rest = {x: v for x, v in given if v not in _USUAL.get(x, ()) and x not in _NOT_ABOUT_DISKS}
    config, data = _settings(rest), rest.pop("data_devices", None)
    entries, filters = _entries(data), _filters(data)
    own, chosen = [config | one.get("config", {}) for one in entries] or [config], dict[str, str]()
    for key, use in _OTHER_DEVICES.items():
        paths, found = [one["name"] for one in _entries(rest.get(key))], _filters(rest.get(key))
        if found or 0 < len(paths) <= len(own):
            del rest[key]
            chosen |= {filter_key(use, name): text for name, text in (found or {}).items()}
            for place, one in enumerate(own if paths else ()):
                one[f"{use}Device"] = paths[place * len(paths) // len(own)]
    if rest or (not entries and filters is None):
        raise _NoCounterpartError(f"{', '.join(rest) or 'data_devices'} in {service.name}")
    if entries:
        devices = [
            without_empty(name=x["name"], config=one) for x, one in zip(entries, own, strict=True)
        ]
        return without_empty(devices=devices, config=chosen)
    # The inventory of cephadm has no partitions.
    return {
        "useAllDevices": True,
        "config": {**own[0], **(filters or {}), **chosen, "wholeDisks": "true"},
    }


def _settings(rest: Fields) -> dict[str, str]:
    """Take the settings of OSDs out of `rest`. A size that cannot be read stays there."""
    config = {ours: str(rest.pop(key)) for key, ours in _CONFIG.items() if key in rest}
    if rest.pop("encrypted", False):
        config["encryptedDevice"] = "true"
    for key, ours in _SIZES.items():
        if size := drive_sizes.megabytes(rest.get(key)):
            config[ours] = str(size)
            del rest[key]
    return config


def _entries(selection: object) -> list[Fields]:
    """Return the entries for `devices`, if the selection has nothing but paths."""
    match selection:
        case {"paths": [*paths], **rest} if not rest and all(found := list(map(_entry, paths))):
            return found
    return []


def _entry(path: object) -> Fields:
    match path:
        case str():
            return {"name": path}
        case {"path": str(name), **rest} if rest.keys() <= {"crush_device_class"}:
            own = without_empty(deviceClass=str(rest.get("crush_device_class") or ""))
            return {"name": name, "config": own}
    return {}


def _filters(selection: object) -> dict[str, str] | None:
    """Return None for what has no counterpart. To cephadm, even the text "0" means "rotates"."""
    if not isinstance(selection, Mapping) or selection.keys() - {"all", *FILTERS}:
        return None
    texts = {key: str(selection[key]) for key in FILTERS if selection.get(key)}
    if (rotational := selection.get("rotational")) is not None:
        if rotational not in (0, 1, "1", *_TRUE):
            return None
        texts["rotational"] = str(int(bool(rotational)))
    if "size" in texts:
        if not (size := drive_sizes.of_filter(texts["size"])):
            return None
        texts["size"] = size
    return texts if texts or selection.get("all") in _TRUE else None
