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

ALL = "all"
PREPARE_OSD = "prepareosd"
NONE = Placement()


def for_daemon_type(spec: CephClusterSpec, kind: DaemonType) -> Placement:
    """Return the placement for daemons of type `kind`.

    For mons, mgrs and existing OSDs, it is merged with `spec.placement.all`. Other daemon types
    have no key in the CephCluster's placement, so `all` does not apply to them.
    """
    specific = spec.placement.get(str(kind), NONE)
    has_key_in_cluster_placement = bool(kind.traits.placement)
    if not has_key_in_cluster_placement:
        return specific
    return (
        _merge_for_osds(_osd_base_placement(spec), specific)
        if kind is DaemonType.OSD
        else merge_placements(_placement_of_all(spec), specific)
    )


def for_osd_preparation(spec: CephClusterSpec) -> Placement:
    """Return the placement of the jobs that create OSDs on disks."""
    return _merge_for_osds(_osd_base_placement(spec), spec.placement.get(PREPARE_OSD, NONE))


def for_device_set(spec: CephClusterSpec, specific: Placement) -> Placement:
    return _merge_for_osds(_osd_base_placement(spec), specific)


def _placement_of_all(spec: CephClusterSpec) -> Placement:
    return spec.placement.get(ALL, NONE)


def _osd_base_placement(spec: CephClusterSpec) -> Placement:
    return NONE if spec.storage.only_apply_osd_placement else _placement_of_all(spec)


def merge_placements(base: Placement, specific: Placement) -> Placement:
    """Merge a daemon's own placement with the base placement.

    Each field that the daemon's placement sets overrides the base. The tolerations of both are
    kept.
    """
    return Placement(
        node_affinity=_specific_or_base(specific.node_affinity, base.node_affinity),
        pod_affinity=_specific_or_base(specific.pod_affinity, base.pod_affinity),
        pod_anti_affinity=_specific_or_base(specific.pod_anti_affinity, base.pod_anti_affinity),
        tolerations=tuple(dict.fromkeys((*specific.tolerations, *base.tolerations))),
        topology_spread_constraints=specific.topology_spread_constraints
        or base.topology_spread_constraints,
    )


def _specific_or_base(specific: T | None, base: T | None) -> T | None:
    return base if specific is None else specific


def _merge_for_osds(base: Placement, specific: Placement) -> Placement:
    both = merge_placements(base, specific)
    return both.model_copy(
        update={"node_affinity": _merge_affinities(base.node_affinity, specific.node_affinity)}
    )


def _merge_affinities(
    base: NodeAffinity | None, specific: NodeAffinity | None
) -> NodeAffinity | None:
    if base is None or specific is None:
        return base if specific is None else specific
    return NodeAffinity(
        preferred_during_scheduling_ignored_during_execution=(
            *base.preferred_during_scheduling_ignored_during_execution,
            *specific.preferred_during_scheduling_ignored_during_execution,
        ),
        required_during_scheduling_ignored_during_execution=_merge_required_terms(
            base.required_during_scheduling_ignored_during_execution,
            specific.required_during_scheduling_ignored_during_execution,
        ),
    )


def _merge_required_terms(
    base: NodeSelector | None, specific: NodeSelector | None
) -> NodeSelector | None:
    """Merge two required node affinities: a host must match the first term of each.

    Further terms of the daemon's own affinity are kept as alternatives. Further terms of the base
    affinity are ignored.
    """
    if specific is None:
        return base
    if base is None:
        return specific
    if not specific.node_selector_terms:
        return base
    if not base.node_selector_terms:
        return specific
    specific_term = specific.node_selector_terms[0]
    base_term = base.node_selector_terms[0]
    first = NodeSelectorTerm(
        match_expressions=(*base_term.match_expressions, *specific_term.match_expressions),
        match_fields=(*base_term.match_fields, *specific_term.match_fields),
    )
    return NodeSelector(node_selector_terms=(first, *specific.node_selector_terms[1:]))
