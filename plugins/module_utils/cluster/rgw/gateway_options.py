"""Remembers which options in the mons came from a store's manifest, so that they leave with it.

What an admin or Rook has set for the same gateways is not in the record, and stays.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from ...ceph import config_keys
from .. import commands, made_objects

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping, Sequence

    from ...ceph.ceph_client import CephClient

KIND = "GatewayOptions"
SECRETS = "GatewaySecrets"
"""The entry for options whose values came from Secrets. The facts never show these values."""


def keep(
    client: CephClient, store: str, options: Sequence[str], *, check: bool, kind: str = KIND
) -> Iterator[str]:
    """Unset what is no longer in `options`, and yield the commands. Each is `SECTION/NAME`.

    Call this before the options are set. Then the record also covers an edit that fails halfway.
    """
    record = config_keys.get(client, f"{made_objects.PREFIX}{kind}/{store}")
    recorded = set(str(record or "").strip('"').split())
    for option in sorted(recorded - set(options)):
        section, __, name = option.partition("/")
        command = commands.Command("config rm", {"who": section, "name": name})
        if not check:
            client.command(command.prefix, **command.arguments)
        yield command.shown
    if recorded != set(options) and not check:
        made_objects.write_record(client, kind, store, " ".join(sorted(options)))


def forget(client: CephClient, store: str) -> None:
    """Remove the records of a store that is gone, and the secrets of its gateways."""
    list(keep(client, store, (), check=False, kind=SECRETS))
    for kind in (KIND, SECRETS):
        made_objects.delete_record(client, kind, store)


def hidden(records: Mapping[str, str]) -> set[str]:
    """Return the secret options of all stores."""
    texts = (text for key, text in records.items() if key.startswith(f"{SECRETS}/"))
    return {option for text in texts for option in text.split()}
