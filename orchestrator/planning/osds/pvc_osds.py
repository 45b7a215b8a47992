"""Decides which OSDs on PersistentVolumeClaims need a Deployment, a repair or a restart.

These OSDs follow the same restart rules as all other OSDs: `ceph osd ok-to-stop` must
allow each restart.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from orchestrator.model.deltas import Description
from orchestrator.model.disks import claim_templates, key_stores
from orchestrator.model.disks.volume_claims import DATA, ClaimedOsd
from orchestrator.model.facts import Daemon, DaemonType, Host
from orchestrator.model.phases import Phase
from orchestrator.model.plan import Action, Change, OsdHost, OsdStep
from orchestrator.model.subjects import Subject
from orchestrator.planning.context import Context
from orchestrator.planning.daemons.daemon_repair import needed_repair
from orchestrator.planning.options import config_hashes
from orchestrator.planning.options.config_hashes import config_hash, hash_with_settings
from orchestrator.planning.osds import osd_canaries, osd_keys, osd_removal, pvc_groups, pvc_settings
from orchestrator.planning.osds.pvc_groups import Group
from orchestrator.planning.placement import device_sets


@dataclass(frozen=True, slots=True, kw_only=True)
class Wanted:
    """The desired state of an OSD on PersistentVolumeClaims.

    - `group`: the OSD's PVCs. `group.device_set_spec` is their device set, or None if it was
      removed from the manifest.
    - `restart_on`: a text with the network options and the size of the volumes. The OSD reads
      these values only at startup. So it must restart when the text changes.
    - `key_store`: the settings of the store that holds the OSD's encryption key, if any
    """

    group: Group
    osd: ClaimedOsd
    settings: Mapping[str, Any]
    restart_on: str
    key_store: Mapping[str, Any]

    @property
    def config_hash(self) -> str:
        """The OSD's configuration hash. The part after the dot covers what needs a restart.

        `hash_with_settings` returns a `Description`: a hash that also carries the hashed
        `settings`.
        """
        key_fields = {"key_store": self.key_store} if self.key_store else {}
        startup_hash = config_hash(restart_on=self.restart_on, **key_fields, **self.settings)
        affinity = self.annotation(claim_templates.PRIMARY_AFFINITY)
        live_hash = hash_with_settings(type="osd", primary_affinity=affinity)
        # The settings are stored with the hash, so that a later plan can say what has changed.
        # Messages never show the settings of a key store.
        displayed_settings = {
            "start": self.restart_on,
            "secret store": str(key_fields or ""),
            **self.settings,
        }
        return Description(
            f"{live_hash}.{startup_hash}",
            {**live_hash.settings, **config_hashes.as_texts(displayed_settings)},
        )

    def annotation(self, name: str) -> str:
        """Return this annotation of the device set's PVC template; "" if the set was removed."""
        return (
            claim_templates.annotation(self.group.device_set_spec, name)
            if self.group.device_set_spec
            else ""
        )


@dataclass(frozen=True, slots=True, kw_only=True)
class Need:
    """The change that one OSD needs.

    `restarts_for_key` is true if the OSD restarts only to read its new key.
    """

    wanted: Wanted
    host: Host
    change: Change
    restarts: bool = False
    restarts_for_key: bool = False


def wanted_osds(context: Context, groups: Sequence[Group], network: str) -> dict[str, Wanted]:
    """Return the desired state of each OSD on PersistentVolumeClaims, by the OSD's uuid.

    `network` has the network options that all OSDs read when they start.
    """
    return {
        group.osd.uuid: Wanted(
            group=group,
            osd=group.osd,
            settings=pvc_settings.for_existing_osd(context.spec, group.device_set_spec, group.osd),
            # If a volume has grown, the OSD must restart to use the new space.
            restart_on=f"{network} bytes={sum(pvc.capacity for pvc in group.used_pvcs)}".strip(),
            key_store=key_stores.for_osd(context.spec, group.osd.key_store),
        )
        for group in groups
        if group.osd
    }


def needs(context: Context, osds: Mapping[str, Wanted]) -> Iterator[Need]:
    """Yield the changes that OSDs on PersistentVolumeClaims need, such as a repair.

    An OSD is skipped if one of its claims was deleted, because a new pod could not start.

    So is an OSD that was purged, or that Rook created with encryption or LVM (`plain` is false).

    `host.stranded` has the Deployments on unreachable nodes. Their OSDs get no second Deployment.
    """
    hosts = context.view.hosts.values()
    ids_with_deployment = {
        daemon.id for host in hosts for daemon in (*host.daemons_of(DaemonType.OSD), *host.stranded)
    }
    reachable_by_uuid = {
        daemon.osd_uuid: (host, daemon) for host, daemon in context.view.daemons(DaemonType.OSD)
    }
    for uuid, wanted in osds.items():
        has_all_pvcs = (
            len(wanted.group.used_pvcs) == len(wanted.osd.volumes) and not wanted.group.deleting
        )
        if not has_all_pvcs or not wanted.osd.plain or pvc_groups.is_purged(context, wanted.osd):
            continue
        if uuid in reachable_by_uuid:
            yield from _repair(context, wanted, *reachable_by_uuid[uuid])
        elif str(wanted.osd.id) not in ids_with_deployment and context.known_osds is not None:
            yield from _activation(context, wanted)


