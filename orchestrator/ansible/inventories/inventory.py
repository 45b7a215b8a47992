"""Parses the user's inventory, and builds an extra inventory for each step of the plan.

This module does no I/O.
"""

import contextlib
import ipaddress
import re
from collections.abc import Callable, Iterable, Mapping
from typing import Any, TypeVar

from orchestrator.ansible.arguments import packages
from orchestrator.ansible.arguments.variables import Variables
from orchestrator.ansible.inventories import InventoryError
from orchestrator.ansible.inventories.host_labels import LabelError, labels, taints
from orchestrator.ansible.results.facts import Member
from orchestrator.model.daemons.inventory_groups import GROUPS, alias
from orchestrator.model.names import HostName
from orchestrator.shared import ciphertext

T = TypeVar("T")

TARGETS = "ceph_targets"
"""The name of the inventory group that has a step's target hosts.

Playbooks get this name in a variable.
"""


_ADDRESS_VARIABLES = ("monitor_address", "ansible_host", "ansible_ssh_host")
"""The inventory variables that may hold a host's address.

`monitor_address` comes from ceph-ansible, and its value may be 0.0.0.0.
"""
_VARIABLE_REFERENCE = re.compile(r"\s*\{\{\s*([A-Za-z_]\w*)\s*\}\}\s*")
_MAX_REFERENCE_DEPTH = 5

NO_HOST = (
    "all.hosts: none: the inventory names no host; remedy: write the hosts of the cluster into it, "
    "as inventory/example.yml does, or name another one with -i"
)


def parse_hosts(listing: Mapping[str, Any]) -> tuple[Member, ...]:
    """Read the hosts from the JSON of `ansible-inventory --list`.

    The hosts are returned in natural order (`ceph-2` before `ceph-10`). They have only the
    values that the planner needs, so passwords are left out. Raises InventoryError.
    """
    variables: Mapping[str, Mapping[str, Any]] = listing.get("_meta", {}).get("hostvars", {})
    groups = _groups(listing)
    names = {name for hosts in groups.values() for name in hosts} | set(variables)
    if not names:
        raise InventoryError(NO_HOST)
    _reject_unprintable_names(names)
    _reject_case_duplicates(names)
    for name, host_variables in variables.items():
        _reject_ciphertext(name, host_variables)
    return tuple(
        Member(
            name=HostName(name),
            groups=_groups_of(name, groups, variables.get(name, {})),
            address=_address(name, variables.get(name, {})),
            allow_loop_devices=_is_true(variables.get(name, {}).get("ceph_allow_loop_devices")),
            firewall_managed=_read_checked(name, variables, _firewall) == "managed",
            firewall_unmanaged=variables.get(name, {}).get("ceph_firewall") == "unmanaged",
            package_policy=_read_checked(name, variables, packages.policy),
            runtime=_read_checked(name, variables, packages.runtime),
            labels=_read_checked(name, variables, labels),
            taints=_read_checked(name, variables, taints),
        )
        for name in sorted(names, key=_natural_sort_key)
    )


def _read_checked(
    name: str, variables: Mapping[str, Mapping[str, Any]], read: Callable[[Mapping[str, Any]], T]
) -> T:
    """Call `read` with the variables of one host. Add the host's name to its error message."""
    try:
        return read(variables.get(name, {}))
    except (LabelError, packages.VariableError) as error:
        raise InventoryError(f"{name}: {error}") from error


def _firewall(variables: Mapping[str, Any]) -> object:
    """Validate and return `ceph_firewall`, so that a wrong value does not fail in mid-run."""
    value = variables.get("ceph_firewall", "unmanaged")
    if value not in ("managed", "unmanaged", None) and "{{" not in str(value):
        raise packages.VariableError(
            f"ceph_firewall: {value!r}; remedy: write managed or unmanaged"
        )
    return value


def _groups(listing: Mapping[str, Any]) -> dict[str, frozenset[str]]:
    """Return the hosts of each group, including those of its child groups."""
    names = [name for name in listing if name not in {"_meta", "all", "ungrouped"}]
    groups = {name: frozenset(_hosts(listing, name, set())) for name in names}
    groups["ungrouped"] = frozenset(listing.get("ungrouped", {}).get("hosts", ()))
    return groups


