"""Uses the labels of a new host to place it in the CRUSH map, for example in a zone or a rack.

We use the same label keys as Rook.

A host that is already in the CRUSH map stays where it is, even if its labels change. Moving it
would also move its data. So the plan only shows the command for the move, and an admin decides.

`Buckets` looks up hosts in the CRUSH map. `bucket_name(host)` is the name of the host's bucket.
`parent_buckets(host)` is its location, such as `{"rack": "r1", "root": "default"}`, or None if the
host is not in the map.
"""

import re
from collections.abc import Iterator, Mapping

from orchestrator.model.facts import Host
from orchestrator.model.mons import mon_zones
from orchestrator.model.names import HostName
from orchestrator.model.plan import Reason
from orchestrator.model.spec import CephClusterSpec
from orchestrator.planning.crush.crush_names import Buckets, crush_name

# The host label for each CRUSH level, from the widest level to the narrowest.
LEVELS = mon_zones.TOPOLOGY_LABELS
ROOT = "default"


def location_from_labels(host: Host) -> dict[str, str]:
    """Return the CRUSH location from the host's labels, such as `{"zone": "a", "rack": "r1"}`.

    Larger failure domains come first.
    """
    return {
        level: crush_name(host.labels[label])
        for level, label in LEVELS.items()
        if host.labels.get(label)
    }


def parse_location(line: str) -> dict[str, str]:
    """Split a location such as `root=default host=a`. Ceph also takes commas and semicolons."""
    pairs = (pair.partition("=") for pair in re.findall(r"[^\s,;]+", line.strip("\"'")))
    return {level: name.strip("\"'") for level, _, name in pairs}


def root(spec: CephClusterSpec) -> str:
    return spec.storage.config.get("crushRoot") or ROOT


def location(spec: CephClusterSpec, buckets: Buckets, host: Host, bucket: str = "") -> str:
    """Return the `crush_location` for the host's OSDs, such as `root=default host=a rack=r1`.

    The parts are in the same order as in Rook. If the OSDs are already in a host bucket, pass its
    name as `bucket`.
    """
    wanted = location_from_labels(host)
    present = buckets.parent_buckets(host)
    # A host that is in the CRUSH map keeps its present buckets, whatever its labels say.
    if present is not None:
        wanted = {level: present[level] for level in wanted if level in present}
    levels = "".join(f" {level}={name}" for level, name in sorted(wanted.items()))
    return f"root={root(spec)} host={bucket or buckets.bucket_name(host)}{levels}"


def notices(spec: CephClusterSpec, buckets: Buckets) -> Iterator[Reason]:
    """Report hosts whose place in the CRUSH map differs from the manifest or from their labels."""
    for host in buckets.facts.hosts.values():
        present = buckets.parent_buckets(host)
        if present is None:
            continue
        root_name = spec.storage.config.get("crushRoot") or present.get("root", ROOT)
        wanted = {"root": root_name, **location_from_labels(host)}
        actual = {"root": root_name, **present}
        if any(actual.get(level) != bucket for level, bucket in wanted.items()):
            yield _wrong_location_notice(buckets, host, wanted)


def _wrong_location_notice(buckets: Buckets, host: Host, wanted: Mapping[str, str]) -> Reason:
    """Report a host that is not at its desired CRUSH location.

    The host is not moved. The message has the command that moves the host, and the amount
    of data that would move.
    """
    name = buckets.bucket_name(host)
    target = " ".join(f"{level}={bucket}" for level, bucket in wanted.items())
    from_labels = " ".join(
        f"{level}={bucket}" for level, bucket in location_from_labels(host).items()
    )
    source_text = (
        f"its labels say {from_labels}"
        if from_labels
        else f"storage.config.crushRoot is {wanted['root']}"
    )
    text = (
        f"{source_text}, but its OSDs are elsewhere in the CRUSH map; they stay there. "
        f"`ceph osd crush move {name} {target}` moves them, "
        f"and `orchestrator what-if --move '{name} {target}'` says what that does to the data"
    )
    return Reason(code="TopologyDiffers", host=host.name, message=text)


def conflicts(spec: CephClusterSpec, buckets: Buckets) -> dict[HostName, str]:
    """Find new hosts with conflicting topology labels, and give the reason for each.

    The labels may conflict with the CRUSH map or with the labels of other hosts. For
    example, one rack cannot be in two zones, and a rack cannot have the name of a zone.
    """
    hosts = buckets.facts.hosts.values()
    level_by_bucket = {root(spec): "root", **{buckets.bucket_name(host): "host" for host in hosts}}
    ancestors_by_bucket: dict[str, dict[str, str]] = {}
    reasons: dict[HostName, str] = {}
    for host, present in _hosts_with_locations(buckets):
        levels = location_from_labels(host) if present is None else present
        if present is None:
            why = next(_location_conflicts(levels, level_by_bucket, ancestors_by_bucket), "")
            if why:
                reasons[host.name] = why
                continue
        for level, name in levels.items():
            level_by_bucket[name] = level
            ancestors_by_bucket.setdefault(name, {}).update(_wider_levels(levels, level))
    return reasons


def _hosts_with_locations(buckets: Buckets) -> list[tuple[Host, dict[str, str] | None]]:
    """Return all hosts, each with the buckets above it in the CRUSH map.

    Hosts that are not in the map have None instead, and come last.
    """
    in_map: list[tuple[Host, dict[str, str] | None]] = []
    not_in_map: list[tuple[Host, dict[str, str] | None]] = []
    for host in buckets.facts.hosts.values():
        above = buckets.parent_buckets(host)
        if above is None:
            not_in_map.append((host, None))
        else:
            in_map.append((host, {level: above[level] for level in LEVELS if level in above}))
    return in_map + not_in_map


def _location_conflicts(
    new_location: Mapping[str, str],
    level_by_bucket: Mapping[str, str],
    ancestors_by_bucket: Mapping[str, Mapping[str, str]],
) -> Iterator[str]:
    """Yield how a new host's location, given as `{level: name}`, contradicts the known buckets.

    The other two arguments have the level of each known bucket, and the buckets above it.
    """
    for level, name in new_location.items():
        levels_with_name = [level_by_bucket.get(name, level)]
        levels_with_name += [other for other in new_location if new_location[other] == name]
        other = next((used for used in levels_with_name if used != level), "")
        if other:
            yield f"its labels call a {level} {name}, and that is the name of a {other} already"
        for wider, parent in _wider_levels(new_location, level).items():
            known = ancestors_by_bucket.get(name, {}).get(wider, parent)
            if known != parent:
                text = f"its labels put {level} {name} into {wider} {parent}"
                yield f"{text}, and others into {known}"


def _wider_levels(names_by_level: Mapping[str, str], level: str) -> dict[str, str]:
    order = list(LEVELS)
    return {
        wider: name
        for wider, name in names_by_level.items()
        if order.index(wider) < order.index(level)
    }
