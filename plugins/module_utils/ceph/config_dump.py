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
_MODULE_OPTION_PREFIX = "mgr/"
_KEY_PREFIX = f"config/{_SECTION}/"
_AFFECTED_RELEASES = re.compile(r"ceph version (17|18)\.")


def read_options(client: CephClient) -> list[dict[str, Any]]:
    dump: list[dict[str, Any]] = client.command(COMMAND)
    if any(_is_mgr_module_option(option) for option in dump) and _may_shorten_names(client):
        return restore_full_names(
            dump, client.command("config-key dump", key=_KEY_PREFIX + _MODULE_OPTION_PREFIX)
        )
    return dump


def restore_full_names(
    dump: list[dict[str, Any]], config_key_dump: Mapping[str, str]
) -> list[dict[str, Any]]:
    """Return the config dump with the full names of mgr module options restored.

    The full names come from `config_key_dump`, the output of `ceph config-key dump`.
    """
    module_options = [
        {"section": _SECTION, "mask": "", "name": key[len(_KEY_PREFIX) :], "value": value}
        for key, value in sorted(config_key_dump.items())
    ]
    return [option for option in dump if not _is_mgr_module_option(option)] + module_options


def _is_mgr_module_option(option: Mapping[str, Any]) -> bool:
    is_for_all_mgrs = option["section"] == _SECTION and not option.get("mask")
    return is_for_all_mgrs and str(option["name"]).startswith(_MODULE_OPTION_PREFIX)


def _may_shorten_names(client: CephClient) -> bool:
    return bool(_AFFECTED_RELEASES.match(str(client.command("version").get("version"))))
