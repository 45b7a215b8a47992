"""Validates the `orchestrator host` commands, and builds the requests that they store.

A request is an entry in the mons' config-key store, such as "drain this host". Later plans carry
it out. Each public function returns a `RequestChange`: the requests to store, and a description for
the user.
"""

from collections.abc import Iterator
from dataclasses import replace

from orchestrator.model.disks import decommissioning
from orchestrator.model.facts import Cluster, DaemonType, Facts, Host, Osd
from orchestrator.model.mons import endpoints
from orchestrator.model.names import HostName
from orchestrator.model.stored_requests.retirements import (
    HostGoal,
    HostRequest,
    OsdGoal,
    OsdRequest,
    Source,
)
from orchestrator.planning.crush.crush_names import Buckets
from orchestrator.planning.decommissioning import leaving_osd, osd_requests
from orchestrator.planning.decommissioning.request_change import (
    NotFoundError,
    RefusedError,
    RequestChange,
    require_cluster,
)
from orchestrator.shared import wording


def drain(facts: Facts, name: HostName, *, zap: bool = False, force: bool = False) -> RequestChange:
    """Build the requests that `orchestrator host drain` will store.

    A drain moves or removes all daemons of a host. It also works if the host is unreachable, or
    is no longer in the inventory.
    """
    cluster = require_cluster(facts)
    host, bucket = _find_host_and_bucket(facts, name)
    existing_request = decommissioning.host_request(facts, name)
    request = HostRequest(
        host=name, goal=HostGoal.DRAIN, bucket=bucket, mons=_mons_on_host(facts, host)
    )
    if existing_request and existing_request.goal is HostGoal.DRAIN:
        request = existing_request
    elif existing_request:
        # The drain takes over the `noout` flag of a maintenance, to unset it later.
        request = replace(request, noout=existing_request.noout)
    ids = [osd.id for osd in _osds_on_host(cluster, host, bucket)]
    osd_change = osd_requests.decommission(facts, ids, OsdGoal.REMOVE, zap=zap, force=force)
    removals = [
        removal for removal in decommissioning.osd_requests(facts) if removal.goal is OsdGoal.REMOVE
    ]
    # An OSD whose removal was requested earlier keeps its `source`, the origin of the request. So
    # `host return` cancels only the removals that the drain has caused.
    earlier_sources = {removal.key: removal.source for removal in removals}
    # With --zap, also wipe the OSDs that an earlier command has removed without wiping.
    unwiped = [
        removal
        for removal in removals
        if zap and removal.done and removal.host == name and not removal.zap
    ]
    wipes = (f"WIPE the devices of the removed {removal.name} (--zap)" for removal in unwiped)
    requests = (
        replace(osd_request, source=earlier_sources.get(osd_request.key, Source.HOST_DRAIN))
        for osd_request in osd_change.to_store
        if isinstance(osd_request, OsdRequest)
    )
    in_maintenance = existing_request and existing_request.goal is HostGoal.MAINTENANCE
    ended = ["  end its maintenance"] if in_maintenance else []
    return RequestChange(
        lines=(*_drain_lines(host, request, cluster), *ended, *osd_change.lines, *wipes),
        to_store=(
            *requests,
            *(replace(removal, zap=True, wiped=False) for removal in unwiped),
            request,
        ),
    )


def _drain_lines(host: Host, request: HostRequest, cluster: Cluster) -> Iterator[str]:
    yield f"drain {host.name}{'' if host.reachable else ', which is unreachable'}:"
    yield "  place no new daemon on it"
    mons = (mon.name for mon in cluster.mons if mon.name in request.mons)
    yield from (f"  replace mon.{name} by a mon on another host" for name in mons)
    others = [
        daemon.name
        for daemon in host.daemons
        if daemon.type not in {DaemonType.MON, DaemonType.OSD}
    ]
    if not host.reachable:
        yield "  stop waiting for it, and start its other daemons on other hosts"
    elif others and host.platform.places_daemons:  # in Kubernetes
        yield f"  leave {', '.join(others)} to `kubectl drain`"
    elif others:
        yield f"  move {', '.join(others)} to other hosts"
    yield "  take it out of the CRUSH map when it is empty"
    yield from _unmanaged_lines(host)


def _unmanaged_lines(host: Host) -> Iterator[str]:
    """Warn about cephadm's containers on the host that we do not manage."""
    if names := ", ".join(host.containers.unmanaged_names):
        yield f"  WARNING: nobody moves {names} of cephadm, which will stop with the host"


def maintenance(
    facts: Facts, name: HostName, *, force: bool = False, for_reboot: bool = False
) -> RequestChange:
    """Build the request that puts a host into maintenance, for example for a reboot.

    Later, when the request is stored, Ceph is asked whether the host's daemons may stop.
    """
    cluster = require_cluster(facts)
    host, bucket = _find_host_and_bucket(facts, name)
    existing_request = decommissioning.host_request(facts, name)
    if existing_request and existing_request.goal is HostGoal.DRAIN:
        raise RefusedError(f"{name} is drained; use `orchestrator host return {name}` first")
    if not force and _has_last_mgr(facts, cluster, host):
        raise RefusedError(
            f"{name} has the last mgr that runs outside of a maintenance or a drain; end that, "
            "start another one, or raise spec.mgr.count. "
            "Its mon, OSDs and MDS were not checked yet, and --force skips those checks too: "
            f"first see `orchestrator what-if --lose host/{name}`"
        )
    osds = _osds_on_host(cluster, host, bucket)
    # When the host returns, we wait for the OSDs that are up now. If all are down already, we wait
    # for those that are marked `in`.
    awaited_osds = [osd for osd in osds if osd.up] or [osd for osd in osds if osd.in_]
    request = HostRequest(
        host=name,
        goal=HostGoal.MAINTENANCE,
        bucket=bucket,
        osds=tuple(osd.id for osd in awaited_osds),
        mons=_mons_on_host(facts, host),
        mds=tuple(mds.id for mds in host.daemons_of(DaemonType.MDS) if mds.running),
        boot_id=host.boot_id or (existing_request.boot_id if existing_request else ""),
        force=force,
        for_reboot=for_reboot,
    )
    lines = (
        f"maintenance of {name}:",
        "  do not ask Ceph (--force)" if force else "  ask Ceph whether its daemons may stop",
        *([f"  set noout on the CRUSH bucket {bucket} alone"] if bucket else []),
        "  leave its daemons alone until the host is back",
        *_unmanaged_lines(host),
        *_other_cordon_lines(facts, host),
    )
    return RequestChange(lines=lines, to_store=(request,))


