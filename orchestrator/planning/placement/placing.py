"""Merges two entries of `spec.placement`, as Rook does: `all`, and an entry such as `mon`.

- Mons and mgrs: each field of `mon` or `mgr` replaces the same field of `all`. Only the
  tolerations are combined.
- OSDs: a host must match `nodeSelectorTerms[0]` of both `osd` and `all`.
- The jobs that prepare disks: like OSDs, but with the entry `prepareosd`.

With `storage.onlyApplyOSDPlacement`, OSDs and these jobs ignore `all`.
"""

from typing import TypeVar

from orchestrator.model.facts import DaemonType
from orchestrator.model.spec import CephClusterSpec
from orchestrator.model.spec.kube import (
    NodeAffinity,
    NodeSelector,
    NodeSelectorTerm,
    Placement,
)

T = TypeVar("T")

ALL, PREPARE = "all", "prepareosd"
NONE = Placement()


def for_daemon_type(spec: CephClusterSpec, kind: DaemonType) -> Placement:
    """Return the placement for daemons of type `kind`.

    For mons, mgrs and existing OSDs, it is merged with `spec.placement.all`. Other daemon types
    have no key in the CephCluster's placement, so `all` does not apply to them.
    """
    own = spec.placement.get(str(kind), NONE)
    if not kind.about.placement:
        return own
    return (
        _merge_for_osds(_osd_base_placement(spec), own)
        if kind is DaemonType.OSD
        else merge_placements(_base_of_all(spec), own)
    )


def for_osd_preparation(spec: CephClusterSpec) -> Placement:
    """Return the placement of the jobs that create OSDs on disks."""
    return _merge_for_osds(_osd_base_placement(spec), spec.placement.get(PREPARE, NONE))


def for_device_set(spec: CephClusterSpec, own: Placement) -> Placement:
    return _merge_for_osds(_osd_base_placement(spec), own)


def _base_of_all(spec: CephClusterSpec) -> Placement:
    return spec.placement.get(ALL, NONE)


def _osd_base_placement(spec: CephClusterSpec) -> Placement:
    return NONE if spec.storage.only_apply_osd_placement else _base_of_all(spec)


def merge_placements(base: Placement, own: Placement) -> Placement:
    """Merge a daemon's own placement with the base placement.

    Each field that the daemon's placement sets overrides the base. The tolerations of both are
    kept.
    """
    return Placement(
        node_affinity=_own_or_base(own.node_affinity, base.node_affinity),
        pod_affinity=_own_or_base(own.pod_affinity, base.pod_affinity),
        pod_anti_affinity=_own_or_base(own.pod_anti_affinity, base.pod_anti_affinity),
        tolerations=tuple(dict.fromkeys((*own.tolerations, *base.tolerations))),
        topology_spread_constraints=own.topology_spread_constraints
        or base.topology_spread_constraints,
    )


def _own_or_base(own: T | None, base: T | None) -> T | None:
    return base if own is None else own


def _merge_for_osds(base: Placement, own: Placement) -> Placement:
    both = merge_placements(base, own)
    return both.model_copy(
        update={"node_affinity": _merge_affinities(base.node_affinity, own.node_affinity)}
    )


def _merge_affinities(base: NodeAffinity | None, own: NodeAffinity | None) -> NodeAffinity | None:
    if base is None or own is None:
        return base if own is None else own
    return NodeAffinity(
        preferred_during_scheduling_ignored_during_execution=(
            *base.preferred_during_scheduling_ignored_during_execution,
            *own.preferred_during_scheduling_ignored_during_execution,
        ),
        required_during_scheduling_ignored_during_execution=_merge_required_terms(
            base.required_during_scheduling_ignored_during_execution,
            own.required_during_scheduling_ignored_during_execution,
        ),
    )


def _merge_required_terms(
    base: NodeSelector | None, own: NodeSelector | None
) -> NodeSelector | None:
    """Merge two required node affinities: a host must match the first term of each.

    Further terms of the daemon's own affinity are kept as alternatives. Further terms of the base
    affinity are ignored.
    """
    if base is None or own is None or not base.node_selector_terms or not own.node_selector_terms:
        own_wins = own is not None and (own.node_selector_terms or base is None)
        return own if own_wins else base
    own_term, base_term = own.node_selector_terms[0], base.node_selector_terms[0]
    first = NodeSelectorTerm(
        match_expressions=(*base_term.match_expressions, *own_term.match_expressions),
        match_fields=(*base_term.match_fields, *own_term.match_fields),
    )
    return NodeSelector(node_selector_terms=(first, *own.node_selector_terms[1:]))
