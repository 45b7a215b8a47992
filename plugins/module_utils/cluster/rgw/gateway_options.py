"""Remembers which options in the mons came from a store's manifest, so that they leave with it.

What an admin or Rook has set for the same gateways is not in the record, and stays.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from ...ceph import config_keys
from .. import commands, made_objects

if TYPE_CHECKING:
    from collections.abc import Iterator, Sequence

    from ...ceph.ceph_client import CephClient

KIND = "GatewayOptions"


def keep(client: CephClient, store: str, options: Sequence[str], *, check: bool) -> Iterator[str]:
    """Unset what is no longer in `options`, and yield the commands. Each is `SECTION/NAME`.

    Call this before the options are set. Then the record also covers an edit that fails halfway.
    """
    record = config_keys.get(client, f"{made_objects.PREFIX}{KIND}/{store}")
    recorded = set(str(record or "").strip('"').split())
    for option in sorted(recorded - set(options)):
        section, __, name = option.partition("/")
        command = commands.Command("config rm", {"who": section, "name": name})
        if not check:
            client.command(command.prefix, **command.arguments)
        yield command.shown
    if recorded != set(options) and not check:
        made_objects.write_record(client, KIND, store, " ".join(sorted(options)))
