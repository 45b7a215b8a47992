"""Prevents variables in the user's inventory from overriding the arguments of our roles.

The inventory may use the same variable names, for example for another project. A role argument gets
its value from the plan, or else from the role's defaults. Exceptions: the inventory may set
timeouts, `daemon_supervisor`, and all `ceph_*` variables.
"""

from collections.abc import Mapping
from functools import cache
from typing import Any

import yaml

from orchestrator.ansible import content

USER_SETTABLE_VARIABLES = frozenset({"daemon_supervisor"})


def defaults_to_restore(inventory_variables: Mapping[str, Any]) -> dict[str, Any]:
    """Return the role defaults that a host's inventory variables would override by accident.

    In Ansible, an inventory variable overrides a role default of the same name. Users may
    override timeouts and `daemon_supervisor` on purpose, so these are left out of the result.
    """
    # The name of a role's variable begins with the name of the role.
    roles = {name.partition("_")[0] for name in inventory_variables}
    defaults = {name: value for role in roles for name, value in _defaults(role).items()}
    return {
        name: defaults[name]
        for name in inventory_variables
        if name in defaults and not _is_user_settable(name)
    }


def _is_user_settable(name: str) -> bool:
    return name in USER_SETTABLE_VARIABLES or name.endswith("_timeout")


@cache
def _defaults(role: str) -> dict[str, Any]:
    path = content.root() / "roles" / role / "defaults" / "main.yml"
    if not role or not path.is_file():
        return {}
    return yaml.safe_load(path.read_text()) or {}
