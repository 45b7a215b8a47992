"""Sets the ratios at which OSDs count as full, if the manifest has values for them.

As in Rook, the ratios are stored in the OSD map, with commands such as
`ceph osd set-full-ratio`. A ratio that is removed from the manifest gets its earlier value back.
"""

from collections.abc import Iterator, Mapping
from itertools import pairwise

from orchestrator.model.disks import full_osds
from orchestrator.model.facts import Cluster
from orchestrator.model.plan import Action, Change, Reason
from orchestrator.model.spec import CephClusterSpec
from orchestrator.model.spec.storage import FULL_RATIOS
from orchestrator.model.subjects import Noun, Subject
from orchestrator.planning.options import earlier_values
from orchestrator.planning.options.earlier_values import Dropped
from orchestrator.shared.stored import RATIO_DIGITS

Ratios = Mapping[str, float]


def ratios_from_spec(spec: CephClusterSpec) -> dict[str, float]:
    """Return the full ratios in the manifest, lowest first.

    Keys are Ceph's names, such as `nearfull`.
    """
    ratio_by_kind = {kind: getattr(spec.storage, name) for kind, name in FULL_RATIOS.items()}
    return {
        kind: round(value, RATIO_DIGITS)
        for kind, value in ratio_by_kind.items()
        if value is not None
    }


def dropped(spec: CephClusterSpec, cluster: Cluster | None) -> Dropped:
    """Return the ratios that the manifest no longer sets, and the values to restore."""
    if cluster is None or not cluster.full_ratios:
        return earlier_values.NOTHING
    # The stored values that the ratios had before we first set them.
    stored = earlier_values.stored_values("full-ratios", cluster)
    return earlier_values.dropped(stored, ratios_from_spec(spec), cluster.full_ratios)


def released(dropped_ratios: Dropped, to_set: Ratios) -> tuple[str, ...]:
    """Return the ratios that we stop managing, of those that the manifest no longer sets.

    These are the ratios that are restored now (`to_set`), and those with no value to restore. A
    ratio that cannot be restored yet is omitted.
    """
    return tuple(
        kind
        for kind in dropped_ratios.names
        if kind in to_set or kind not in dropped_ratios.values_to_restore
    )


def _wanted_ratios(spec: CephClusterSpec, cluster: Cluster | None) -> dict[str, float]:
    earlier = {
        kind: float(value) for kind, value in dropped(spec, cluster).values_to_restore.items()
    }
    return ratios_from_spec(spec) | earlier


def ratios_to_set(spec: CephClusterSpec, cluster: Cluster | None) -> dict[str, float]:
    """Return the ratios that must be set.

    For a new cluster, these are all ratios in the manifest. Nothing is set if the ratios would be
    in the wrong order, for example `nearfull` above `full`, or if they would stop all writes.
    """
    wanted = _wanted_ratios(spec, cluster)
    if cluster is None:
        return wanted
    if not cluster.full_ratios or _misordered_pairs(wanted, cluster.full_ratios):
        return {}
    if _would_stop_writes(wanted, cluster):
        return {}
    return {kind: value for kind, value in wanted.items() if cluster.full_ratios[kind] != value}


def changes(
    ratios: Ratios, cluster: Cluster | None, dropped_ratios: Dropped = earlier_values.NOTHING
) -> Iterator[Change]:
    """Yield the plan's lines for the ratios that are set, and for those we stop managing.

    `dropped_ratios` were removed from the manifest. Those in its `values_to_restore` get their
    earlier value back. Its `releases` yields a line for each of the others, which keep theirs.
    """
    for kind, value in ratios.items():
        before = cluster.full_ratios[kind] if cluster else None
        reason = f"{value:g}, new cluster" if before is None else f"{value:g} instead of {before:g}"
        if kind in dropped_ratios.values_to_restore:
            reason += f": {earlier_values.WHY}"
        yield Change(action=Action.SET, subject=Subject(Noun.RATIO, kind), reason=reason)
    yield from dropped_ratios.releases(lambda kind: Subject(Noun.RATIO, kind))


def notices(cluster: Cluster | None) -> Iterator[Reason]:
    if text := full_osds.describe(cluster):
        yield Reason(code="ClusterFull", message=text)


def blocking_reasons(spec: CephClusterSpec, cluster: Cluster | None) -> Iterator[Reason]:
    """Report full ratios in the manifest that conflict with the ratios that Ceph has now.

    For example, `nearfull` must not be above `full`.
    """
    wanted = _wanted_ratios(spec, cluster)
    misordered = _misordered_pairs(wanted, cluster.full_ratios) if cluster else ()
    for lower, higher, values in misordered:
        text = (
            f"the {lower} ratio would be {values[lower]:g} and the {higher} ratio "
            f"{values[higher]:g}, which Ceph calls an error; give both in spec.storage"
        )
        yield Reason(code="RatiosOutOfOrder", message=text)
    if cluster and _would_stop_writes(wanted, cluster):
        is_in_manifest = spec.storage.full_ratio is not None
        what = (
            "spec.storage.fullRatio"
            if is_in_manifest
            else "without spec.storage.fullRatio, the earlier"
        )
        text = (
            f"{what} {wanted['full']:g} would stop all writes, because an "
            f"OSD is {_highest_use(cluster):.1%} full already. Choose a higher ratio, "
            "or add capacity"
        )
        yield Reason(code="FullRatioTooLow", message=text)


def _would_stop_writes(wanted: Ratios, cluster: Cluster) -> bool:
    ratio = wanted.get("full", 1.0)
    return ratio < cluster.full_ratios.get("full", 0.0) and ratio <= _highest_use(cluster)


def _highest_use(cluster: Cluster) -> float:
    """Return how full the fullest OSD is. Without per-OSD figures, return the cluster's average."""
    shares = [osd.used / osd.size for osd in (cluster.osd_usage or {}).values() if osd.size]
    average = cluster.df.get("total_used_raw_ratio")
    return max(shares, default=average if isinstance(average, float) else 0.0)


def _misordered_pairs(wanted: Ratios, current: Ratios) -> list[tuple[str, str, Ratios]]:
    """Find full ratios that would be in the wrong order, such as `nearfull` above `full`.

    Each item looks like `("nearfull", "backfillfull", all_ratios)`. We check only the pairs in
    which at least one ratio comes from the manifest.
    """
    if not current:
        return []
    values = {**current, **wanted}
    return [
        (lower, higher, values)
        for lower, higher in pairwise(FULL_RATIOS)
        if {lower, higher} & set(wanted) and values[lower] > values[higher]
    ]
