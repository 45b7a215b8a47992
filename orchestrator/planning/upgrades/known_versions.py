"""The table of what is known about versions of Ceph, for hosts and Kubernetes alike.

Bring it up to date with each release of Ceph, from its release notes, and then set `CHECKED_ON`.
"""

from dataclasses import dataclass
from datetime import date

from orchestrator.planning.upgrades.releases import Version

CHECKED_ON = date(2026, 11, 18)
"""The day as of which this table is complete."""

NEWEST = 21
"""The newest supported release. A newer one needs `spec.cephVersion.allowUnsupported`."""

DEFAULT = 20
"""The release of a new cluster whose manifest names none: the newest that the tests run."""

OLDEST_IN_PODS: Version = (18, 2, 0)
"""The oldest version that is supported in Kubernetes."""


@dataclass(frozen=True, slots=True)
class Fault:
    """A bug in the versions from `first` up to, but not including, `fixed`.

    `effect` is text for messages, such as "activates OSDs very slowly". `source` is a URL or a CVE.
    """

    first: Version
    fixed: Version
    effect: str
    source: str = ""

    def __contains__(self, version: Version | None) -> bool:
        return version is not None and self.first <= version < self.fixed


@dataclass(frozen=True, slots=True)
class Since:
    """The versions that have a change of behaviour; test with `version in ...`.

    `firsts` has the first such version of each major release. All later releases have it too.
    """

    firsts: tuple[Version, ...]

    def __contains__(self, version: Version | None) -> bool:
        return version is not None and (
            version >= max(self.firsts)
            or any(version[0] == first[0] and version >= first for first in self.firsts)
        )


@dataclass(frozen=True, slots=True)
class Release:
    """A major release's latest version and end of life. Unless `has_ended`, the date is a plan."""

    latest: Version
    end_of_life: date
    has_ended: bool = True


RELEASES_SOURCE = "https://docs.ceph.com/en/latest/releases/"
RELEASES = {
    10: Release((10, 2, 11), date(2018, 7, 1)),
    11: Release((11, 2, 1), date(2017, 8, 1)),
    12: Release((12, 2, 13), date(2020, 3, 1)),
    13: Release((13, 2, 10), date(2020, 7, 22)),
    14: Release((14, 2, 22), date(2021, 6, 30)),
    15: Release((15, 2, 17), date(2022, 8, 9)),
    16: Release((16, 2, 15), date(2024, 3, 4)),
    17: Release((17, 2, 9), date(2025, 1, 13)),
    18: Release((18, 2, 8), date(2026, 3, 20)),
    19: Release((19, 2, 7), date(2026, 10, 31), has_ended=False),
    20: Release((20, 2, 5), date(2027, 6, 1), has_ended=False),
    21: Release((21, 2, 0), date(2028, 10, 28), has_ended=False),
}

DISTROS_SOURCE = "https://endoflife.date/"
LAST_ENDED_DISTROS = {"centos": 8, "rhel": 7, "ubuntu": 20, "debian": 11}
"""For each distribution, the newest major version that gets no more security fixes.

Debian's LTS counts as support; the paid extensions of RHEL and Ubuntu do not. `centos` includes
CentOS Stream.
"""

_TRACKER = "https://tracker.ceph.com/issues/"

BAD_VERSIONS = (
    Fault((17, 2, 8), (17, 2, 9), "has a critical bug in BlueStore", f"{_TRACKER}69764"),
    Fault((18, 2, 5), (18, 2, 7), "has a critical bug in BlueStore", f"{_TRACKER}69764"),
    Fault(
        (19, 2, 1),
        (19, 2, 2),
        "can lose the data of an S3 object that is copied onto itself",
        f"{RELEASES_SOURCE}squid/",
    ),
)
"""The bugs that have no workaround except another version."""

_PG_LOG_DUPS_EFFECT = "can run OSDs out of memory after PGs split or merge"
PG_LOG_DUPS = (
    Fault((15, 2, 0), (16, 2, 11), _PG_LOG_DUPS_EFFECT, f"{_TRACKER}53729"),
    Fault((17, 2, 0), (17, 2, 4), _PG_LOG_DUPS_EFFECT, f"{_TRACKER}53729"),
)
"""Duplicate entries of the PG logs are no longer trimmed, and a restart loads them all again."""