def _should_run(context: Context, host: Host, osd: ClaimedOsd) -> bool:
    return host.reachable and bool(osd_removal.needed_osds(context, host, {osd.id: osd.uuid}))


def _activation(context: Context, wanted: Wanted) -> Iterator[Need]:
    """Yield the change that creates the missing Deployment of an OSD.

    A portable OSD is bound to no node, so its task is assigned to the host that runs Ceph's
    commands (`admin_host`).
    """
    osd = wanted.osd
    host = context.view.hosts.get(context.admin_host if osd.portable else osd.node)
    if host and _should_run(context, host, osd):
        change = Change(
            action=Action.ACTIVATE,
            subject=Subject(DaemonType.OSD, osd.id),
            host=None if osd.portable else host.name,
            reason=f"it is on the PVC {osd.volumes[DATA]}, and has no Deployment",
        )
        yield Need(wanted=wanted, host=host, change=change)


def _repair(context: Context, wanted: Wanted, host: Host, daemon: Daemon) -> Iterator[Need]:
    """Yield the change that a deployed OSD needs: a new key, a repair or a restart.

    An OSD that an upgrade pins to its version, or that is suspended, needs none.
    """
    directive = context.view.directive(host, daemon)
    if directive.is_pinned or directive.suspension or not _should_run(context, host, wanted.osd):
        return
    restarts = osd_canaries.needs_restart(daemon, directive, wanted.config_hash)
    if restarts and not wanted.settings and not directive.upgrade_to:
        return  # Rook created the OSD, and its device set was removed: its placement is unknown
    if wanted.osd.id in osd_keys.find_outdated_keys(context, host):
        stops = restarts or osd_keys.needs_ok_to_stop(context, host, wanted.osd.id)
        change = osd_keys.change(host, daemon, restarts=stops)
        yield Need(wanted=wanted, host=host, change=change, restarts=stops, restarts_for_key=True)
        return
    repair = needed_repair(
        host, daemon, directive, record=wanted.config_hash, fsid=context.fsid, mons=context.mons
    )
    if repair and not repair.conf_only:
        yield Need(wanted=wanted, host=host, change=repair.change, restarts=restarts)


def step(context: Context, osd_needs: Sequence[Need]) -> OsdStep:
    names = dict.fromkeys(need.host.name for need in osd_needs)
    return OsdStep(
        phase=Phase.OSDS,
        changes=tuple(need.change for need in osd_needs),
        fsid=context.fsid,
        mons=context.mons,
        admin_host=context.admin_host,
        hosts=tuple(
            _role_input([need for need in osd_needs if need.host.name == name]) for name in names
        ),
    )


def _role_input(host_needs: Sequence[Need]) -> OsdHost:
    return OsdHost(
        host=host_needs[0].host.name,
        crush_location="",
        config_hash="",
        osds=tuple(need.wanted.osd.id for need in host_needs),
        restarts=tuple(need.wanted.osd.id for need in host_needs if need.restarts),
        renewed=tuple(need.wanted.osd.id for need in host_needs if need.restarts_for_key),
        pvc_osds=tuple(map(_osd_variables, host_needs)),
    )


def _osd_variables(need: Need) -> dict[str, Any]:
    """Return the OSD as input for the Ansible role `osd`, in the form of an OSD on a disk."""
    wanted = need.wanted
    osd = wanted.osd
    return {
        "id": osd.id,
        "uuid": osd.uuid,
        "path": f"/var/lib/ceph/osd/ceph-{osd.id}/block",
        "mode": "raw",
        "metadata_device": "",
        "wal_device": "",
        "device_type": "",
        "initial_weight": "",
        "encrypted": False,
        "new": False,
        "device_class": wanted.annotation(claim_templates.DEVICE_CLASS),
        "primary_affinity": wanted.annotation(claim_templates.PRIMARY_AFFINITY),
        "running": need.change.action is not Action.ACTIVATE,
        "record": wanted.config_hash,
        "claim": _claim_variables(wanted, need.host),
    }


def _claim_variables(wanted: Wanted, host: Host) -> dict[str, Any]:
    osd = wanted.osd
    scheduling = wanted.settings.get("scheduling", {})
    if osd.portable:
        scheduling = device_sets.portable(scheduling, osd.affinity)
    return {
        "device_set": wanted.group.device_set,
        "volumes": dict(osd.volumes),
        "size": str(wanted.group.claims[DATA].requested),
        "node": str(osd.node or host.name),
        "portable": osd.portable,
        "location": osd.location,
        "affinity": osd.affinity,
        "restart_on": wanted.restart_on,
        "settings": dict(wanted.settings),
        "key_store": dict(wanted.key_store),
        "scheduling": scheduling,
    }
