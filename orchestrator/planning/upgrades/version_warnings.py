"""Warns of versions and upgrades that can work, but that Ceph's release notes advise against."""

from collections.abc import Iterator

from orchestrator.model.daemons.upgrade import Upgrade
from orchestrator.model.facts import DaemonType
from orchestrator.model.plan import Reason
from orchestrator.model.spec import CephClusterSpec
from orchestrator.model.view import View
from orchestrator.planning.upgrades import host_target, known_versions, releases
from orchestrator.planning.upgrades.releases import Version, format_release, format_version


def notices(spec: CephClusterSpec, view: View) -> Iterator[Reason]:
    texts = [
        text for version in sorted(_versions(view)) for text in _version_warnings(spec, version)
    ]
    if view.upgrade:
        texts += (*_jump_warnings(view.upgrade), *_gateway_warnings(view.upgrade))
    return (Reason(code="VersionNotAdvised", message=text) for text in texts)


def _versions(view: View) -> set[Version]:
    """Return the versions that the cluster runs once the plan is carried out."""
    if view.upgrade:
        return host_target.versions([view.upgrade.target])
    running = set(releases.count_daemons_by_version(view.cluster, "overall"))
    return running or host_target.versions(host.ceph_version for host in view.hosts.values())


def faults(version: Version) -> Iterator[tuple[str, str]]:
    """Yield the description of each known bug in this version, and the version with the fix."""
    for fault in known_versions.BAD_VERSIONS:
        if version in fault:
            yield f"Ceph {format_version(version)} {fault.effect}", format_version(fault.fixed)


def _version_warnings(spec: CephClusterSpec, version: Version) -> Iterator[str]:
    name = f"Ceph {format_version(version)}"
    yield from (f"{text}; use {fixed} or later" for text, fixed in faults(version))
    if version[0] > known_versions.NEWEST and not spec.ceph_version.allow_unsupported:
        yield (
            f"{name} is newer than {format_release(known_versions.NEWEST)}, the newest release "
            "that is supported; to accept that, set spec.cephVersion.allowUnsupported"
        )


def _gateway_warnings(upgrade: Upgrade) -> Iterator[str]:
    """Warn of known RGW bugs in the target version, while gateways are still to be upgraded.

    `upgrade.parts` has the progress of each daemon type. `left` counts its old daemons.
    """
    if any(part.type is DaemonType.RGW and part.left for part in upgrade.parts):
        for fault in known_versions.BAD_FOR_GATEWAYS:
            if releases.parse_version(upgrade.target) in fault:
                fixed = format_version(fault.fixed)
                yield f"Ceph {upgrade.target} {fault.effect}; use {fixed} or later"


def _jump_warnings(upgrade: Upgrade) -> Iterator[str]:
    """Warn of a discouraged release jump, but only before any daemon has been upgraded."""
    source = min(host_target.versions(upgrade.sources), default=None)
    target = releases.parse_version(upgrade.target)
    if source is None or target is None or any(part.upgraded for part in upgrade.parts):
        return
    if why := known_versions.BAD_JUMPS.get((source[0], target[0])):
        yield (
            f"Ceph advises against an upgrade from {source[0]} straight to {target[0]}: {why}; "
            f"if you can, take {format_release(source[0] + 1)} first"
        )
