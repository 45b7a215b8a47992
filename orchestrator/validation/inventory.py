"""Reads the hosts and Secrets of an Ansible inventory, without evaluating templates or lookups."""

import json
import re
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cache
from typing import Any

from orchestrator.ansible.results import facts
from orchestrator.model.facts import Certificate, Host
from orchestrator.model.plan import Reason
from orchestrator.shared.secret_values import Secrets
from orchestrator.validation import variable_names
from orchestrator.validation.codes import Input

Variables = Mapping[str, Any]
_VARIABLE = re.compile(r"\{\{\s*([A-Za-z_][\w.]*)\s*\}\}")
_MAX_REFERENCE_DEPTH = 5
_HIDDEN = "(hidden)"
"""The placeholder for a value that comes from a template or from Ansible Vault."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Inventory:
    """The hosts of an inventory, and warnings about mistyped variables.

    `known_secret_parts` says which parts of its Secrets are known: the keys, the values, both or
    neither.
    """

    hosts: Sequence[Host]
    known_secret_parts: Collection[Input]
    typos: Sequence[Reason] = ()


def read(members: Iterable[facts.Member], variables: Mapping[str, Variables]) -> Inventory:
    """Return the inventory.

    `variables` has each host's variables, from `ansible-inventory --list`.
    """
    hosts = []
    known_inputs = {Input.SECRET_KEYS, Input.SECRET_VALUES}
    secret_facts = cache(_secret_facts)  # most hosts have the same Secrets
    for member in members:
        host_variables = variables.get(member.name, {})
        secrets = _resolve(host_variables.get("ceph_secrets", {}), host_variables)
        known_inputs -= _hidden_inputs(secrets)
        host = facts.parse_host(member.name, secret_facts(json.dumps(secrets)))
        hosts.append(
            replace(host, **{name: getattr(member, name) for name in facts.INVENTORY_FIELDS})
        )
    return Inventory(
        hosts=hosts, known_secret_parts=known_inputs, typos=tuple(variable_names.typos(variables))
    )


def _resolve(value: object, variables: Variables, depth: int = 0) -> Any:  # noqa: ANN401 - JSON
    """Replace `{{ name }}` by the value of that variable, and hide all other templates."""
    match value:
        case {"__ansible_unsafe": text}:
            return text
        case {"__ansible_vault": _}:
            return _HIDDEN
        case Mapping():
            if any(map(_is_template, value)):
                return _HIDDEN
            return {key: _resolve(inner, variables, depth) for key, inner in value.items()}
        case str() if depth < _MAX_REFERENCE_DEPTH:
            if reference := _VARIABLE.fullmatch(value.strip()):
                return _resolve(_variable(reference[1], variables), variables, depth + 1)
    return _HIDDEN if _is_template(value) else value


def _is_template(value: object) -> bool:
    return isinstance(value, str) and ("{{" in value or "{%" in value)


def _variable(path: str, variables: Variables) -> object:
    value: object = variables
    for name in path.split("."):
        value = value.get(name, _HIDDEN) if isinstance(value, Mapping) else _HIDDEN
    return value


def _hidden_inputs(secrets: object) -> set[Input]:
    """Return what templates or Ansible Vault hide of the Secrets: keys and values, or values."""
    entries = list(secrets.values()) if isinstance(secrets, Mapping) else [secrets]
    if _HIDDEN in entries:
        return {Input.SECRET_KEYS, Input.SECRET_VALUES}
    return {Input.SECRET_VALUES} if any(map(_has_hidden_value, entries)) else set()


def _has_hidden_value(keys: object) -> bool:
    return isinstance(keys, Mapping) and _HIDDEN in keys.values()


def _secret_facts(secrets_json: str) -> dict[str, Any]:
    """Return the facts that a host would report for these Secrets.

    A hidden certificate counts as valid. The argument is JSON so that calls can be cached.
    """
    secrets = json.loads(secrets_json)
    if not isinstance(secrets, Mapping):
        return Secrets({} if secrets == _HIDDEN else secrets).facts()
    fields = Secrets({name: keys for name, keys in secrets.items() if keys != _HIDDEN}).facts()
    hidden = (name for name in fields["certificates"] if _has_hidden_value(secrets[name]))
    return {
        **fields,
        "certificates": {**fields["certificates"], **dict.fromkeys(hidden, Certificate())},
    }