def _other_cordon_lines(facts: Facts, host: Host) -> Iterator[str]:
    """Warn of other cordoned nodes with mons or OSDs. Ceph's checks assume that they stay up."""
    running: list[str] = []
    drained: list[str] = []
    for other in facts.hosts.values():
        daemons = (*other.daemons_of(DaemonType.MON), *other.daemons_of(DaemonType.OSD))
        if other is not host and other.cordon and daemons:
            (running if any(daemon.running for daemon in daemons) else drained).append(other.name)
    if running:
        yield (
            f"  WARNING: the checks count on {wording.join_limited(running)}, although cordoned; "
            f"do not drain or stop that before {host.name} is back"
        )
    if drained:
        yield (
            f"  the daemons of {wording.join_limited(drained)} stay down while that is cordoned; "
            "`kubectl uncordon` lets them start"
        )


def _has_last_mgr(facts: Facts, cluster: Cluster, host: Host) -> bool:
    """Return whether stopping `host` would leave the cluster without a running mgr.

    Mgrs on hosts that are drained or in maintenance do not count. The result is False if `host`
    has no mgr. It is also False in Kubernetes, which starts the mgr on another node by itself.
    """
    unavailable_mgrs = {
        mgr.id
        for mgr_host, mgr in facts.daemons(DaemonType.MGR)
        if mgr_host is host or decommissioning.out_of_service_reason(facts, mgr_host.name)
    }
    running = {name for name in (cluster.mgr.active, *cluster.mgr.standbys) if name}
    return (
        not host.platform.places_daemons
        and bool(host.daemons_of(DaemonType.MGR))
        and running <= unavailable_mgrs
    )


def return_to_service(facts: Facts, name: HostName) -> RequestChange:
    """Build the requests that end the maintenance or the drain of a host.

    OSDs that were destroyed meanwhile do not come back.
    """
    require_cluster(facts)
    _find_host_and_bucket(facts, name)
    existing_request = decommissioning.host_request(facts, name)
    # Cancel the removals that the drain has requested. `osd.old_osd` is None once an OSD is
    # destroyed.
    osd_change = osd_requests.cancellation(
        [
            osd.request
            for osd in leaving_osd.find_all(facts)
            if osd.old_osd and (osd.request.host, osd.request.source) == (name, Source.HOST_DRAIN)
        ]
    )
    if existing_request is None:
        return replace(
            osd_change, lines=(f"{name} is neither in maintenance nor drained", *osd_change.lines)
        )
    flag = ", and unset its noout" if existing_request.noout else ""
    return RequestChange(
        lines=(f"return {name}: let it run daemons again{flag}", *osd_change.lines),
        to_store=(
            *osd_change.to_store,
            replace(existing_request, goal=HostGoal.RETURN, done=False),
        ),
    )


def _find_host_and_bucket(facts: Facts, name: HostName) -> tuple[Host, str]:
    """Return the host with this name, and the name of its CRUSH bucket.

    Search the inventory first. Then search the stored drain and maintenance requests, and the
    CRUSH buckets. Raise NotFoundError if there is no such host.
    """
    buckets = Buckets(facts=facts).bucket_by_host
    if name in facts.hosts:
        return facts.hosts[name], buckets.get(name, "")
    buckets_without_host = set(require_cluster(facts).crush_hosts) - set(buckets.values())
    existing_request = decommissioning.host_request(facts, name)
    if existing_request or name in buckets_without_host:
        bucket = existing_request.bucket if existing_request else name
        return Host(name=name, reachable=False), bucket
    host_names = wording.join_limited(
        [*facts.hosts, *sorted(buckets_without_host)], osd_requests.SHOWN
    )
    raise NotFoundError(f"the cluster has no host {name}; its hosts are: {host_names}")


def _osds_on_host(cluster: Cluster, host: Host, bucket: str) -> list[Osd]:
    uuids = {daemon.osd_uuid for daemon in host.daemons}
    return [osd for osd in cluster.osds if osd.uuid in uuids or (bucket and osd.host == bucket)]


def _mons_on_host(facts: Facts, host: Host) -> tuple[str, ...]:
    """Return the names of the monmap's mons that are on `host`.

    If `host` is unreachable, we must guess. We take the mons that we did not find on any host.
    If other hosts are unreachable too, we keep only the mons with the IP address of `host`.
    """
    members = require_cluster(facts).mons
    if host.reachable:
        local_mons = {mon.id for mon in host.daemons_of(DaemonType.MON)}
        return tuple(mon.name for mon in members if mon.name in local_mons)
    located_mons = {mon.id for _, mon in facts.daemons(DaemonType.MON)}
    is_only_unreachable = all(other.reachable or other is host for other in facts.hosts.values())
    return tuple(
        mon.name
        for mon in members
        if mon.name not in located_mons
        and (is_only_unreachable or endpoints.parse_ip_and_ports(mon.addrs)[0] == host.address)
    )
