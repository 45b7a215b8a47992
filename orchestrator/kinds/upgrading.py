"""Decides which daemons a Ceph upgrade handles next, taking the child resources into account."""

from functools import partial

from orchestrator.kinds.filesystems import planning as filesystems
from orchestrator.kinds.object_stores import planning as stores
from orchestrator.kinds.object_stores.rgw import options
from orchestrator.model.daemons.upgrade import CORE
from orchestrator.model.facts import Facts
from orchestrator.model.objects import Objects
from orchestrator.model.view import View
from orchestrator.planning.upgrades import directives, multisite


def mark_daemons(wanted: Objects, facts: Facts) -> View:
    """Return a view that says which daemons are upgraded now, and which must wait.

    A `View` is the facts plus these decisions. Its `upgrade.current` is the daemon type whose turn
    it is. `wanted` has the CephCluster and its child resources. The view also knows the RGWs that
    must keep their pods for a refused certificate, so that all who ask the gate get one answer.
    """
    cluster = wanted.cluster
    view = stores.with_refused_renewals(wanted, View.of(facts))
    plan_upgrade = partial(
        directives.mark_daemons_for_upgrade,
        cluster.spec,
        view,
        cluster.annotations,
        _lenient_zones(wanted),
    )
    upgrade_view = plan_upgrade()
    # `CORE` has the mons, mgrs and OSDs, which are upgraded first.
    if upgrade_view.upgrade is None or upgrade_view.upgrade.current in CORE:
        return upgrade_view
    # Plan again, and skip the daemons of blocked resources (`stalled_daemons`). The upgrade need
    # not wait for them: MDS, gateways, NFS servers and mirror daemons all work with older versions
    # of the other types.
    return plan_upgrade(
        {*filesystems.stalled_daemons(wanted, view), *stores.stalled_daemons(wanted, view)}
    )


def _lenient_zones(wanted: Objects) -> set[str]:
    """Return the zones in which every store accepts request signatures from older gateways.

    A store does so if its manifest turns on `rgw_sigv4_insecure` (`multisite.OPTION`).
    """
    lenient: set[str] = set()
    strict: set[str] = set()
    for store in wanted.of("CephObjectStore"):
        value = options.given_options(store.spec).get(multisite.OPTION, "false")
        zone = store.spec.zone.name or store.key.name
        if multisite.is_on(value):
            lenient.add(zone)
        else:
            strict.add(zone)
    return lenient - strict
