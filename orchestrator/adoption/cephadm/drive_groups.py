"""Translates cephadm's OSD specs (drive groups) into `storage.nodes` of a CephCluster.

A host gets disks only if all of its specs can be translated completely. Otherwise the filter of one
spec could select disks that another spec reserves for DB devices.

A `Service` is one of cephadm's specs, and `Fields` is a YAML mapping. The variable `untranslated`
holds the rest of a spec: each function removes from it the settings that it translates.
"""

from collections.abc import Iterator, Mapping, Sequence

from orchestrator.adoption.cephadm import drive_sizes
from orchestrator.adoption.cephadm.specs import Host, Service
from orchestrator.adoption.documents import Fields, without_empty
from orchestrator.model.spec.storage import FILTERS, filter_key

_ROOK_CONFIG_KEYS = {"osds_per_device": "osdsPerDevice", "crush_device_class": "deviceClass"}
_ROOK_SIZE_KEYS = {"block_db_size": "databaseSizeMB", "block_wal_size": "walSizeMB"}
_DB_AND_WAL_DEVICES = {"db_devices": "metadata", "wal_devices": "wal"}
_IGNORED_VALUES = {
    "filter_logic": ("AND",),
    "objectstore": ("bluestore",),
    "method": ("raw", "lvm"),
}
_NOT_ABOUT_DISKS = ("extra_container_args", "extra_entrypoint_args", "custom_configs", "config")
_TRUE = (True, "true", "True")
_FILTER_DIFFERENCES = {
    "size": "its sizes are binary in cephadm",
    "limit": "its limit takes the first disks by their stable paths, and cephadm may take others",
    "model": "cephadm sees only 16 characters of a SATA disk's model, so more disks may match here",
}


class _NoCounterpartError(Exception):
    """A spec has no equivalent in `spec.storage`. The message names the setting."""


def nodes(services: Sequence[Service], hosts: Sequence[Host]) -> tuple[list[Fields], list[str]]:
    """Return the entries of `storage.nodes`, and notes on skipped hosts and on differences."""
    by_host: dict[str, list[Service]] = {}
    for service in services:
        for name in service.placement.select_hosts(hosts):
            by_host.setdefault(name, []).append(service)
    entries, notes = [], []
    for name, host_services in by_host.items():
        try:
            entries.append(
                {"name": name, **_merge_selections(list(map(_selection, host_services)))}
            )
        except _NoCounterpartError as error:
            notes.append(f"{name} gets no disks, because of {error}; name them in spec.storage")
    for service in services:
        notes += (f"{service.name}: {text}" for text in _differences(service.settings()))
    return entries, notes


def _differences(settings: Fields) -> Iterator[str]:
    """Yield notes on how the translation of one spec behaves differently from cephadm."""
    if lost := [key for key in _NOT_ABOUT_DISKS if key in settings]:
        yield f"not translated: {', '.join(lost)}"
    if any(_filters(settings.get(key)) for key in _DB_AND_WAL_DEVICES):
        yield "unlike in cephadm, a disk gets no OSD while its database or log has no device"
    selections = [settings.get(key) for key in ("data_devices", *_DB_AND_WAL_DEVICES)]
    for name, text in _FILTER_DIFFERENCES.items():
        if any(isinstance(selection, Mapping) and selection.get(name) for selection in selections):
            yield f"{text}; compare with `orchestrator devices`"


def _merge_selections(selections: Sequence[Fields]) -> Fields:
    """Merge the disk selections of one host.

    Only two cases are possible. Either all selections list devices by path. Or one selects the
    HDDs and another the SSDs (`rotational`), with no other filter and with the same settings.
    """
    first, *others = selections
    if not others:
        return first
    if all(selection.keys() == {"devices"} for selection in selections):
        return {"devices": [device for selection in selections for device in selection["devices"]]}
    configs = [
        dict(selection.get("config", {})) for selection in selections if "devices" not in selection
    ]
    rotational_values = [config.pop("rotational", "") for config in configs]
    non_filter_keys = {"wholeDisks", "encryptedDevice", *_ROOK_CONFIG_KEYS.values()}
    is_hdd_and_ssd_pair = len(others) == 1 and sorted(rotational_values) == ["0", "1"]
    if is_hdd_and_ssd_pair and configs[0] == configs[1] and configs[0].keys() <= non_filter_keys:
        return {**first, "config": configs[0]}
    raise _NoCounterpartError("a filter beside another OSD spec")


