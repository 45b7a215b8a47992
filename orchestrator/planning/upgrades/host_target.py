"""Finds the Ceph version for bare hosts from the image tag in the manifest, such as `v20`.

The tag causes a package upgrade only in two cases:

- We installed the host's Ceph packages.
- The inventory sets `ceph_packages: managed`.

Otherwise we leave the packages alone, because the user may just have copied the tag from an
example manifest.
"""

import re
from collections.abc import Iterable

from orchestrator.model.daemons.containers import Image
from orchestrator.model.daemons.packages import Policy
from orchestrator.model.facts import DaemonType, Facts, Host
from orchestrator.model.spec import CephClusterSpec
from orchestrator.planning.upgrades import known_versions, releases
from orchestrator.planning.upgrades.releases import Version

Tag = tuple[int, ...]
"""A full or partial Ceph version, such as (20,) for `v20`. An empty tag matches every version."""

_TAG_PATTERN = re.compile(r"[^@]+:v?(\d\d(?:\.\d+){0,2})(?:-[\w.-]+)?(?:@.+)?")
_STABLE_MINOR = 2
"""The middle number of every stable Ceph version, such as the 2 in 19.2.3."""


def image_tag(spec: CephClusterSpec) -> Tag:
    match = _TAG_PATTERN.fullmatch(spec.ceph_version.image)
    return tuple(map(int, match[1].split("."))) if match else ()


def pinned_image(spec: CephClusterSpec, facts: Facts) -> Image | None:
    """Return the image that the manifest's tag referred to when first pulled. Tags can move.

    Images that hosts use (`image`) go before those that are only `pulled`, and mon hosts go first.
    """
    hosts = sorted(facts.hosts.values(), key=lambda host: not host.daemons_of(DaemonType.MON))
    containers = [host.containers for host in hosts if host.runtime.has_containers]
    images = (
        *(host_containers.image for host_containers in containers),
        *(host_containers.pulled for host_containers in containers),
    )
    return next(
        (image for image in images if image and image.is_called(spec.ceph_version.image)), None
    )


def asked_version(spec: CephClusterSpec, facts: Facts) -> Tag:
    """Return the version of the pinned image, or else the version in the manifest's tag."""
    image = pinned_image(spec, facts)
    pinned_version = releases.parse_version(image.version) if image else None
    return pinned_version or image_tag(spec)


def matching(tag: Tag, candidates: Iterable[Version]) -> set[Version]:
    """Return the candidates that begin with the tag, as 20.2.4 does with `(20,)`."""
    return {version for version in candidates if version[: len(tag)] == tag}


def versions(texts: Iterable[str]) -> set[Version]:
    return set(filter(None, map(releases.parse_version, texts)))


def is_managed(host: Host) -> bool:
    """Return whether we may change the version of the host's packages."""
    if host.runtime.has_containers:
        return True
    if host.package_policy is Policy.UNSET:  # the inventory does not set `ceph_packages`
        # Either we have installed packages here before, or the host has used containers so far.
        return host.packages.ours or host.containers.in_use
    return host.package_policy is Policy.MANAGED


def newest_offered(tag: Tag, hosts: Iterable[Host]) -> Version | None:
    """Choose a Ceph version from the hosts' package repositories, or None if none fits.

    The version must match `tag`, such as `v20`. We prefer the version that is available
    on the largest number of hosts. In a tie, take the newest that is not above our default release,
    or else the newest that we support.
    """
    offers_of_hosts = (host.packages.offers for host in hosts if host.packages.offers)
    offered = [
        version
        for offers in offers_of_hosts
        for version in matching(tag, versions(offers.versions))
    ]
    return max(
        set(offered),
        key=lambda version: (
            offered.count(version),
            version[0] <= known_versions.DEFAULT,
            version[0] <= known_versions.NEWEST,
            version,
        ),
        default=None,
    )


def upgrade_version(spec: CephClusterSpec, facts: Facts) -> Version | None:
    """Return the version to which the daemons are upgraded.

    Return None if no upgrade is asked for, and none is unfinished. A tag such as `v20` starts no
    upgrade if all daemons already run a version 20.x.y.
    """
    tag = asked_version(spec, facts)
    hosts = [host for host in facts.hosts.values() if host.daemons]
    running = versions(daemon.version for host in hosts for daemon in host.daemons)
    kinds = {*releases.ALWAYS_UPGRADED, *(daemon.type for host in hosts for daemon in host.daemons)}
    running |= {
        version
        for kind in kinds
        for version in releases.count_daemons_by_version(facts.cluster, kind)
    }
    return _version_of_tag(tag, hosts, running) or _unfinished_version(tag, facts, running)


def _unfinished_version(tag: Tag, facts: Facts, running: set[Version]) -> Version | None:
    """Return the version of an upgrade that we have begun, and that older daemons still lack.

    Neither an edit of the tag nor other packages on a host end that upgrade: without it, any
    restart would change a daemon's version, out of order and during a pause.
    """
    requests = facts.requests
    mon_versions = releases.count_daemons_by_version(facts.cluster, DaemonType.MON)
    ahead = {version for version in mon_versions if version > min(running)}
    if requests.autoscaler_hold is None:
        # There is no hold if the flag is the admin's. A pause alone may be meant for later, so it
        # counts only together with our record of upgraded mons.
        recorded = versions(name.partition("/")[0] for name in requests.upgrade_times)
        ahead &= recorded if requests.upgrade_pause else set()
    return max(matching(tag, ahead) or ahead, default=None)


def _version_of_tag(tag: Tag, hosts: list[Host], running: set[Version]) -> Version | None:
    """Return the version that the tag asks for, or None if it runs already or cannot be had."""
    if running == matching(tag, running):
        return None
    # `unfinished` is the version of a package installation that was interrupted.
    installed = versions(host.packages.unfinished or host.ceph_version for host in hosts)
    if not any(map(is_managed, hosts)):
        # The admins install the packages. Upgrade once all hosts have the same version.
        admins_install_packages = any(host.package_policy is Policy.UNMANAGED for host in hosts)
        ready = admins_install_packages and len(installed) == 1
        return max(matching(tag, installed), default=None) if ready else None
    version_in_progress = max(matching(tag, running) or matching(tag, installed), default=None)
    defaults = (0, _STABLE_MINOR, 0)
    major, minor, patch = (*tag, *defaults[len(tag) :])  # `v20` becomes 20.2.0
    return version_in_progress or newest_offered(tag, hosts) or (major, minor, patch)
