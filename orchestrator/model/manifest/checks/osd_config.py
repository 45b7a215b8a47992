"""Checks the `config` maps of `spec.storage`. All their values are strings, even the numbers.

Rook ignores mistakes in these maps. For example, it reads `encryptedDevice: "yes"` as false,
because only "true" turns encryption on. It reads an invalid number as 0. We refuse such values,
because the OSD would be different from what the user expects.

We also allow cephadm's device filters in these maps, such as `size`. Such a manifest is still
valid for Rook, which ignores unknown keys.
"""

import math
import re
from collections.abc import Callable, Container, Iterator, Mapping

from orchestrator.model.manifest.checks.selections import configs
from orchestrator.model.manifest.mistakes import fields
from orchestrator.model.manifest.mistakes.problems import Finding, Path
from orchestrator.model.spec import CephClusterSpec, sizes
from orchestrator.model.spec.storage import FILTER_USES, FILTERS, filter_key

_CRUSH_NAME = re.compile(r"[A-Za-z0-9_.-]+")
_DIGITS = re.compile(r"[0-9]{1,18}")


def check_values(spec: CephClusterSpec) -> Iterator[Finding]:
    for path, config in configs(spec):
        for key, value in config.items():
            check = _checks_by_key(path).get(key)
            if not (value and check):  # as in Rook, an empty value means that the key is not set
                continue
            if message := check(value):
                remedy = f'write it as in {key}: "{_EXAMPLES[key]}", or remove it'
                yield Finding((*path, key), message, remedy, value)


def problem(key: str, value: str) -> str:
    """Return the error message for the value of one OSD setting, or "" if it is valid or unset."""
    return _CHECKS[key](value) if value else ""


def warn_unknown_keys(spec: CephClusterSpec) -> Iterator[Finding]:
    """Warn about unknown keys in the `config` maps of `spec.storage`.

    Old manifests have keys that Rook no longer knows, such as storeType.
    """
    for path, config in configs(spec):
        for key, value in config.items():
            if key not in _checks_by_key(path):
                message, remedy = _unknown_key_message(path, key, config)
                yield Finding((*path, key), message, remedy, value, ignored=True)


def warn_wal_size_without_device(spec: CephClusterSpec) -> Iterator[Finding]:
    keys = ("walDevice", *(filter_key("wal", name) for name in FILTERS))
    if any(config.get(key) for _, config in configs(spec) for key in keys):
        return
    for path, config in configs(spec):
        if value := config.get("walSizeMB"):
            message = "has no effect without walDevice: the log is in the database"
            yield Finding((*path, "walSizeMB"), message, "remove it, or set walDevice", value)


def _unknown_key_message(path: Path, key: str, sibling_keys: Container[str]) -> tuple[str, str]:
    if key in _SELECTOR_CHECKS:
        where = "storage.config and in the config of nodes"
        return f"selects devices in {where} only: ignored", "move it there"
    suggestion = fields.suggest_name(key, _checks_by_key(path), sibling_keys)
    return "is not a setting of OSDs: ignored", suggestion or "remove it"


def _checks_by_key(path: Path) -> Mapping[str, Callable[[str], str]]:
    """Return the allowed keys of one storage `config` map, each with its validation function.

    Device filters such as `size` are allowed in the `config` of the cluster or of a node. They are
    not allowed in the `config` of a single device.
    """
    allows_filters = path == ("storage", "config") or (path[1] == "nodes" and "devices" not in path)
    return {**_CHECKS, **_SELECTOR_CHECKS} if allows_filters else _CHECKS


def _check_count(value: str) -> str:
    if not _DIGITS.fullmatch(value):
        return "must be a whole number"
    return "" if int(value) else "must be at least 1"


def _check_megabytes(value: str) -> str:
    return "" if _DIGITS.fullmatch(value) else "must be a whole number of megabytes"


def _check_boolean(value: str) -> str:
    return "" if value in {"true", "false"} else "must be true or false"


def _check_weight(value: str) -> str:
    return "" if _parse_number(value) >= 0 else "must be a number of at least 0"


def _check_fraction(value: str) -> str:
    return "" if 0 <= _parse_number(value) <= 1 else "must be a number from 0 to 1"


def _check_crush_name(value: str) -> str:
    if _CRUSH_NAME.fullmatch(value):
        return ""
    return "must be a CRUSH name: letters, digits, dots, dashes and underscores"


def _check_size_range(value: str) -> str:
    try:
        sizes.parse(value)
    except sizes.SizeError as error:
        return str(error)
    return ""


def _check_zero_or_one(value: str) -> str:
    return "" if value in {"0", "1"} else 'must be "0" or "1"'


def _accept_any_value(_: str) -> str:
    return ""


def _parse_number(text: str) -> float:
    """Parse `text` as a finite number. Return NaN if it is invalid, so that range checks fail."""
    try:
        number = float(text)
    except ValueError:
        return math.nan
    return number if math.isfinite(number) else math.nan


_CHECKS: Mapping[str, Callable[[str], str]] = {
    "crushRoot": _check_crush_name,
    "databaseSizeMB": _check_megabytes,
    "deviceClass": _check_crush_name,
    "encryptedDevice": _check_boolean,
    "initialWeight": _check_weight,
    "metadataDevice": _accept_any_value,
    "osdsPerDevice": _check_count,
    "primaryAffinity": _check_fraction,
    "walDevice": _accept_any_value,
    "walSizeMB": _check_megabytes,
}

_CHECK_BY_FILTER: Mapping[str, Callable[[str], str]] = {
    "limit": _check_count,
    "model": _accept_any_value,
    "rotational": _check_zero_or_one,
    "size": _check_size_range,
    "vendor": _accept_any_value,
}

# The keys that select devices. Each filter exists for data, metadata and WAL devices
# (`FILTER_USES`), such as `size`, `metadataSize` and `walSize`.
_SELECTOR_CHECKS: Mapping[str, Callable[[str], str]] = {
    "wholeDisks": _check_boolean,
    **{filter_key(use, name): _CHECK_BY_FILTER[name] for use in FILTER_USES for name in FILTERS},
}

_FILTER_EXAMPLES = {"limit": "12", "rotational": "1", "size": "1T:4T"}

_EXAMPLES: Mapping[str, str] = {
    "crushRoot": "default",
    "databaseSizeMB": "1024",
    "deviceClass": "ssd",
    "encryptedDevice": "true",
    "initialWeight": "1.0",
    "osdsPerDevice": "2",
    "primaryAffinity": "0.5",
    "walSizeMB": "1024",
    "wholeDisks": "true",
    **{
        filter_key(use, name): text
        for use in FILTER_USES
        for name, text in _FILTER_EXAMPLES.items()
    },
}
