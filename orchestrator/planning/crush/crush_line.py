"""Chooses the value of `crush_location` in a host's ceph.conf.

When an OSD starts, it moves to this location in the CRUSH map. Existing OSDs should not move, so
for them we write their current location.

An admin may have set the location in the mons' config database, or with a location hook. Then we
do not add `crush_location`, because it would override the admin's choice.

`buckets.buckets_with_osds(host)` has the CRUSH host buckets that contain the host's OSDs. It
includes `NO_HOST` if an OSD is in none. `buckets.osds(host)` maps each of these OSDs to its
bucket, and `buckets.is_called(host, name)` says whether the bucket `name` is named after the host.

A `line` is a value of `crush_location`, such as `root=default host=a`. `LOCATION` is the name of
that option, `UPDATE` is `osd_crush_update_on_start`, and `DECIDING` has both and the location hook.
"""

from collections.abc import Iterator, Mapping

from orchestrator.model.daemons import supervisor
from orchestrator.model.deltas import Delta
from orchestrator.model.facts import DaemonType, Facts, Host
from orchestrator.model.names import OsdId
from orchestrator.model.plan import Reason
from orchestrator.model.spec import CephClusterSpec
from orchestrator.planning.crush import topology
from orchestrator.planning.crush.crush_names import DECIDING, LOCATION, NO_HOST, UPDATE, Buckets
from orchestrator.planning.options import option_values


def desired_location(spec: CephClusterSpec, buckets: Buckets, host: Host) -> str:
    """Return the desired value of `crush_location` in the host's ceph.conf.

    An empty result means "leave ceph.conf as it is". In Kubernetes there is always a value,
    because each pod needs an explicit CRUSH location.
    """
    if not supervisor.shares_ceph_conf(host):
        return topology.location(spec, buckets, host)
    if _is_map_unknown(buckets.facts):
        return ""
    line = host.conf.crush_location or ""
    osd_buckets = buckets.buckets_with_osds(host)
    is_line_for_this_host = bool(line) and buckets.is_called(host, _host_in_location(line))
    if not osd_buckets and is_line_for_this_host and not topology.location_from_labels(host):
        return line  # the host has no OSD yet, and no label contradicts the line
    if _are_scattered(osd_buckets) or (_has_admin_location(buckets, host) and not line):
        return ""
    bucket = next(iter(osd_buckets), "")
    bucket_at_next_start = _host_in_location(line) or _default_bucket(host)
    if bucket and (bucket == bucket_at_next_start or _is_update_on_start_off(buckets, host)):
        return line  # the OSDs stay where they are
    return topology.location(spec, buckets, host, bucket)


def _are_scattered(osd_buckets: frozenset[str]) -> bool:
    """Return whether the OSDs are in several host buckets, or one is in none."""
    return len(osd_buckets) > 1 or NO_HOST in osd_buckets


def _default_bucket(host: Host) -> str:
    """Return Ceph's default CRUSH bucket for the OSDs of `host`: the short hostname."""
    return host.hostname.split(".")[0]


def osd_move(spec: CephClusterSpec, buckets: Buckets, host: Host, osd: OsdId) -> Delta | None:
    """Return the host in the CRUSH map to which the OSD moves when it starts, if it moves."""
    before = buckets.osds(host).get(osd, "")
    if (
        not before
        or before in buckets.buckets_with_osds(host)
        or _is_update_on_start_off(buckets, host)
    ):
        return None
    line = desired_location(spec, buckets, host) or host.conf.crush_location or ""
    after = _host_in_location(line) or _default_bucket(host)
    return Delta("host", after, before)


def _is_map_unknown(facts: Facts) -> bool:
    """Return whether Ceph failed to answer the query for its OSDs or for its config database."""
    return bool(facts.cluster and {"osds", "config"} & set(facts.cluster.failed_queries))


def _host_in_location(line: str) -> str:
    return topology.parse_location(line).get("host", "")


def _has_admin_location(buckets: Buckets, host: Host) -> bool:
    """Return whether an admin has set a location or a hook, or turned off updates on start."""
    return any(
        name != UPDATE or value in option_values.FALSE
        for name, value in _admin_location_options(buckets, host)
    )


def _is_update_on_start_off(buckets: Buckets, host: Host) -> bool:
    """Return whether `osd_crush_update_on_start` is off for any OSD of `host`."""
    return any(
        name == UPDATE and value in option_values.FALSE
        for name, value in _admin_location_options(buckets, host)
    )


def _admin_location_options(buckets: Buckets, host: Host) -> Iterator[tuple[str, str]]:
    """Yield (name, value) for each CRUSH location option that an admin set for the host's OSDs."""
    osd_sections = {f"osd.{daemon.id}" for daemon in host.daemons_of(DaemonType.OSD)}
    for section, options in host.conf.sections.items():
        if section in {"global", "osd", *osd_sections}:
            # `crush_location` in the section [osd] is the line that we write, so it is ignored.
            yield from _location_options(
                options, ignored_option=LOCATION if section == "osd" else ""
            )
    for option in buckets.options:
        if option.section in {"global", "osd", *osd_sections}:
            yield from _location_options({option.name: option.value})


def _location_options(
    options: Mapping[str, str], ignored_option: str = ""
) -> Iterator[tuple[str, str]]:
    for name, value in options.items():
        if name in DECIDING and name != ignored_option and value:
            yield name, value.lower()


def notices(buckets: Buckets) -> Iterator[Reason]:
    """Report OSDs that will move in the CRUSH map when they start again.

    This happens if the OSDs of one host are in several buckets. The host's ceph.conf has
    only one `crush_location`, so all its OSDs move to the same bucket.
    """
    for host in filter(supervisor.shares_ceph_conf, buckets.facts.hosts.values()):
        if _is_map_unknown(buckets.facts) or _is_update_on_start_off(buckets, host):
            continue
        line = host.conf.crush_location or ""
        is_left_to_admin = not line and _has_admin_location(buckets, host)
        if _are_scattered(buckets.buckets_with_osds(host)) and not is_left_to_admin:
            yield from _osd_move_notices(
                buckets, host, _host_in_location(line) or _default_bucket(host)
            )


def _osd_move_notices(buckets: Buckets, host: Host, target: str) -> Iterator[Reason]:
    moving_osds_by_bucket: dict[str, list[OsdId]] = {}
    for osd, bucket in buckets.osds(host).items():
        osd_options = host.conf.sections.get(f"osd.{osd}", {})
        if bucket != target and LOCATION not in osd_options:
            moving_osds_by_bucket.setdefault(bucket, []).append(osd)
    for bucket, osds in moving_osds_by_bucket.items():
        names = ", ".join(f"osd.{osd}" for osd in sorted(osds))
        where = f"in host {bucket} of the CRUSH map" if bucket else "in no host of the CRUSH map"
        text = (
            f"{names}: now {where}, and in host {target} after the next start, which moves data "
            f"(`orchestrator what-if --move 'osd.{min(osds)} host={target}'`); "
            "`crush_location` in a section [osd.N] of "
            "this host's ceph.conf keeps an OSD where it is"
        )
        yield Reason(code="OsdMovesAtStart", host=host.name, message=text)
