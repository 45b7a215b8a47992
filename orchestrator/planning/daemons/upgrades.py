"""Decides whether the cluster may change to the release of Ceph in the manifest's image.

As in Rook, a cluster in HEALTH_ERR is not upgraded, unless the manifest skips the checks. An
upgrade that has begun continues. This is safe, because the mons keep their quorum, and each OSD
waits until Ceph allows it to stop.
"""

import re
from collections.abc import Collection, Iterator, Mapping

from orchestrator.model.facts import Cluster, DaemonType, Facts
from orchestrator.model.plan import Reason
from orchestrator.model.spec import CephClusterSpec

UPGRADED = frozenset({"overall", *map(str, DaemonType)})
"""The types of daemons that get the new image. MDS and gateways get it after all others."""

FIRST = (DaemonType.MON, DaemonType.MGR, DaemonType.OSD)
"""The types of daemons that are upgraded before all others."""

HEALTHY = ("HEALTH_OK", "HEALTH_WARN")
_VERSION = re.compile(r"(?:ceph version )?(\d+)\.(\d+)\.(\d+)")
Version = tuple[int, int, int]


def refused(spec: CephClusterSpec, facts: Facts) -> Iterator[Reason]:
    """Reports why the cluster must not switch to the Ceph release in the manifest's image."""
    cluster, image = facts.cluster, _image_version(facts)
    running = _running_versions(cluster) if cluster else set()
    if cluster is None or image is None or not running or running == {image}:
        return
    newest = max(running)
    if image[0] < newest[0]:
        text = (
            f"the cluster runs Ceph {_format_version(newest)} "
            "and the image of spec.cephVersion holds "
            f"{_format_version(image)}: Ceph cannot go back to an older release; name an image of "
            f"{newest[0]} or newer"
        )
        yield Reason(code="DowngradeRefused", message=text)
    elif (
        (left := _types_not_upgraded(cluster))
        and image[0] > newest[0]
        and not spec.skip_upgrade_checks
    ):
        text = (
            f"the cluster has daemons that this release does not upgrade ({', '.join(left)}): they "
            f"would stay at Ceph {_format_version(newest)}; let Rook upgrade the cluster, or set "
            "spec.skipUpgradeChecks and upgrade them yourself after the OSDs"
        )
        yield Reason(code="UpgradeRefused", message=text)
    elif image not in running and not spec.skip_upgrade_checks and _health(cluster) not in HEALTHY:
        text = (
            f"the cluster runs Ceph {_format_version(newest)} and "
            f"is not upgraded to {_format_version(image)} while "
            f"its health is {_health(cluster) or 'not known'}; repair that first, name the "
            "previous image, or set spec.skipUpgradeChecks"
        )
        yield Reason(code="UpgradeRefused", message=text, transient=True)


def is_unfinished(facts: Facts, kinds: Collection[DaemonType] = FIRST) -> bool:
    """Whether any daemon of these types does not yet run the container image's Ceph release."""
    image, listed = _image_version(facts), facts.cluster.versions if facts.cluster else {}
    texts = (text for kind in kinds for text in _version_strings(listed.get(str(kind))))
    return bool(image) and any(found and found != image for found in map(version, texts))


def _version_strings(found: object) -> list[str]:
    return [str(text) for text in found] if isinstance(found, Mapping) else []


def _types_not_upgraded(cluster: Cluster) -> list[str]:
    """The types of running daemons that this product does not upgrade."""
    listed = cluster.versions.items()
    return sorted(kind for kind, found in listed if found and kind not in UPGRADED)


def _image_version(facts: Facts) -> Version | None:
    """The Ceph release in the container image. None if it is unknown.

    On bare hosts there is no image: people upgrade the packages.
    """
    found = {version(host.ceph_version) for host in facts.hosts.values() if host.pods}
    known = {one for one in found if one}
    return known.pop() if len(known) == 1 else None


def _running_versions(cluster: Cluster) -> set[Version]:
    overall = cluster.versions.get("overall")
    found = (version(str(one)) for one in overall) if isinstance(overall, Mapping) else ()
    return {one for one in found if one}


def version(text: str) -> Version | None:
    """The release in a text that begins like `ceph version 19.2.3`. None if it has no release."""
    found = _VERSION.match(text)
    return (int(found[1]), int(found[2]), int(found[3])) if found else None


def _format_version(version: Version) -> str:
    return ".".join(map(str, version))


def _health(cluster: Cluster) -> str:
    health = cluster.status.get("health")
    return str(health.get("status", "")) if isinstance(health, Mapping) else ""
