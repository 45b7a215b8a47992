"""Reads the zones for mons from `spec.mon.zones` or `spec.mon.stretchCluster`."""

import math
from collections.abc import Mapping
from dataclasses import dataclass

from orchestrator.model.spec import CephClusterSpec

TOPOLOGY_LABELS: Mapping[str, str] = {
    "region": "topology.kubernetes.io/region",
    "zone": "topology.kubernetes.io/zone",
    **{
        level: f"topology.rook.io/{level}"
        for level in ("datacenter", "room", "pod", "pdu", "row", "rack", "chassis")
    },
}
"""Maps each CRUSH level above `host` to a node label, from `region` down to `chassis`.

The value of the label is the name of the CRUSH bucket.
"""

DEFAULT_LABEL = TOPOLOGY_LABELS["zone"]


@dataclass(frozen=True, slots=True, kw_only=True)
class Zones:
    """The zones in which the manifest places the mons.

    - `label`: the host label that contains the zone name
    - `mon_limits`: the maximum number of mons in each zone
    - `arbiter`: the zone of the tiebreaker mon; empty unless this is a stretch cluster
    """

    label: str
    mon_limits: Mapping[str, int]
    arbiter: str = ""

    @property
    def level(self) -> str:
        """The type of the zones' buckets in the CRUSH map, such as `zone` or `datacenter`."""
        return self.label.rpartition("/")[2]

    @property
    def data_zones(self) -> tuple[str, ...]:
        return tuple(name for name in self.mon_limits if name != self.arbiter)

    def zone_of(self, labels: Mapping[str, str]) -> str:
        return labels.get(self.label, "")


def from_spec(spec: CephClusterSpec) -> Zones | None:
    """Return the zones for the mons, or None if the manifest names no zones."""
    mon = spec.mon
    stretch = mon.stretch_cluster
    if stretch and stretch.zones:
        arbiter = next(zone.name for zone in stretch.zones if zone.arbiter)
        mon_limits = {arbiter: 1} | {
            zone.name: mon.count // 2 for zone in stretch.zones if not zone.arbiter
        }
        label = stretch.failure_domain_label or DEFAULT_LABEL
        return Zones(label=label, mon_limits=mon_limits, arbiter=arbiter)
    if not mon.zones:
        return None
    mons_per_zone = math.ceil(mon.count / len(mon.zones))
    mon_limits = {zone.name: mons_per_zone for zone in mon.zones}
    return Zones(label=mon.failure_domain_label or DEFAULT_LABEL, mon_limits=mon_limits)


def stretch_zones(spec: CephClusterSpec) -> Zones | None:
    zones = from_spec(spec)
    return zones if zones and zones.arbiter else None
