"""Plans the deletion of a cluster.

1. The mgrs, the OSDs and other daemons stop.
2. The mons stop. They are last, so that Ceph answers queries until then.
3. The configuration is removed from each host.

Disks, data and keys are removed only if `cleanupPolicy.confirmation` is set, as in Rook.
If the deletion is interrupted after any step, the next run can still find the remaining
parts. Other clusters are not touched.

`parts` is all that belongs to the cluster on a host: daemons, disks, keys, ceph.conf (`conf`), and
auxiliary `services` such as the crash collector. `destroy` says how to wipe the disks, and is None
if the data must stay.
"""

from collections.abc import Iterator, Mapping, Sequence

from orchestrator.model.disks import volume_claims
from orchestrator.model.facts import DaemonType, Facts
from orchestrator.model.names import Fsid
from orchestrator.model.phases import Phase
from orchestrator.model.plan import (
    AbsentStep,
    Action,
    Change,
    CleanHost,
    CleanupStep,
    DataPolicy,
    Reason,
    Sanitizing,
    Step,
)
from orchestrator.model.spec import CephClusterSpec
from orchestrator.model.spec.lifecycle import DESTROY
from orchestrator.model.subjects import Noun, Subject
from orchestrator.planning.daemons import daemon_removal
from orchestrator.planning.deletion import cluster_parts, pvcs, volumes
from orchestrator.planning.deletion.cluster_parts import ClusterParts
from orchestrator.planning.inputs import Inputs
from orchestrator.planning.osds import osd_reasons
from orchestrator.planning.proposals import NOTHING, Proposal
from orchestrator.planning.services import host_services
from orchestrator.shared import wording

MAX_LISTED = 6
"""How many places a message lists at most."""
CONF = Subject(Noun.FILE, "/etc/ceph/ceph.conf")
UNREACHABLE_CODE = "HostUnreachable"
DELETED_REASON = "the cluster is deleted"
STANDARD_SERVICES = frozenset({"mon", "mgr", "osd", "crash", "ceph-exporter"})
"""The Ceph services that are part of every cluster that we set up."""
CONFIRMED_REASON = "confirmed by cleanupPolicy"


def propose(inputs: Inputs) -> Proposal:
    """Propose all steps that remove the cluster from its hosts.

    The data of the cluster stays, unless the manifest confirms that it may be destroyed.
    """
    if inputs.location.is_refused:  # the manifest cannot be applied at all
        return NOTHING
    spec = inputs.spec
    # In the view `cluster_hosts`, hosts that hold another cluster count as unreachable.
    facts = inputs.views.cluster_hosts
    fsid = inputs.layout.fsid
    destroy = _sanitize_settings(spec)
    unreachable = tuple(_unreachable_host_reasons(facts, destroy))
    if fsid is None:
        return Proposal(blocked=(*(_unwiped_data_reasons(facts) if destroy else ()), *unreachable))
    pvc_osd_uuids = volume_claims.osd_uuids(facts.claims)
    parts = [
        cluster_parts.find_on_host(host, fsid, pvc_osd_uuids)
        for host in facts.hosts.values()
        if host.reachable
    ]
    volume_blockers = tuple(volumes.blocking_reasons(spec, facts, parts)) if destroy else ()
    if volume_blockers:
        return Proposal(blocked=(*volume_blockers, *unreachable))
    steps: tuple[Step, ...] = (
        *_stop_steps(parts, fsid, tuple(kind for kind in DaemonType if kind is not DaemonType.MON)),
        *_stop_steps(parts, fsid, (DaemonType.MON,)),
        *_cleanup_steps(parts, fsid, destroy),
        *pvcs.steps(facts, fsid, destroy=destroy is not None),
    )
    return Proposal(steps=steps, blocked=unreachable, notices=tuple(_foreign_daemon_notices(facts)))


def _unwiped_data_reasons(facts: Facts) -> Iterator[Reason]:
    """Report the data that cannot be wiped, although confirmed, because the fsid is unknown.

    Without the fsid, we cannot distinguish our disks from those of another cluster.
    """
    locations_by_fsid: dict[str, dict[str, None]] = {}
    for fsid, place in cluster_parts.data_of_any_cluster(facts):
        locations_by_fsid.setdefault(fsid, {})[place] = None
    for fsid, names in locations_by_fsid.items():
        text = (
            "nothing is wiped, because the fsid of this cluster is no longer known. Data of "
            f"cluster {fsid} is still in {wording.join_limited(list(names), MAX_LISTED)}. If that "
            "is this cluster, restore its fsid. If not, remove spec.cleanupPolicy.confirmation"
        )
        yield Reason(code="WipeImpossible", message=text)


def _foreign_daemon_notices(facts: Facts) -> Iterator[Reason]:
    """Report daemons that the deletion does not stop, because somebody else has set them up."""
    names = sorted(_foreign_daemons(facts)) if not facts.platform.places_daemons else ()
    if names:
        text = f"{', '.join(names)}: set up by others; they are not stopped, and lose their cluster"
        yield Reason(code="OthersStay", message=text)


def _foreign_daemons(facts: Facts) -> Iterator[str]:
    """Yield the daemons in `ceph status` that were not found on the inventory's hosts.

    An example is an MDS or an RGW that somebody runs on another machine.
    """
    daemons = [daemon for host in facts.hosts.values() for daemon in host.daemons]
    names = {daemon.name for daemon in daemons}
    status = facts.cluster.status if facts.cluster else {}
    ranks = (status.get("fsmap") or {}).get("by_rank") or ()
    active = (f"mds.{rank.get('name', '?')}" for rank in ranks if isinstance(rank, Mapping))
    yield from (name for name in active if name not in names)
    services = (status.get("servicemap") or {}).get("services") or {}
    types = {daemon.type.traits.service for daemon in daemons} | STANDARD_SERVICES
    yield from (str(name) for name in services if name not in types)


