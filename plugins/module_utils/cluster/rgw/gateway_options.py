"""Tracks the config options that an object store's manifest has set for its gateways.

The list is a config-key entry ("record"). With it, an option can be unset when the manifest drops
it. Options that an admin or Rook has set are not in the list, so we never unset them.

The key is `ceph-orchestrator/made/GatewayOptions/<store>`. Its value has one word `SECTION/NAME`
for each option, separated by spaces.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from ...ceph import config_keys
from .. import commands, managed_resources

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping, Sequence

    from ...ceph.ceph_client import CephClient

KIND = "GatewayOptions"
SECRETS = "GatewaySecrets"
"""The entry for options whose values came from Secrets. The facts never show these values."""


def remove_stale_options(
    client: CephClient, store: str, options: Sequence[str], *, check: bool, kind: str = KIND
) -> Iterator[str]:
    """Unset the options that are no longer in `options`, and store the new list.

    Each option has the form `SECTION/NAME`. Yield the commands that unset options. Call this before
    setting the options, so that the list is complete even if setting them fails halfway.

    `kind` selects the list: `KIND` or `SECRETS`. With `check`, nothing is changed (check mode).
    """
    record = config_keys.get(client, f"{managed_resources.PREFIX}{kind}/{store}")
    recorded = set(str(record or "").strip('"').split())
    for option in sorted(recorded - set(options)):
        section, __, name = option.partition("/")
        command = commands.Command("config rm", {"who": section, "name": name})
        if not check:
            client.command(command.prefix, **command.arguments)
        yield command.command_line
    if recorded != set(options) and not check:
        managed_resources.write_record(client, kind, store, " ".join(sorted(options)))


def forget(client: CephClient, store: str) -> None:
    """Unset the secret options of a deleted object store, and delete both of its option lists."""
    # The generator sends its commands only while it is consumed.
    list(remove_stale_options(client, store, options=(), check=False, kind=SECRETS))
    for kind in (KIND, SECRETS):
        managed_resources.delete_record(client, kind, store)


def secret_options(records: Mapping[str, str]) -> set[str]:
    """Return the secret options of all stores. `records` maps `<kind>/<store>` to a list."""
    texts = (text for key, text in records.items() if key.startswith(f"{SECRETS}/"))
    return {option for text in texts for option in text.split()}
