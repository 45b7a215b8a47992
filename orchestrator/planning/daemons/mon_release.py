"""Finds options that must be skipped because the mons' Ceph release does not support them."""

from collections.abc import Iterator, Mapping

from orchestrator.model.plan import Reason
from orchestrator.planning.context import Context
from orchestrator.planning.upgrades.releases import Version, parse_version

COMPRESSION = "ms_osd_compress_mode"
_FIRST_VERSION_BY_OPTION: Mapping[str, Version] = {COMPRESSION: (17, 2, 0)}
"""The first Ceph release that supports each option.

Only options that follow from manifest fields, such as `spec.network`, are listed.
"""


def oldest_version(context: Context) -> Version | None:
    """Return the oldest release that a mon runs or will run.

    Return None if the release of any mon is unknown.
    """
    cluster, hosts = context.view.cluster, context.view.hosts
    running_versions = cluster.versions.get("mon") if cluster else None
    if isinstance(running_versions, Mapping):
        texts = [str(text) for text in running_versions]
    else:
        mon_hosts = [hosts[mon.host] for mon in context.mons if mon.host and mon.host in hosts]
        texts = [host.ceph_version for host in mon_hosts]
    versions = [parse_version(text) for text in texts]
    known = [version for version in versions if version]
    return min(known) if known and len(known) == len(versions) else None


def unknown_options(context: Context) -> frozenset[str]:
    oldest = oldest_version(context)
    return frozenset(
        name for name, since in _FIRST_VERSION_BY_OPTION.items() if oldest and oldest < since
    )


def notices(context: Context) -> Iterator[Reason]:
    wants_compression = context.spec.network.connections.compression.enabled
    if wants_compression and COMPRESSION in unknown_options(context):
        text = (
            "spec.network.connections.compression.enabled: Ceph compresses what daemons send since "
            "release 17, and the mons are older; nothing is compressed until they are upgraded"
        )
        yield Reason(code="CompressionNotKnown", message=text)
