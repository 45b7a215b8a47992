"""Creates OSDs on selected empty devices, and keeps existing OSDs running.

We identify an OSD by the label on its device, because device paths may change. The label
has the OSD's uuid and the cluster's fsid. An OSD keeps running even if its device is
removed from the manifest.

The host stores the hash of the configuration that we last applied to an OSD. An
OSD's `directive` says what an upgrade or a maintenance requires of it.

`context.known_osds` has the OSDs that Ceph lists, or is None if Ceph did not answer. In Kubernetes,
"claim" means a PersistentVolumeClaim (PVC).
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace

from orchestrator.model.daemons import supervisor
from orchestrator.model.daemons.resources import UNLIMITED, DaemonResources
from orchestrator.model.deltas import Description
from orchestrator.model.derived import grouped
from orchestrator.model.disks.decisions import Decision, WantedDevice
from orchestrator.model.facts import (
    NO_RESTARTS,
    Cluster,
    Daemon,
    DaemonType,
    Host,
    LvmOsd,
    Osd,
    OsdLabel,
    Restarts,
)
from orchestrator.model.names import HostName, OsdId
from orchestrator.model.phases import Phase
from orchestrator.model.plan import Action, Change, OsdClass, OsdHost, OsdStep, PvcStep, Reason
from orchestrator.model.spec import CephClusterSpec
from orchestrator.model.subjects import Noun, Subject
from orchestrator.planning import gate, waiting_edits
from orchestrator.planning.context import Context
from orchestrator.planning.crush import crush_line, topology
from orchestrator.planning.crush.crush_names import crush_name
from orchestrator.planning.daemons import postponed_edits
from orchestrator.planning.daemons.daemon_repair import needed_repair
from orchestrator.planning.handover import from_cephadm
from orchestrator.planning.network import network_options
from orchestrator.planning.options import resources
from orchestrator.planning.options.config_hashes import config_hash, hash_with_settings
from orchestrator.planning.osds import (
    osd_canaries,
    osd_classes,
    osd_edits,
    osd_growth,
    osd_keys,
    osd_reasons,
    osd_removal,
    osd_restarts,
    pvc_groups,
    pvc_keys,
    pvc_osds,
    pvc_reasons,
    pvc_steps,
)
from orchestrator.shared import wording


@dataclass(frozen=True, slots=True, kw_only=True)
class OsdPlan:
    """The part of the plan that concerns OSDs.

    - `pvc_steps`: the steps for PVCs, which run first
    - `postponed`: the restarts that must wait for a later plan
    - `needs_ok_to_stop`: whether the restarts still need an answer from `ceph osd ok-to-stop`
    """

    pvc_steps: tuple[PvcStep, ...] = ()
    steps: tuple[OsdStep, ...] = ()
    postponed: tuple[Change, ...] = ()
    blocked: tuple[Reason, ...] = ()
    notices: tuple[Reason, ...] = ()
    restarts: Restarts = NO_RESTARTS
    needs_ok_to_stop: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class OsdChanges:
    """The OSD work that one step does on one host.

    - `devices`: the empty devices on which to create OSDs
    - `cleanups`: the cleanups after interrupted preparations
    - `osds`: the existing OSDs to activate, repair or restart
    - `ignored_uuids`: the uuids of the OSDs that the step leaves alone
    - `restarts`: the only OSDs that the step may stop
    """

    host: Host
    devices: tuple[tuple[Change, WantedDevice], ...] = ()
    cleanups: tuple[Change, ...] = ()
    osds: tuple[tuple[Change, OsdId], ...] = ()
    ignored_uuids: tuple[str, ...] = ()
    restarts: tuple[OsdId, ...] = ()

    @property
    def changes(self) -> tuple[Change, ...]:
        osds = (change for change, _ in self.osds)
        return (*osds, *self.cleanups, *(change for change, _ in self.devices))


@dataclass(frozen=True, slots=True, kw_only=True)
class HostWork:
    """All work for OSDs on one host.

    - `without_restart`: the work that stops no OSD
    - `restarts`: the OSDs that must restart
    - `present_uuids`: the uuid of each OSD on the host
    - `forbidden_uuids`: the uuids of OSDs that must not run on this host
    """

    without_restart: OsdChanges
    restarts: Mapping[OsdId, Change]
    present_uuids: Mapping[OsdId, str]
    forbidden_uuids: frozenset[str]
    blocked: tuple[Reason, ...] = ()


class _Hashes:
    """Computes the configuration hash that an OSD should have.

    If the OSD's stored hash differs, the OSD is set up again. All OSDs with the same host and
    device class have the same hash, so we compute it only once for them.
    """

    def __init__(self, context: Context) -> None:
        self._context = context
        self._keep_stored = osd_classes.are_classes_unknown(context)
        self._computed: dict[tuple[HostName, str], str] = {}

    def of(self, host: Host, daemon: Daemon) -> str:
        if self._keep_stored and daemon.config_hash:
            return daemon.config_hash
        device_class = self._context.classes_with_own_resources.get(
            OsdId(int(daemon.id)), osd_classes.OTHER_CLASSES
        )
        if (host.name, device_class) not in self._computed:
            limits = osd_classes.limits(self._context, host, device_class)
            self._computed[host.name, device_class] = osd_config_hash(
                self._context.spec, host, limits
            )
        return self._computed[host.name, device_class]


def plan_osds(context: Context) -> OsdPlan:
    """Return the steps for OSDs, and the reasons why other work must wait.

    New OSDs are created without waiting for restarts.
    """
    known_osds = context.known_osds
    hosts = osd_reasons.hosts_ready_for_osds(context.disk_inventory.hosts)
    hashes = _Hashes(context)
    works = [_host_work(context, host, hashes) for host in hosts]
    groups = pvc_groups.find(context)
    osds_on_pvcs = pvc_osds.wanted_osds(context, groups, startup_network_options(context.spec))
    needs = list(pvc_osds.needs(context, osds_on_pvcs))
    pending_restarts = {need.wanted.osd.id: need.change for need in needs if need.restarts}
    pending_restarts |= {osd: change for work in works for osd, change in work.restarts.items()}
    # The admin may limit when daemons restart. Batches have only OSDs that may do so now.
    blocker_by_osd = {}
    for osd, change in sorted(pending_restarts.items()):
        if blocker := waiting_edits.blocker(context.view, change):
            blocker_by_osd[osd] = blocker
    osds_by_blocker = grouped(blocker_by_osd, lambda osd: blocker_by_osd[osd])
    waiting = sorted(pending_restarts.keys() - blocker_by_osd.keys())

    def expected_hash(host: Host, daemon: Daemon) -> str:
        if daemon.osd_uuid in osds_on_pvcs:
            return osds_on_pvcs[daemon.osd_uuid].config_hash
        return hashes.of(host, daemon)

    def hash_if_selected(host: Host, daemon: Daemon) -> str:
        """Return the expected hash, or the stored one if the manifest omits the OSD's host.

        Edits of the manifest are not applied to such a host, so they must not count as pending.
        """
        is_selected = daemon.claim or context.disk_inventory.selector(host) is not None
        return expected_hash(host, daemon) if is_selected else daemon.config_hash

    # New startup options are tried on one canary OSD. More OSDs restart only if it comes up.
    canaries = osd_canaries.evaluate_canaries(context, expected_hash)
    restart_round = osd_restarts.plan_round(
        context, waiting, None if known_osds is None else len(known_osds), canaries
    )
    return OsdPlan(
        pvc_steps=(*pvc_steps.steps(context, groups), *pvc_keys.steps(context, groups)),
        steps=tuple(_steps(context, works, needs, restart_round)),
        postponed=tuple(
            pending_restarts[osd]
            for osd in (*waiting, *blocker_by_osd)
            if osd not in restart_round.batch.osds
        ),
        blocked=(
            *osd_reasons.blocking_reasons(context),
            *(reason for work in works for reason in work.blocked),
            *restart_round.blocked,
            *(
                gate.delay_reason([f"osd.{osd}" for osd in osds], why)
                for why, osds in osds_by_blocker.items()
            ),
            *postponed_edits.suspended_daemon_reasons(
                context.view, DaemonType.OSD, hash_if_selected
            ),
            *pvc_reasons.blocking_reasons(context, groups),
        ),
        notices=(
            *osd_reasons.notices(context, known_osds),
            *osd_removal.notices(context),
            *osd_growth.notices(work.without_restart.host for work in works),
            *restart_round.notices,
            *pvc_reasons.notices(context, groups),
            *pvc_keys.notices(context, groups),
        ),
        restarts=restart_round.restarts,
        needs_ok_to_stop=restart_round.batch.needs_ok_to_stop,
    )


def _steps(
    context: Context,
    works: Sequence[HostWork],
    pvc_needs: Sequence[pvc_osds.Need],
    restart_round: osd_restarts.Round,
) -> Iterator[OsdStep]:
    """Yield the OSD steps: first all work without restarts, then one batch of restarts.

    OSDs on PersistentVolumeClaims get separate steps, because those steps need no access to
    the disks of a node.
    """
    without_restart = [work.without_restart for work in works if work.without_restart.changes]
    if without_restart:
        yield _step(context, without_restart)
    if needs := [need for need in pvc_needs if not need.restarts]:
        yield pvc_osds.step(context, needs)
    batch = frozenset(restart_round.batch.osds)
    restarts = [_restart_work(work, batch) for work in works if batch & set(work.restarts)]
    steps = [_step(context, restarts)] if restarts else []
    if needs := [need for need in pvc_needs if need.restarts and need.wanted.osd.id in batch]:
        steps.append(pvc_osds.step(context, needs))
    for step in steps:
        yield replace(
            step,
            phase=Phase.OSD_RESTARTS,
            needs_ok_to_stop=restart_round.batch.passed_ok_to_stop,  # the role asks again
            next_restarts=restart_round.next,  # the OSDs to check with `ok-to-stop` after this step
        )


def _restart_work(work: HostWork, batch: frozenset[OsdId]) -> OsdChanges:
    """Return the work that restarts the OSDs in `batch` on one host.

    OSDs outside `batch` are not touched, even if they need a restart. Nor is a stopped OSD started,
    because a dead disk would make the step fail.
    """
    restarting = {osd: change for osd, change in work.restarts.items() if osd in batch}
    waiting_uuids = {work.present_uuids[osd] for osd in work.restarts if osd not in batch}
    osds_of_host = work.without_restart.host.daemons_of(DaemonType.OSD)
    stopped = {osd.osd_uuid for osd in osds_of_host if osd.osd_uuid and not osd.running}
    return OsdChanges(
        host=work.without_restart.host,
        osds=tuple((change, osd) for osd, change in restarting.items()),
        ignored_uuids=tuple(sorted(work.forbidden_uuids | waiting_uuids | stopped)),
        restarts=tuple(restarting),
    )


def _step(context: Context, works: Sequence[OsdChanges]) -> OsdStep:
    hosts = tuple(_role_input(context, work) for work in works)
    return OsdStep(
        phase=Phase.OSDS,
        changes=tuple(
            change
            for work, osd_host in zip(works, hosts, strict=True)
            for change in _with_edits(work, osd_host, context.view.cluster)
        ),
        fsid=context.fsid,
        mons=context.mons,
        admin_host=context.admin_host,
        hosts=hosts,
    )


def _with_edits(work: OsdChanges, osd_host: OsdHost, cluster: Cluster | None) -> Iterator[Change]:
    """Yield the changes on one host. `moves` of each lists its edits of the CRUSH map."""
    location = osd_edits.location(osd_host, work.host)
    for change, _ in work.osds:
        moves = tuple(osd_edits.activation_edits(change, location))
        yield replace(change, moves=moves) if moves else change
    yield from work.cleanups
    for change, device in work.devices:
        moves = (
            tuple(osd_edits.new_osd_edits(device, work.host, location, cluster)) if cluster else ()
        )
        yield replace(change, moves=moves)


def _role_input(context: Context, work: OsdChanges) -> OsdHost:
    """Return the input that the Ansible role `osd` needs to make these changes on one host."""
    spec, buckets = context.spec, context.disk_inventory.buckets
    location = crush_line.desired_location(spec, buckets, work.host)
    first_location = ""  # an OSD with an initial weight is added to the CRUSH map before it starts
    if not location and any(device.initial_weight for _, device in work.devices):
        first_location = topology.location(spec, buckets, work.host)
    outdated_keys = osd_keys.find_outdated_keys(context, work.host)
    with_outdated_key = [osd for _, osd in work.osds if osd in outdated_keys]
    # In Kubernetes, a pod fetches its key when it starts, so a restart is enough. On hosts, we
    # write the new key, and force a restart of the OSDs whose device has grown.
    if supervisor.restarts_osd_for_key(work.host):
        keys_to_write = {}
        forced_restarts = tuple(with_outdated_key)
    else:
        keys_to_write = {osd: outdated_keys[osd] for osd in with_outdated_key}
        forced_restarts = osd_growth.osds_needing_restart(work.host, work.restarts)
    return OsdHost(
        host=work.host.name,
        crush_location=location,
        initial_crush_location=first_location,
        config_hash=osd_config_hash(context.spec, work.host),
        devices=tuple(device for _, device in work.devices),
        osds=tuple(osd for _, osd in work.osds),
        ignored_uuids=work.ignored_uuids,
        restarts=work.restarts,
        restart_on=startup_network_options(context.spec),
        rekeyed=keys_to_write,
        renewed=forced_restarts,
        classes=_classes(context, work.host),
        device_classes=context.classes_with_own_resources,
    )


def _classes(context: Context, host: Host) -> dict[str, OsdClass]:
    return {
        name: OsdClass(
            config_hash=osd_config_hash(context.spec, host, limits),
            resources=limits,
            environment=resources.environment(limits),
        )
        for name, limits in osd_classes.resources_by_class(context, host).items()
    }


def osd_config_hash(spec: CephClusterSpec, host: Host, limits: DaemonResources = UNLIMITED) -> str:
    """Return the hash of the desired configuration of an OSD on `host`.

    The form is `HASH1` or `HASH1.HASH2`. HASH1 covers the CRUSH root, the host's inventory
    name, and the CPU and memory values. HASH2 covers options that the OSD reads only when it
    starts, if there are any.

    Other CRUSH levels, such as the rack, are not covered. Ceph would not move an existing
    host to a new rack anyway.
    """
    location = f"root={topology.root(spec)} host={crush_name(str(host.name))}"
    description = hash_with_settings(
        type="osd", crush_location=location, **resources.config_hash_fields(limits)
    )
    network = startup_network_options(spec)
    environment = resources.environment(limits)
    extra = {"environment": environment} if environment else {}
    full_hash: str = description
    if network or extra:
        full_hash = f"{description}.{config_hash(restart_on=network, **extra)}"
    settings = dict(description.settings)  # stored with the hash, to show later what has changed
    if network:
        settings["network"] = network
    return Description(full_hash, settings)


def startup_network_options(spec: CephClusterSpec) -> str:
    """Return a text with the network options that an OSD reads only when it starts.

    If this text changes, the OSDs must restart.
    """
    ranges = spec.network.address_ranges
    networks = {"public": ranges.public, "cluster": ranges.cluster}
    ranges_by_name = {name: ",".join(map(str, cidrs)) for name, cidrs in networks.items() if cidrs}
    return " ".join(
        f"{name}={value}"
        for name, value in {**ranges_by_name, **network_options.bind_options(spec)}.items()
    )


def _host_work(context: Context, host: Host, hashes: _Hashes) -> HostWork:
    """Return which OSDs to create, repair, restart and leave alone on one host."""
    upgrade = context.view.upgrade
    is_ahead_of_mons = (
        upgrade and upgrade.current is DaemonType.MON and host.ceph_version == upgrade.target
    )
    # Create no OSD whose Ceph version would be newer than that of the mons.
    # Each decision is about one disk. Its `wanted` is set if OSDs are to be created on that disk.
    decisions = () if is_ahead_of_mons else context.disk_inventory.decisions[host.name]
    present = osd_removal.needed_osds(context, host, _osd_uuids_on_host(context, host))
    needs = list(_needs(context, host, present, hashes))
    skipped_uuids = {present[need.osd] for need in needs if need.blocked}
    restarts = {need.osd: need.change for need in needs if need.change and need.restarts}
    daemons = host.daemons_of(DaemonType.OSD)
    skipped_uuids |= {
        osd.osd_uuid for osd in daemons if context.view.directive(host, osd).is_pinned
    }
    skipped_uuids |= {osd.osd_uuid for osd in daemons if from_cephadm.is_left_stopped(host, osd)}
    # A node sees the OSDs on PVCs among its disks, but they are planned separately.
    skipped_uuids |= context.disk_inventory.pvc_osd_uuids
    on_disks = {label.uuid for label in _our_osd_labels(context, host)}
    must_not_run = (on_disks - set(present.values())) | skipped_uuids
    return HostWork(
        without_restart=OsdChanges(
            host=host,
            devices=tuple(
                (_preparation_change(host, decision), decision.wanted)
                for decision in decisions
                if decision.wanted
            ),
            cleanups=tuple(_cleanup_changes(context, host, decisions)),
            osds=tuple(
                (need.change, need.osd) for need in needs if need.change and not need.restarts
            ),
            ignored_uuids=tuple(sorted(must_not_run | {present[osd] for osd in restarts})),
        ),
        restarts=restarts,
        present_uuids=present,
        forbidden_uuids=frozenset(must_not_run),
        blocked=tuple(need.blocked for need in needs if need.blocked),
    )


def _preparation_change(host: Host, decision: Decision) -> Change:
    disk = decision.disk
    count = decision.wanted.osds_per_device if decision.wanted else 1
    subject = Subject(Noun.DEVICE, disk.stable_path).part(
        "osd" if count == 1 else f"{count} osds", "on"
    )
    return Change(
        action=Action.PREPARE,
        subject=subject,
        host=host.name,
        reason=f"{wording.format_bytes(disk.size)} {disk.model or disk.type}, {decision.reason}",
    )


def _cleanup_changes(
    context: Context, host: Host, decisions: Sequence[Decision]
) -> Iterator[Change]:
    """Yield the changes that clean up devices after an interrupted OSD preparation.

    A device that is about to be prepared again needs no separate cleanup, and is skipped.
    """
    prepared_again = {decision.disk.stable_path for decision in decisions if decision.wanted}
    for unfinished in host.unfinished:
        if unfinished.fsid in {"", context.fsid} and unfinished.by_id not in prepared_again:
            yield Change(
                action=Action.REPAIR,
                subject=Subject(Noun.DEVICE, unfinished.by_id).part("unfinished osd", "on"),
                host=host.name,
                reason="an earlier preparation was interrupted here",
            )


@dataclass(frozen=True, slots=True, kw_only=True)
class Need:
    """What must be done for one OSD on a host, or the reason why nothing can be done."""

    osd: OsdId
    change: Change | None = None
    restarts: bool = False
    blocked: Reason | None = None


def _needs(
    context: Context, host: Host, present: Mapping[OsdId, str], hashes: _Hashes
) -> Iterator[Need]:
    """Yield what each OSD in `present` needs: activation, a new key, a restart or a repair.

    A repair that concerns only ceph.conf is listed for one OSD, because all share that file.
    """
    known = context.known_osds or {}
    daemons = {daemon.id: daemon for daemon in host.daemons_of(DaemonType.OSD)}
    location = crush_line.desired_location(context.spec, context.disk_inventory.buckets, host)
    outdated_keys = osd_keys.find_outdated_keys(context, host)
    is_conf_repair_listed = False
    for osd, uuid in sorted(present.items()):
        daemon = daemons.get(str(osd))
        if daemon is None:
            elsewhere = osd_reasons.running_elsewhere_reason(
                context, host, osd, uuid, known.get(osd)
            )
            yield Need(osd=osd, blocked=elsewhere) if elsewhere else _activation(context, host, osd)
            continue
        directive = context.view.directive(host, daemon)
        if (
            directive.is_pinned
            or directive.suspension
            or from_cephadm.is_left_stopped(host, daemon)
        ):
            continue
        expected = hashes.of(host, daemon)
        repair = needed_repair(
            host,
            daemon,
            directive,
            record=expected,
            fsid=context.fsid,
            mons=context.mons,
            location=location,
        )
        has_grown = osd_growth.needs_restart(daemon)
        restarts = osd_canaries.needs_restart(daemon, directive, expected) or has_grown
        is_demanded = directive.upgrade_to or directive.redeploy_reason
        if restarts and not is_demanded and context.disk_inventory.selector(host) is None:
            # A host that the manifest omits restarts its OSDs only for an upgrade or a
            # redeployment. One with a taint restarts them when that has gone.
            why = repair and osd_reasons.excluded_host_wait(context, host, daemon, repair.change)
            if why:
                yield Need(osd=osd, blocked=why)
            continue
        if _is_retried_by_systemd(daemon, known.get(osd), expected) and osd not in outdated_keys:
            yield Need(osd=osd, blocked=osd_reasons.still_starting_reason(context, host, daemon))
        elif osd in outdated_keys:
            stops = restarts or osd_keys.needs_ok_to_stop(context, host, osd)
            yield Need(
                osd=osd, change=osd_keys.change(host, daemon, restarts=stops), restarts=stops
            )
        elif has_grown and not directive.upgrade_to:
            yield Need(osd=osd, change=osd_growth.change(host, daemon), restarts=True)
        elif repair and not (repair.conf_only and is_conf_repair_listed):
            is_conf_repair_listed = is_conf_repair_listed or repair.conf_only
            change = _explain_renaming(context, host, daemon, repair.change)
            yield Need(osd=osd, change=change, restarts=restarts)


def _is_retried_by_systemd(daemon: Daemon, in_map: Osd | None, expected_hash: str) -> bool:
    """Return whether the OSD is out and systemd keeps starting it, so that we can add nothing."""
    is_out = in_map is not None and not in_map.up and not in_map.in_
    is_set_up = daemon.config_hash == expected_hash and daemon.keyring and not daemon.drifted
    return is_out and is_set_up and daemon.starting


def _explain_renaming(context: Context, host: Host, daemon: Daemon, change: Change) -> Change:
    """Return the change with a clearer reason if its only cause is that the host was renamed.

    The host's CRUSH bucket still has the old name. The rename is the only cause if the OSD's stored
    hash equals the hash computed with that old name.
    """
    bucket = context.disk_inventory.buckets.bucket_name(host)
    if change.action is not Action.UPDATE or bucket == crush_name(str(host.name)):
        return change
    device_class = context.classes_with_own_resources.get(
        OsdId(int(daemon.id)), osd_classes.OTHER_CLASSES
    )
    limits = osd_classes.limits(context, host, device_class)
    if daemon.config_hash != osd_config_hash(
        context.spec, replace(host, name=HostName(bucket)), limits
    ):
        return change
    reason = f"its host was renamed; the CRUSH bucket keeps the name {bucket}, so no data moves"
    return replace(change, reason=reason)


def _activation(context: Context, host: Host, osd: OsdId) -> Need:
    move = crush_line.osd_move(context.spec, context.disk_inventory.buckets, host, osd)
    note = f"; in the CRUSH map it goes from host {move.was} to {move.wanted}" if move else ""
    change = Change(
        action=Action.ACTIVATE,
        subject=Subject(DaemonType.OSD, osd),
        host=host.name,
        reason=f"its disk is here and no unit starts it{note}",
        differs=(move,) if move else (),
    )
    return Need(osd=osd, change=change)


def _osd_uuids_on_host(context: Context, host: Host) -> dict[OsdId, str]:
    """Map the id of each OSD on the host to its uuid. Only this cluster's OSDs count.

    An OSD is left out if it is unknown to Ceph, if it was found on two devices, or if it is
    on a PersistentVolumeClaim.
    """
    known = context.known_osds
    return {
        label.id: label.uuid
        for label in _our_osd_labels(context, host)
        if label.uuid not in context.disk_inventory.duplicate_uuids
        and label.uuid not in context.disk_inventory.pvc_osd_uuids
        and (known is None or osd_reasons.has_uuid(known.get(label.id), label.uuid))
    }


def _our_osd_labels(context: Context, host: Host) -> list[OsdLabel | LvmOsd]:
    on_disks = (disk.osd for disk in host.devices if disk.osd)
    labels: list[OsdLabel | LvmOsd] = [*on_disks, *host.osds_lvm]
    return [label for label in labels if label.fsid == context.fsid and label.id >= 0]
