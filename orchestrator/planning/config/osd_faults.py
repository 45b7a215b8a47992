"""Protects new OSDs from a bug in Ceph 19.2.0 to 19.2.3.

These releases create OSDs with the feature "elastic shared blobs". This feature corrupts the
metadata of RADOS objects in erasure-coded pools. An OSD crashes when it reads a corrupt object,
and must then be re-created.

We turn the feature off before OSDs are created. Turning it off later does not help existing OSDs.
"""

from collections.abc import Iterator

from orchestrator.model.plan import ConfigSetting
from orchestrator.planning.context import Context
from orchestrator.planning.daemons import mon_release
from orchestrator.planning.options.option_names import option_key
from orchestrator.planning.upgrades.known_versions import ELASTIC_SHARED_BLOBS as FAULT
from orchestrator.planning.upgrades.releases import parse_version

OPTION = "bluestore_elastic_shared_blobs"
# `FAULT` describes the bug: its `effect`, and the range of releases that begins with `first`.
REASON = f"OSDs that Ceph 19.2.0 to 19.2.3 makes with it {FAULT.effect}"


def workaround_settings(context: Context) -> Iterator[ConfigSetting]:
    """Yield the setting that turns off `bluestore_elastic_shared_blobs`, if it is needed.

    It is needed when a new OSD is planned on a host with a faulty Ceph version (19.2.0 to
    19.2.3). If somebody has already set the option, nothing is yielded.
    """
    # The versions are checked first, because it takes long to decide about all disks of a fleet.
    faulty_hosts = (
        name
        for name, host in context.view.hosts.items()
        if parse_version(host.ceph_version) in FAULT
    )
    has_new_osd_on_faulty_host = any(
        decision.wanted  # set if the disk is selected for a new OSD
        for name in faulty_hosts
        for decision in context.disk_inventory.decisions.get(name, ())
    )
    # A mon older than the first faulty release would not know the option.
    oldest_mon_version = mon_release.oldest_version(context)
    if (
        has_new_osd_on_faulty_host
        and oldest_mon_version
        and oldest_mon_version >= FAULT.first
        and not _is_set_by_others(context)
    ):
        # `owned=False`: the option is not recorded as ours, so no later run removes it.
        yield ConfigSetting(section="osd", name=OPTION, value="false", owned=False)


def _is_set_by_others(context: Context) -> bool:
    """Return whether the option is in Ceph's config database or in the manifest's `cephConfig`."""
    cluster = context.view.cluster
    options_in_cluster = {entry.name for entry in cluster.config} if cluster else set()
    options_in_manifest = set()
    for section, options in context.spec.ceph_config.items():
        for raw_name in options:
            _, name = option_key(section, raw_name)
            options_in_manifest.add(name)
    return OPTION in options_in_cluster | options_in_manifest
