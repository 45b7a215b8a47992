"""Chooses the zone flags for `orchestrator radosgw-admin`.

Without a zone, radosgw-admin would create the zone `default` and its pools.
"""

from collections.abc import Sequence

import click

from orchestrator.cli.daily import daemons
from orchestrator.kinds.object_stores import planning
from orchestrator.kinds.object_stores.rgw import foreign_gateways
from orchestrator.model.facts import Facts
from orchestrator.workstation import on_hosts

_MULTISITE_COMMANDS = {"realm", "zonegroup", "zone", "period"}
_FLAGS_THAT_NEED_NO_ZONE = (
    "--rgw-zone",
    "--rgw-realm",
    "--zone-id",
    "--realm-id",
    "--help",
    "--version",
)


def arguments(user_args: Sequence[str], workstation: on_hosts.Workstation) -> list[str]:
    """Return the zone flags to add to the user's arguments, or [] if none are needed."""
    if (
        not user_args
        or user_args[0] in _MULTISITE_COMMANDS
        or any(arg.replace("_", "-").startswith(_FLAGS_THAT_NEED_NO_ZONE) for arg in user_args)
    ):
        return []
    facts = daemons.gather_facts(workstation)
    children = workstation.dependencies.children(workstation.cluster)
    stores = [child.key.name for child in children if child.key.kind == planning.KIND]
    return of_only_store(stores, facts)


def of_only_store(stores: Sequence[str], facts: Facts) -> list[str]:
    """Return the flags that select the only object store. Raise a usage error if there are more.

    If the manifest has no store, the stores are recognised by their pools.
    """
    stores = stores or foreign_gateways.zones_with_pools(facts.cluster)
    flags_of_stores = {_flags(store, facts) for store in stores}
    choices = sorted(flags for flags in flags_of_stores if flags)
    if len(choices) != 1:
        listed = "".join(f"\n  {' '.join(flags)}" for flags in choices)
        raise click.UsageError(
            f"name the object store with one of:{listed}" if choices else "there is no object store"
        )
    return list(choices[0])


def _flags(store: str, facts: Facts) -> tuple[str, ...]:
    """Return the flags for a store's realm, zone group and zone. Empty for an external store."""
    defaults = dict.fromkeys(("realm", "zonegroup", "zone"), store)
    site = defaults | foreign_gateways.realm_input(store, facts)
    if "external" in site:
        return ()
    return tuple(f"--rgw-{part}={name}" for part, name in site.items() if name)
