"""Runs the commands of docs/from-ceph-ansible.md in the folder of a lab."""

import yaml

from handbook.shown import blocks
from tests import shown
from tests.e2e.site import ROOT, Site

# The three blocks of commands in the guide. `shown.run_documented_commands` runs blocks and checks
# their output.
DESCRIBE, TAKE_OVER, GO_BACK = blocks(ROOT / "docs" / "from-ceph-ansible.md")


def adopt(site: Site) -> None:
    _write_ini_inventory(site)
    shown.run_documented_commands(
        [DESCRIBE, TAKE_OVER], site.folder, XDG_STATE_HOME=str(site.state)
    )


def release(site: Site) -> None:
    shown.run_documented_commands([GO_BACK], site.folder, XDG_STATE_HOME=str(site.state))


def _write_ini_inventory(site: Site) -> None:
    """Write the inventory as `hosts.ini`, the file that the guide uses."""
    whole = yaml.safe_load(site.inventory.read_text())["all"]
    lines = [f"{name} ansible_host={host['ansible_host']}" for name, host in whole["hosts"].items()]
    for name, group in whole.get("children", {}).items():
        lines += [f"[{name}]", *group["hosts"]]
    lines += ["[all:vars]", *(f"{name}={value!r}" for name, value in whole["vars"].items())]
    (site.folder / "hosts.ini").write_text("\n".join(lines) + "\n")
