"""Reads versions of Ceph, and knows the names of its releases."""

import re
from collections import Counter

from orchestrator.model.facts import Cluster, DaemonType
from orchestrator.model.formats.raw import mapping_at

Version = tuple[int, int, int]

NAMES = {
    15: "octopus",
    16: "pacific",
    17: "quincy",
    18: "reef",
    19: "squid",
    20: "tentacle",
    21: "umbrella",
}
ALWAYS_UPGRADED = (DaemonType.MON, DaemonType.MGR, DaemonType.OSD, DaemonType.MDS, DaemonType.RGW)
"""The daemon types that we always upgrade, even if somebody else set up the daemons.

A daemon of any other type is upgraded only if we set it up.
"""

_VERSION = re.compile(r"(?:ceph version )?(\d+)\.(\d+)\.(\d+)")


def parse_version(text: str) -> Version | None:
    """Return the version in a text that begins like `ceph version 19.2.3` or `19.2.3`, or None."""
    match = _VERSION.match(text)
    return (int(match[1]), int(match[2]), int(match[3])) if match else None


def format_version(version: tuple[int, ...]) -> str:
    return ".".join(map(str, version))


def format_release(release: int) -> str:
    """Format a major version for messages, such as `18 (reef)`."""
    return f"{release} ({NAMES[release]})" if release in NAMES else str(release)


def major_version(name: str) -> int | None:
    """Return the number of the release with this name.

    Return None if the name is unknown.
    """
    return next((release for release, known in NAMES.items() if known == name), None)


def count_daemons_by_version(cluster: Cluster | None, section: str) -> Counter[Version]:
    """Count the daemons that run each Ceph version.

    `section` is a daemon type, or a key in the output of `ceph versions` such as `overall`.
    """
    name = section
    if isinstance(section, DaemonType) and section.traits.service:
        name = section.traits.service  # `ceph versions` has its own name for this daemon type
    listed = mapping_at(cluster.versions, name) if cluster else {}
    counts: Counter[Version] = Counter()
    for text, count in listed.items():
        if (version := parse_version(str(text))) and isinstance(count, int):
            counts[version] += count
    return counts


def describe_counts(counts: Counter[Version]) -> str:
    """Return a text such as "7 of 18.2.7, 5 of 20.2.4"."""
    return ", ".join(
        f"{counts[version]} of {format_version(version)}" for version in sorted(counts)
    )
