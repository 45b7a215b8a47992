"""Wipes the OSDs of other clusters off disks, for `cleanupPolicy.wipeDevicesFromOtherClusters`.

Rook wipes each such disk. We wipe one only if the manifest would then use it, and if nothing shows
that the other cluster still exists. The module refuses a disk on which an OSD runs.
"""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace

from orchestrator.model import confirmations, new_fields
from orchestrator.model.disks.decisions import Decision
from orchestrator.model.facts import Device, Facts, Host, LvmOsd, OsdLabel
from orchestrator.model.names import Fsid
from orchestrator.model.phases import Phase
from orchestrator.model.plan import Action, Change, Plan, Reason, WipeStep
from orchestrator.model.spec import CephCluster
from orchestrator.model.subjects import Noun, Subject
from orchestrator.planning.context import Context
from orchestrator.planning.disks import after_wipe
from orchestrator.planning.disks.unusable_devices import Tree
from orchestrator.planning.identity import other_clusters
from orchestrator.planning.inputs import Inputs, needs_admin_host
from orchestrator.planning.proposals import NOTHING, Proposal
from orchestrator.shared.removal_arguments import ForeignOsd
from orchestrator.shared.wording import join_limited

OsdsByUuid = Mapping[str, OsdLabel | LvmOsd]
_VARIABLE = "retirement_foreign"


@dataclass(frozen=True, slots=True, kw_only=True)
class _Wipe:
    """A disk that the manifest would use, with the other clusters' OSDs on it."""

    host: Host
    disk: Device
    osds: tuple[OsdLabel | LvmOsd, ...]

    @property
    def content(self) -> str:
        return ", ".join(f"osd.{osd.id} of the cluster {osd.fsid}" for osd in self.osds)


@needs_admin_host
def propose(inputs: Inputs, context: Context) -> Proposal:
    """Propose the step that wipes these disks. A later plan creates our OSDs on them."""
    if not context.spec.cleanup_policy.wipe_devices_from_other_clusters:
        return NOTHING
    wipes, notices = [], []
    for wipe in _wanted_wipes(context):
        cluster, all_hosts = inputs.objects.cluster, inputs.views.all_hosts
        signs = (_sign_of_life(osd.fsid, cluster, all_hosts) for osd in wipe.osds)
        if why := next(filter(None, signs), ""):
            text = f"{wipe.disk.stable_path} holds {wipe.content}, and is not wiped: {why}"
            notices.append(Reason(code="ForeignOsdKept", host=wipe.host.name, message=text))
        else:
            wipes.append(wipe)
    if not wipes:
        return Proposal(notices=tuple(notices))
    if new_fields.WIPE in context.view.unconfirmed_fields:
        disks = [f"{wipe.host.name}:{wipe.disk.stable_path} ({wipe.content})" for wipe in wipes]
        waits = new_fields.waiting_reason(new_fields.WIPE, f"wipe {join_limited(disks)}")
        return Proposal(blocked=(waits,), notices=tuple(notices))
    return Proposal(steps=(_step(context, wipes),), notices=tuple(notices))


def without_outdated_notices(plan: Plan) -> Iterator[Reason]:
    """Yield the plan's notices, except those on unused disks of a host where some are wiped."""
    wiped_hosts = {
        host
        for step in plan.steps
        if isinstance(step, WipeStep)
        for host, variables in step.hosts.items()
        if _VARIABLE in variables
    }
    for notice in plan.notices:
        if notice.code not in {"DevicesSkipped", "NoDevices"} or notice.host not in wiped_hosts:
            yield notice


def _sign_of_life(fsid: Fsid, cluster: CephCluster, facts: Facts) -> str:
    # The nodes are searched for mon data only before a cluster is created. If some was found, this
    # annotation has allowed the creation.
    is_tolerated = fsid in confirmations.tolerated_fsids(cluster.annotations)
    if is_tolerated and facts.platform.examines_disks_late:
        return (
            f"the annotation {confirmations.NEW_CLUSTER_DESPITE} names that cluster; once the "
            "data of its mons is gone from the nodes, take it out of the annotation"
        )
    return other_clusters.sign_of_life(fsid, facts)


def _wanted_wipes(context: Context) -> Iterator[_Wipe]:
    """Yield the disks that hold only OSDs of other clusters, and that would be used if blank."""
    hosts = [host for host in context.view.hosts.values() if not host.volumes_error]
    foreign = {host.name: osds for host in hosts if (osds := _foreign_osds(host, context.fsid))}
    wiped_hosts = {
        name: after_wipe.host_without_osds(context.view.hosts[name], osds)
        for name, osds in foreign.items()
    }
    inventory = replace(
        context.disk_inventory, facts=context.view.with_predicted_hosts(wiped_hosts)
    )
    for name, osds in foreign.items():
        host = context.view.hosts[name]
        used, tree = _used_names(inventory.decisions.get(name, ())), Tree(host=host)
        for disk in (disk for disk in host.devices if disk.name in used):
            owners = after_wipe.owner_uuids(disk, tree)
            if owners and owners <= osds.keys():
                yield _Wipe(host=host, disk=disk, osds=tuple(osds[uuid] for uuid in sorted(owners)))


def _foreign_osds(host: Host, own_fsid: Fsid | None) -> OsdsByUuid:
    """Return the OSDs that name another cluster. Data that names none may be anybody's."""
    osds: list[OsdLabel | LvmOsd] = [*(disk.osd for disk in host.devices if disk.osd)]
    osds += host.osds_lvm
    return {osd.uuid: osd for osd in osds if osd.id >= 0 and osd.fsid not in {"", own_fsid}}


def _used_names(decisions: tuple[Decision, ...]) -> set[str]:
    """Return the kernel names of the devices that get the data, DB or WAL of a new OSD."""
    wanted = [decision.wanted for decision in decisions if decision.wanted]
    paths = {path for osd in wanted for path in (osd.path, osd.metadata_device, osd.wal_device)}
    return {decision.disk.name for decision in decisions if decision.disk.stable_path in paths}


def _step(context: Context, wipes: list[_Wipe]) -> WipeStep:
    changes = (
        Change(
            action=Action.DESTROY,
            subject=Subject(Noun.DEVICE, wipe.disk.stable_path).part("data", "on"),
            host=wipe.host.name,
            reason=f"it holds {wipe.content}, and spec.{new_fields.WIPE} is set. "
            "A new OSD then gets the disk",
        )
        for wipe in wipes
    )
    variables = {wipe.host.name: list[ForeignOsd]() for wipe in wipes}
    for wipe in wipes:
        variables[wipe.host.name] += (
            {"fsid": osd.fsid, "uuid": osd.uuid, "device": wipe.disk.stable_path}
            for osd in wipe.osds
        )
    return WipeStep(
        phase=Phase.OSDS,
        changes=tuple(changes),
        fsid=context.fsid,
        mons=context.mons,
        admin_host=context.admin_host,
        roles={"retirement": {}},
        hosts={name: {_VARIABLE: osds} for name, osds in variables.items()},
    )
