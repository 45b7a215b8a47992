"""Decides which daemons a Ceph upgrade handles next, taking the child resources into account."""

from functools import partial

from orchestrator.kinds.filesystems import planning as filesystems
from orchestrator.kinds.object_stores import planning as stores
from orchestrator.kinds.object_stores.rgw import options
from orchestrator.model.facts import Facts
from orchestrator.model.objects import Objects
from orchestrator.model.view import View
from orchestrator.planning.upgrades import directives, multisite


def mark_daemons(wanted: Objects, facts: Facts) -> View:
    """Return a view that says which daemons are upgraded now, and which must wait."""
    cluster = wanted.cluster
    mark = partial(
        directives.mark_daemons_for_upgrade,
        cluster.spec,
        facts,
        cluster.annotations,
        _lenient_zones(wanted),
    )
    marked = mark()
    if marked.upgrade is None or marked.upgrade.current in directives.CORE:
        return marked
    # Do not wait for the daemons of blocked resources: MDS, gateways, NFS servers and mirror
    # daemons all work with older versions of the other types.
    view = View.of(facts)
    return mark({*filesystems.stalled_daemons(wanted, view), *stores.stalled_daemons(wanted, view)})


def _lenient_zones(wanted: Objects) -> set[str]:
    """Return the zones in which every store accepts request signatures from older gateways."""
    lenient, strict = set[str](), set[str]()
    for store in wanted.of("CephObjectStore"):
        value = options.given_options(store.spec).get(multisite.OPTION, "false")
        (lenient if multisite.is_on(value) else strict).add(store.spec.zone.name or store.key.name)
    return lenient - strict
