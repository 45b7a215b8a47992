"""Removes a config option in such a way that running mgrs notice the removal.

A mgr is notified only when a module's option is set, and keeps a removed value until it restarts.
So the option is first set to its default, and then removed.
"""

from __future__ import annotations

import json
import re
from contextlib import suppress

from .ceph_client import CephClient, CephError

# Matches `mgr/MODULE/OPTION`, but not an option for a single mgr. Setting that to its default would
# hide the value that is set for all mgrs.
_MGR_MODULE_OPTION = re.compile(r"mgr/[^/]+/[^/]+")


def remove(client: CephClient, who: str, name: str) -> None:
    if _MGR_MODULE_OPTION.fullmatch(name):
        with suppress(CephError):  # no module has such an option
            default = client.command("config help", key=name)["default"]
            value = default if isinstance(default, str) else json.dumps(default)
            if value != "0":  # the mons also report 0 for a number without a default
                client.command("config set", who=who, name=name, value=value)
    client.command("config rm", who=who, name=name)