def _selection(service: Service) -> Fields:
    """Translate one OSD spec into the fields of a node in `storage.nodes`."""
    # Refuse a placement that lets cephadm pick `count` hosts, or has no hosts, label or pattern.
    if service.placement.count or not service.placement.restricts_hosts:
        raise _NoCounterpartError(f"the placement of {service.name}")
    untranslated = {
        key: value
        for key, value in service.settings().items()
        if value not in _IGNORED_VALUES.get(key, ()) and key not in _NOT_ABOUT_DISKS
    }
    config = _pop_osd_config(untranslated)
    data_devices = untranslated.pop("data_devices", None)
    entries = _device_entries(data_devices)
    filters = _filters(data_devices)
    # One config for each data device that is listed by path, or a single one for a filter.
    configs = [config | entry.get("config", {}) for entry in entries] or [config]
    db_and_wal_filters = _translate_db_and_wal_devices(untranslated, configs)
    has_data_devices = bool(entries) or filters is not None
    if untranslated or not has_data_devices:
        raise _NoCounterpartError(f"{', '.join(untranslated) or 'data_devices'} in {service.name}")
    if entries:
        devices = [
            without_empty(name=entry["name"], config=device_config)
            for entry, device_config in zip(entries, configs, strict=True)
        ]
        return without_empty(devices=devices, config=db_and_wal_filters)
    # cephadm never selects partitions, so select whole disks only.
    return {
        "useAllDevices": True,
        "config": {**configs[0], **(filters or {}), **db_and_wal_filters, "wholeDisks": "true"},
    }


def _translate_db_and_wal_devices(untranslated: Fields, configs: list[Fields]) -> dict[str, str]:
    """Pop the DB and WAL devices that can be translated, and return the filters that select them.

    Devices that are listed by path are instead spread evenly over the data devices, and written
    into their `configs`. That needs at least as many data devices as DB or WAL devices.
    """
    db_and_wal_filters = {}
    for key, purpose in _DB_AND_WAL_DEVICES.items():
        paths = [entry["name"] for entry in _device_entries(untranslated.get(key))]
        filters = _filters(untranslated.get(key))
        if filters:
            del untranslated[key]
            for name, text in filters.items():
                db_and_wal_filters[filter_key(purpose, name)] = text
        elif 0 < len(paths) <= len(configs):
            del untranslated[key]
            for index, config in enumerate(configs):
                config[f"{purpose}Device"] = paths[index * len(paths) // len(configs)]
    return db_and_wal_filters


def _pop_osd_config(untranslated: Fields) -> dict[str, str]:
    """Pop the OSD settings and return them as Rook's `config`. An unparsable size is not popped."""
    config = {
        rook_key: str(untranslated.pop(key))
        for key, rook_key in _ROOK_CONFIG_KEYS.items()
        if key in untranslated
    }
    if untranslated.pop("encrypted", False):
        config["encryptedDevice"] = "true"
    for key, rook_key in _ROOK_SIZE_KEYS.items():
        if size := drive_sizes.megabytes(untranslated.get(key)):
            config[rook_key] = str(size)
            del untranslated[key]
    return config


def _device_entries(selection: object) -> list[Fields]:
    """Return the entries for `devices`, if the selection has nothing but paths."""
    match selection:
        case {"paths": [*paths], **rest} if not rest:
            entries = [_device_entry(path) for path in paths]
            if all(entries):
                return entries
    return []


def _device_entry(path: object) -> Fields:
    """Translate one item of `paths` into an entry for `devices`, or {} if impossible."""
    match path:
        case str():
            return {"name": path}
        case {"path": str(name), **rest} if rest.keys() <= {"crush_device_class"}:
            config = without_empty(deviceClass=str(rest.get("crush_device_class") or ""))
            return {"name": name, "config": config}
    return {}


def _filters(selection: object) -> dict[str, str] | None:
    """Translate a device selection into filters. Return None if it has no equivalent.

    cephadm treats even the string "0" for `rotational` as true, so that value is not translated.
    The result is {} for a selection of all disks.
    """
    if not isinstance(selection, Mapping) or selection.keys() - {"all", *FILTERS}:
        return None
    texts = {key: str(selection[key]) for key in FILTERS if selection.get(key)}
    if (rotational := selection.get("rotational")) is not None:
        if rotational not in (0, 1, "1", *_TRUE):
            return None
        texts["rotational"] = "1" if rotational else "0"
    if "size" in texts:
        if not (size := drive_sizes.translate_filter(texts["size"])):
            return None
        texts["size"] = size
    return texts if texts or selection.get("all") in _TRUE else None