def _groups_of(
    name: str, groups: Mapping[str, frozenset[str]], variables: Mapping[str, Any]
) -> tuple[str, ...]:
    """Return the inventory groups of a host.

    ceph-ansible lets users rename its groups, for example with `mon_group_name: monitors`. We
    then return this group twice: as "monitors", and as "monitors (ceph-ansible's mon_group_name)".
    `GROUPS` has ceph-ansible's default group name for each kind of daemon.
    """
    host_groups = sorted(group for group, hosts in groups.items() if name in hosts)
    group_names = {kind: str(variables.get(f"{kind}_group_name", GROUPS[kind])) for kind in GROUPS}
    renamed_kinds = (
        kind
        for kind, group in group_names.items()
        if group in host_groups and group != GROUPS[kind]
    )
    return (*host_groups, *(alias(kind, group_names[kind]) for kind in renamed_kinds))


def _hosts(listing: Mapping[str, Any], group: str, visited_groups: set[str]) -> set[str]:
    if group in visited_groups:
        return set()
    visited_groups.add(group)
    entry = listing.get(group, {})
    hosts = set(entry.get("hosts", ()))
    for child in entry.get("children", ()):
        hosts |= _hosts(listing, child, visited_groups)
    return hosts


def _reject_unprintable_names(names: Iterable[str]) -> None:
    """Raise InventoryError if a host's name has characters that can't be printed.

    This happens if the inventory is a binary file and Ansible reads its bytes as host names.
    """
    for name in sorted(names):
        if not name.isprintable():
            raise InventoryError(
                f"the inventory names a host {name!a}, which is no text; "
                "give a file of plain text in UTF-8 with -i"
            )


def _reject_ciphertext(host: str, variables: Mapping[str, Any]) -> None:
    """Raise InventoryError if a variable that we use has a value that is still encrypted.

    `ceph_secrets` is not checked here, so that a bad entry blocks only the resources that use it.
    Templates and `!vault` values are skipped, because only Ansible can resolve them.
    """
    for name, value in variables.items():
        is_used = name.startswith(("ansible_", "ceph_")) and name != "ceph_secrets"
        text = _resolve_template(value, variables) if is_used else ""
        is_literal = "{{" not in text and "__ansible_vault" not in text
        if is_literal and (encryption_problem := ciphertext.problem(text)):
            remedy = "let Ansible decrypt it, as docs/configuration.md shows"
            raise InventoryError(f"{host}: {name} {encryption_problem}; remedy: {remedy}")


def _reject_case_duplicates(names: Iterable[str]) -> None:
    by_lower_case: dict[str, str] = {}
    for name in sorted(names):
        twin = by_lower_case.setdefault(name.lower(), name)
        if twin != name:
            raise InventoryError(
                f"the inventory names both {twin} and {name}, which differ only in case; "
                "host names have no case, so keep one of them"
            )


def _address(name: str, variables: Mapping[str, Any]) -> str:
    """Return the IP address that the inventory gives for a host, or "" if it gives none."""
    configured = [
        _resolve_template(variables.get(key, ""), variables) for key in _ADDRESS_VARIABLES
    ]
    for text in (*configured, name):
        with contextlib.suppress(ValueError):
            address = ipaddress.ip_address(text)
            if not address.is_unspecified:
                return str(address)
    return ""


def _resolve_template(value: object, variables: Mapping[str, Any]) -> str:
    """Resolve a simple template such as `{{ my_ip }}`. Other values are only converted to text.

    `ansible-inventory` doesn't replace such templates.
    """
    for _ in range(_MAX_REFERENCE_DEPTH):
        match = _VARIABLE_REFERENCE.fullmatch(str(value))
        if match is None:
            break
        value = variables.get(match[1], "")
    return str(value)


def _is_true(value: object) -> bool:
    return str(value).lower() in {"true", "yes", "on", "1"}


def _natural_sort_key(name: str) -> list[tuple[int, str]]:
    """Return a key that compares runs of digits as numbers, and the rest as text."""
    return [(int(part), "") if part.isdigit() else (-1, part) for part in re.split(r"(\d+)", name)]


def step_inventory(variables: Variables) -> dict[str, Any]:
    """Build the extra Ansible inventory for one step of the plan.

    Ansible reads it in addition to the user's inventory. It defines the variables of each host,
    and a group with the step's target hosts.
    """
    hosts = {str(name): dict(values) for name, values in variables.hosts.items()}
    targets: dict[str, dict[str, Any]] = {str(name): {} for name in variables.targets}
    return {"all": {"hosts": hosts, "children": {TARGETS: {"hosts": targets}}}}