OMAP_CONVERSION = Fault(
    (16, 2, 0),
    (16, 2, 7),
    "can corrupt OSDs of an older release when it repairs or converts them",
    f"{_TRACKER}53062",
)

SLOW_ACTIVATION = Fault((16, 2, 11), (16, 2, 12), "activates OSDs very slowly", f"{_TRACKER}57627")

_FORGED_TICKETS_EFFECT = "lets the owner of any key forge an admin's tickets"
FORGED_TICKETS = (
    Fault((0, 0, 0), (19, 2, 6), _FORGED_TICKETS_EFFECT, "CVE-2025-30156"),
    Fault((19, 3, 0), (20, 2, 4), _FORGED_TICKETS_EFFECT, "CVE-2025-30156"),
)

LAST_WITH_FILESTORE = 17
FIRST_WITH_CEPHADM = 15
LONGEST_JUMP = 2
"""Ceph allows an upgrade over this many releases."""

BAD_JUMPS = {
    (16, 18): "OSDs of 16 claim a feature of 18, so Ceph can call the upgrade finished too early",
}
"""The upgrades from one release to another that Ceph allows, but advises against."""

# The bugs for which the plan has a workaround.
ELASTIC_SHARED_BLOBS = Fault(
    (19, 2, 0), (19, 2, 4), "can lose data of erasure-coded pools", f"{_TRACKER}70390"
)
READ_AFFINITY = Fault((20, 2, 0), (20, 2, 1), "filesystems can lose data")
"""This bug needs `csi.readAffinity`, so we ignore that setting with these versions."""

BAD_FOR_GATEWAYS = (
    Fault((19, 2, 6), (19, 2, 7), "rejects S3 requests with an unsigned Content-Type"),
    Fault((20, 2, 4), (20, 2, 5), "rejects S3 requests with an unsigned Content-Type"),
)
"""These bugs lose no data, so we warn only when an upgrade would bring them to gateways."""

OWN_SIGNATURES = Fault((19, 2, 6), (19, 2, 7), "can reject the requests of its own zones")
"""This bug affects the signed requests between the gateways of a multisite realm."""

RAW_OSD_ID = Fault((19, 2, 0), (19, 2, 1), "gives a new OSD without LVM another id")
"""With this bug, a raw OSD that replaces an old one cannot keep the old OSD's id."""

KEY_TYPES = Since(((19, 2, 6), (20, 2, 4)))
"""Cephx has the key type aes256k, and reports HEALTH_ERR for daemons with older keys."""

STRICT_SIGNATURES = Since(((19, 2, 6), (20, 2, 4)))
"""Gateways reject the signatures that older gateways of other zones send."""

GUARDED_MAX_MDS = Since(((19, 2, 4), (20, 0, 0)))
"""The mons change `max_mds` only with a confirmation while any MDS has a warning."""

UNEQUAL_SITES = Since(((19, 2, 7), (20, 2, 2)))
"""Stretch mode can be enabled even if the CRUSH weights of the two sites differ a little."""

AUTOSCALER_FLAG = Since(((17, 2, 7), (18, 2, 1)))
"""`noautoscale` is a flag of the OSD map. Earlier, it overwrote the mode of each pool."""

LATE_OBJECT_LOCK = Since(((18, 2, 8), (19, 2, 3)))
"""Object lock can be enabled on an existing bucket that has versioning."""

MORE_PGS = Since(((21, 0, 0),))
"""The default of `mon_max_pg_per_osd` is raised, and the autoscaler's target is 200."""

PG_LIMIT, RAISED_PG_LIMIT = 250, 500
"""The defaults of `mon_max_pg_per_osd`. They are used only if the mons did not report a value."""

SEPARATE_CEPH_VOLUME_SINCE = 17
"""The first release with a package for ceph-volume. Earlier, it was in ceph-osd."""

SEPARATE_MGR_MODULES_SINCE = 21
"""The first release in which the mgr's modules for metrics, NFS and schedules are optional."""
