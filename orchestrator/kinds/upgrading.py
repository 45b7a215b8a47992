"""Tells an upgrade what it must know from the manifests of the cluster's resources."""

from orchestrator.kinds.object_stores import options
from orchestrator.model.facts import Facts
from orchestrator.model.objects import Objects
from orchestrator.planning.upgrades import multisite, turns


def mark_daemons(wanted: Objects, facts: Facts) -> Facts:
    """Return the facts with the daemons marked that are upgraded now, or must wait."""
    cluster = wanted.cluster
    return turns.mark_daemons_for_upgrade(
        cluster.spec, facts, cluster.annotations, _lenient_zones(wanted)
    )


def _lenient_zones(wanted: Objects) -> set[str]:
    """Return the zones in which every store accepts the signatures of older gateways."""
    lenient, strict = set[str](), set[str]()
    for store in wanted.of("CephObjectStore"):
        value = options.given_options(store.spec).get(multisite.OPTION, "false")
        (lenient if multisite.is_on(value) else strict).add(store.spec.zone.name or store.key.name)
    return lenient - strict
