"""Reads `ceph config dump`, and restores the option names that Ceph shortens.

If an option is set for a single mgr, some releases of Ceph 17 and 18 leave out the mgr's name: they
show `mgr/dashboard/b/ssl_server_port` as `mgr/dashboard/ssl_server_port`. The mons' store has the
full name.
"""

from __future__ import annotations

import re
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from collections.abc import Mapping

    from .ceph_client import CephClient

COMMAND = "config dump"
_SECTION = "mgr"
_MODULES = "mgr/"
_STORED = f"config/{_SECTION}/"
_MAJOR = re.compile(r"ceph version (17|18)\.")


def read_options(client: CephClient) -> list[dict[str, Any]]:
    dump: list[dict[str, Any]] = client.command(COMMAND)
    if any(_is_mgr_module_option(option) for option in dump) and _may_shorten_names(client):
        return restore_full_names(dump, client.command("config-key dump", key=_STORED + _MODULES))
    return dump


def restore_full_names(
    dump: list[dict[str, Any]], config_key_dump: Mapping[str, str]
) -> list[dict[str, Any]]:
    """Return the config dump with the full names of mgr module options restored.

    The full names come from `config_key_dump`, the output of `ceph config-key dump`.
    """
    modules = [
        {"section": _SECTION, "mask": "", "name": key[len(_STORED) :], "value": value}
        for key, value in sorted(config_key_dump.items())
    ]
    return [option for option in dump if not _is_mgr_module_option(option)] + modules


def _is_mgr_module_option(option: Mapping[str, Any]) -> bool:
    of_all = option["section"] == _SECTION and not option.get("mask")
    return of_all and str(option["name"]).startswith(_MODULES)


def _may_shorten_names(client: CephClient) -> bool:
    return bool(_MAJOR.match(str(client.command("version").get("version"))))
