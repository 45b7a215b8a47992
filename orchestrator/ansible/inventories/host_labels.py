"""Reads hosts' labels and taints from the variables `ceph_labels` and `ceph_taints`.

Both have the same form and limits as in Kubernetes. So a manifest can place daemons on
hosts in the same way as on nodes.

This module does no I/O.
"""

import re
from collections.abc import Iterator, Mapping
from typing import Any

from orchestrator.model.facts import Taint

EFFECTS = ("NoSchedule", "PreferNoSchedule", "NoExecute")

_NAME = r"[A-Za-z0-9](?:[-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?"
_PREFIX = r"[a-z0-9](?:[-a-z0-9.]{0,251}[a-z0-9])?"
KEY = re.compile(f"(?:{_PREFIX}/)?{_NAME}")
VALUE = re.compile(f"(?:{_NAME})?")
_TAINT = re.compile(r"(?P<key>[^=:]+)(?:=(?P<value>[^:]*))?:(?P<effect>[^:]+)")
_FIELDS = frozenset({"key", "value", "effect"})


class LabelError(ValueError):
    """A label or a taint of a host is invalid.

    The message names the inventory variable, its value and the correct syntax.
    """


def labels(variables: Mapping[str, Any]) -> dict[str, str]:
    """Read the labels in `ceph_labels`. All values become text.

    For example, YAML's true becomes "true", as in Kubernetes.
    """
    raw_labels = variables.get("ceph_labels") or {}
    if not isinstance(raw_labels, Mapping):
        raise LabelError(
            f"ceph_labels is {raw_labels!r}; "
            "write a mapping of plain values, such as {disk: fast}"
        )
    return {
        _validate_key("ceph_labels", key): _validate_value("ceph_labels", value)
        for key, value in raw_labels.items()
    }


def taints(variables: Mapping[str, Any]) -> tuple[Taint, ...]:
    """Read the taints in `ceph_taints`.

    Each taint is either a mapping or a string in kubectl's format, such as
    `key=value:effect`.
    """
    raw_taints = variables.get("ceph_taints") or ()
    if not isinstance(raw_taints, list | tuple):
        raise LabelError(
            f"ceph_taints is {raw_taints!r}; write a list, such as [dedicated=db:NoSchedule]"
        )
    return tuple(_parse_taint(taint) for taint in raw_taints)


def _parse_taint(raw_taint: object) -> Taint:
    fields = dict(_taint_fields(raw_taint))
    effect = str(fields.get("effect") or "")
    if effect not in EFFECTS or set(fields) - _FIELDS:
        raise LabelError(
            f"ceph_taints has {raw_taint!r}; write key=value:effect, "
            f"where effect is one of {', '.join(EFFECTS)}"
        )
    key, value = fields.get("key"), fields.get("value")
    return Taint(
        key=_validate_key("ceph_taints", key),
        value=_validate_value("ceph_taints", "" if value is None else value),
        effect=effect,
    )


def _taint_fields(raw_taint: object) -> Iterator[tuple[str, object]]:
    if isinstance(raw_taint, Mapping):
        yield from raw_taint.items()
    elif match := _TAINT.fullmatch(str(raw_taint)):
        yield from match.groupdict().items()


def _validate_key(variable: str, key: object) -> str:
    if not isinstance(key, str) or not KEY.fullmatch(key):
        raise LabelError(f"{variable} has the key {key!r}, which is no key of a Kubernetes label")
    return key


def _validate_value(variable: str, value: object) -> str:
    text = str(value).lower() if isinstance(value, bool) else str(value)
    if not isinstance(value, str | int | float) or not VALUE.fullmatch(text):
        raise LabelError(
            f"{variable} has the value {value!r}, which is no value of a Kubernetes label; "
            "write a plain text of up to 63 letters, digits, '-', '_' and '.'"
        )
    return text