def _sanitize_settings(spec: CephClusterSpec) -> Sanitizing | None:
    """Return how the disks are wiped, or None if the manifest does not confirm the destruction."""
    policy = spec.cleanup_policy
    if policy.confirmation != DESTROY:
        return None
    disks = policy.sanitize_disks
    return Sanitizing(method=disks.method, data_source=disks.data_source, iteration=disks.iteration)


def _unreachable_host_reasons(facts: Facts, destroy: Sanitizing | None) -> Iterator[Reason]:
    """Report the unreachable hosts that delay the deletion of the cluster.

    A lost Kubernetes node delays it only if disks must be wiped. Otherwise we can ignore the node,
    because Kubernetes itself removes its pods. `places_daemons` is true in Kubernetes.
    """
    for host in facts.hosts.values():
        is_lost_node = host.platform.places_daemons and host.unreachable_code == UNREACHABLE_CODE
        if not host.reachable and (destroy or not is_lost_node):
            text = (
                f"it may still have parts of the cluster: {host.error or 'unreachable'}; the "
                "deletion ends only when it is reachable, or leaves the inventory"
            )
            yield Reason(code=host.unreachable_code, host=host.name, message=text)
        elif destroy and host.volumes_error:
            yield osd_reasons.volumes_unknown_reason(host)


def _stop_steps(
    parts: Sequence[ClusterParts], fsid: Fsid, kinds: tuple[DaemonType, ...]
) -> Iterator[AbsentStep]:
    """Yield one step that stops and removes all daemons of these `kinds`.

    No step if there are none.
    """
    pairs = cluster_parts.installed_daemons(parts, *kinds)
    if pairs:
        removals = [(host, daemon, DELETED_REASON) for host, daemon in pairs]
        first_host, _ = pairs[0]
        yield daemon_removal.step(
            Phase.REMOVAL, removals, DataPolicy.KEEP, fsid, mons=(), admin_host=first_host.name
        )


def _cleanup_steps(
    parts: Sequence[ClusterParts], fsid: Fsid, destroy: Sanitizing | None
) -> Iterator[CleanupStep]:
    """Yield the step that removes the configuration, and with `destroy` also the data."""
    to_clean = [
        host_parts
        for host_parts in parts
        if host_parts.is_configured or (destroy and host_parts.holds_data)
    ]
    if to_clean:
        yield CleanupStep(
            changes=tuple(
                change
                for host_parts in to_clean
                for change in _cleanup_changes(host_parts, destroy)
            ),
            fsid=fsid,
            mons=(),
            admin_host=to_clean[0].host.name,
            hosts=tuple(_clean_host(host_parts, destroy) for host_parts in to_clean),
            destroy=destroy,
        )


def _clean_host(parts: ClusterParts, destroy: Sanitizing | None) -> CleanHost:
    if not destroy:
        return CleanHost(host=parts.host.name, services=parts.services)
    return CleanHost(
        host=parts.host.name,
        services=parts.services,
        daemons=tuple((daemon.type, daemon.id) for daemon in parts.daemons_with_data),
        devices=parts.devices,
        osds=parts.volumes,
    )


def _cleanup_changes(parts: ClusterParts, destroy: Sanitizing | None) -> Iterator[Change]:
    name = parts.host.name
    if destroy:
        how = f"{CONFIRMED_REASON}, {_describe_wipe(destroy)}"
        for path, osd in parts.disks:
            subject = Subject(DaemonType.OSD, osd, of=Subject(Noun.DEVICE, path), link="on")
            yield Change(action=Action.DESTROY, subject=subject, host=name, reason=how)
        for subject in _destroyed_files(parts):
            yield Change(action=Action.DESTROY, subject=subject, host=name, reason=CONFIRMED_REASON)
    if parts.services:  # addons, such as haproxy, are removed with the auxiliary services
        for addon in parts.host.addons:
            subject = Subject(Noun.SERVICE, addon.name)
            yield Change(action=Action.REMOVE, subject=subject, host=name, reason=DELETED_REASON)
    for service in parts.host.services:
        if service.name in parts.services:
            why = f"{DELETED_REASON}{host_services.kept_items_note(service)}"
            subject = Subject(Noun.PART, f"service {service.name}")
            yield Change(action=Action.REMOVE, subject=subject, host=name, reason=why)
    if parts.has_our_conf:
        # `ours` says how much of the file we have written: "all", some "lines", or "nothing".
        only_our_lines = parts.host.conf.ours == "lines"
        subject = CONF.part("lines") if only_our_lines else CONF
        why = (
            f"{DELETED_REASON}; what others wrote into it stays"
            if only_our_lines
            else DELETED_REASON
        )
        yield Change(action=Action.REMOVE, subject=subject, host=name, reason=why)


def _destroyed_files(parts: ClusterParts) -> Iterator[Subject]:
    yield from (daemon.subject.part("data") for daemon in parts.daemons_with_data)
    for old_directory in parts.removed_daemon_data:
        yield Subject(
            Noun.PART, f"data of {old_directory.type}.{old_directory.id} that was put aside"
        )
    if parts.has_admin_keyring:
        yield Subject(Noun.PART, "keys of the cluster")
    if parts.crash_dumps:
        yield Subject(Noun.PART, f"{parts.crash_dumps} dump(s) of crashes")


def _describe_wipe(destroy: Sanitizing) -> str:
    if destroy.method == "quick":
        return "labels and signatures are cleared"
    times = "once" if destroy.iteration <= 1 else f"{destroy.iteration} times"
    return f"all of it is overwritten with {destroy.data_source} {times}"
