"""Writes the variables of a run to files in the run's private directory.

The variables of each host go to a `host_vars` directory next to our generated inventory.
Ansible reads that inventory last, so our variables override the user's `host_vars`,
`group_vars` and inventory files.
"""

from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

import yaml

Overlay = Mapping[str, Any]
"""The inventory that we generate for one run, also called the run's extra inventory."""

PYTHONS = (
    "/usr/bin/python3",
    "python3",
    *(f"python3.{minor}" for minor in range(14, 8, -1)),
)
"""The Python interpreters that Ansible tries on a host if the inventory does not set one.

By default, Ansible would take the newest Python on the host. But our modules need the package
`rados`, which is installed for /usr/bin/python3.
"""

SHELL = "ceph_orchestrator.ceph.quick_sh"
"""Our Ansible shell plugin. It works like `sh`, but starts Python modules faster."""


def write_variables(
    folder: Path, overlay: Overlay | None, extra_vars: Mapping[str, Any]
) -> list[str]:
    """Write a run's extra variables and its extra inventory (`overlay`) to files.

    Returns the paths of the written inventories. Ansible must read them after the user's inventory.
    """
    env = folder / "env"
    env.mkdir(mode=0o700)
    (env / "extravars").write_text(yaml.safe_dump(dict(extra_vars)))
    if overlay is None:
        return []
    path = folder / "overlay.yml"
    path.write_text(yaml.safe_dump(dict(overlay)))
    _write_host_vars(folder / "host_vars", variables_by_host(overlay))
    return [str(path)]


def write_default_inventory(folder: Path, ssh_variables: Mapping[str, str]) -> str:
    """Write an inventory with default values. Returns its path.

    Ansible must read it first, so that the user's inventories can override these values.
    """
    path = folder / "usual.yml"
    variables = {"ansible_interpreter_python_fallback": list(PYTHONS), "ansible_shell_type": SHELL}
    path.write_text(yaml.safe_dump({"all": {"vars": {**variables, **ssh_variables}}}))
    return str(path)


def variables_by_host(overlay: Overlay | None) -> dict[str, dict[str, Any]]:
    """Return the variables of each host in a run's extra inventory."""
    all_group = (overlay or {}).get("all") or {}
    return {
        name: dict(variables or {}) for name, variables in (all_group.get("hosts") or {}).items()
    }


def add_host_defaults(
    defaults_by_host: Mapping[str, Mapping[str, Any]], overlay: Overlay | None
) -> Overlay | None:
    """Add default values to each host in a run's extra inventory (`overlay`).

    Values that this inventory already sets are kept.
    """
    if not overlay:
        return overlay
    hosts = {
        name: {**defaults_by_host.get(name, {}), **variables}
        for name, variables in variables_by_host(overlay).items()
    }
    return {**overlay, "all": {**overlay["all"], "hosts": hosts}}


def _write_host_vars(folder: Path, host_vars: Mapping[str, Mapping[str, Any]]) -> None:
    folder.mkdir(mode=0o700)
    for name, variables in host_vars.items():
        if variables and "/" not in name:
            (folder / name).write_text(yaml.safe_dump(dict(variables)))


def playbook_options(limit: Sequence[str] | None, limit_file: Path, *, check: bool) -> list[str]:
    """Return the options for ansible-playbook.

    The host list for `--limit` is written to the given file, because it may have a thousand names.
    """
    options = ["--check", "--diff"] if check else []
    if limit is not None:
        limit_file.write_text("\n".join(limit) + "\n")
        options += ["--limit", f"@{limit_file}"]
    return options
