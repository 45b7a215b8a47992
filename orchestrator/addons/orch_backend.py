"""Plans our mgr module that answers `ceph orch` commands.

This file installs the module on the mgr hosts, enables or disables it, and builds the snapshot of
hosts, daemons and disks that the module shows. In Kubernetes, the module is part of the mgr's pod.
"""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import asdict, replace
from typing import Any

from orchestrator.addons import monitoring, wanted
from orchestrator.addons.wanted import Addon, Group
from orchestrator.kinds.object_stores.rgw import addresses
from orchestrator.model import addon_requests
from orchestrator.model.daemons import overview, roster
from orchestrator.model.derived import grouped
from orchestrator.model.disks import device_report
from orchestrator.model.disks.decisions import Decision, State
from orchestrator.model.facts import DaemonType, Facts, Host
from orchestrator.model.objects import Objects
from orchestrator.model.phases import Phase
from orchestrator.model.plan import Action, AddonStep, Change, Layout, Reason
from orchestrator.model.spec import CephCluster
from orchestrator.model.stored_requests import StoredRequests
from orchestrator.model.subjects import Noun, Subject
from orchestrator.model.view import View
from orchestrator.planning import location
from orchestrator.planning.disks import unusable_devices
from orchestrator.planning.mgrs import failed_modules
from orchestrator.planning.proposals import Proposal
from orchestrator.planning.recovery import membership
from orchestrator.shared.stored import ORCH_MODULE, ORCH_MODULE_FOLDER

NAME = "orch-backend"


def is_requested(annotations: Mapping[str, str]) -> bool:
    return annotations.get(addon_requests.ORCH_BACKEND) == "true"


def _cluster_wants_module(cluster: CephCluster) -> bool:
    return is_requested(cluster.annotations)


def module_source() -> str:
    return wanted.source("orch_module.py")


def is_on(facts: Facts) -> bool:
    return bool(facts.cluster and ORCH_MODULE in facts.cluster.mgr_modules.enabled)


def _selected_backend(facts: Facts) -> str:
    """Return the name of the mgr module that `ceph orch` uses, or "" if none is selected."""
    config = facts.cluster.config if facts.cluster else ()
    return next(
        (entry.value for entry in config if entry.name == "mgr/orchestrator/orchestrator"), ""
    )


def _blockers(facts: Facts) -> Iterator[Reason]:
    yield from failed_modules.blocking_reasons(facts, "orchestrator", addon_requests.ORCH_BACKEND)
    if _selected_backend(facts) not in {"", ORCH_MODULE}:
        text = f"`ceph orch` uses {_selected_backend(facts)}; turn that off, "
        text += f"or remove {addon_requests.ORCH_BACKEND}"
        yield Reason(code="OtherBackend", message=text)


def group(cluster: CephCluster, facts: Facts) -> Group:
    """Return the add-ons that install the module on each mgr host, until it is disabled.

    An add-on is a set of files or a program beside Ceph on one host. A group without add-ons
    removes the installed ones, unless it has `validation_errors` reasons.
    """
    if not (_cluster_wants_module(cluster) or is_on(facts)):
        return Group(names=(NAME,))
    if _cluster_wants_module(cluster) and (refused := tuple(_blockers(facts))):
        return Group(names=(NAME,), validation_errors=refused)
    files = {
        f"{ORCH_MODULE_FOLDER}/module.py": module_source(),
        f"{ORCH_MODULE_FOLDER}/__init__.py": "from .module import Module\n",
    }
    hosts = (host for host in facts.hosts.values() if host.daemons_of(DaemonType.MGR))
    why = f"the files of the mgr module {ORCH_MODULE}"
    return Group(
        names=(NAME,),
        addons=[Addon(name=NAME, host=host, reason=why, files=files) for host in hosts],
    )


def mgr_restart_role(addons: Sequence[Addon], facts: Facts) -> dict[str, Any]:
    """Return the role that requests a restart of the mgrs whose module files were missing, or {}.

    A mgr reads its modules only when it starts. A newer module can wait for the next start, because
    each release only adds to the snapshot.
    """
    hosts = (addon.host for addon in addons if addon.name == NAME and is_on(facts))
    names = [mgr.name for host in hosts for mgr in host.daemons_of(DaemonType.MGR)]
    requests: list[dict[str, Any]] = [{StoredRequests.restarts.key(name): {}} for name in names]
    # The role `intents` stores these requests in the mons, where they expire after one day.
    # A later step restarts the mgrs.
    return {"intents": {"intents_stored": requests, "intents_days": 1}} if names else {}


def enable_or_disable_changes(cluster: CephCluster, facts: Facts) -> Iterator[Change]:
    """Yield the change that turns the module on or off, if that is needed."""
    is_wanted = _cluster_wants_module(cluster)
    is_enabled = is_on(facts)
    is_selected = _selected_backend(facts) == ORCH_MODULE
    if is_enabled == is_wanted and is_selected == is_wanted:
        return
    if is_wanted and any(_blockers(facts)):
        return
    state = "on" if is_wanted else "off"
    yield Change(
        action=Action.ENABLE if is_wanted else Action.DISABLE,
        subject=Subject(Noun.MGR_MODULE, ORCH_MODULE),
        reason=f"{addon_requests.ORCH_BACKEND} is {state}; all mgrs restart",
    )


def steps(cluster: CephCluster, layout: Layout, facts: Facts) -> Iterator[AddonStep]:
    if not layout.admin_host or not facts.cluster or facts.cluster.failed_queries:
        return
    if changes := tuple(enable_or_disable_changes(cluster, facts)):
        roles = {"orch_backend": {"orch_backend_enabled": _cluster_wants_module(cluster)}}
        yield AddonStep(
            changes=changes,
            fsid=layout.fsid,
            mons=layout.mons,
            admin_host=layout.admin_host,
            roles=roles,
        )


def propose_in_pods(cluster: CephCluster, layout: Layout, facts: Facts) -> Proposal:
    """Propose to turn the module on once all mgr pods have it, and off before they lose it."""
    if not _cluster_wants_module(cluster):
        disabling = (replace(step, phase=Phase.SETTINGS) for step in steps(cluster, layout, facts))
        return Proposal(steps=tuple(disabling))
    available = facts.cluster.mgr_modules.available if facts.cluster else ()
    is_installed = ORCH_MODULE in available and not any(
        mgr.stale for _, mgr in facts.daemons(DaemonType.MGR)
    )
    if blockers := tuple(_blockers(facts)):
        return Proposal(blocked=blockers)
    if is_installed:
        return Proposal(steps=tuple(steps(cluster, layout, facts)))
    changes = tuple(enable_or_disable_changes(cluster, facts))
    text = f"the mgr module {ORCH_MODULE} is turned on when all mgrs have restarted with it"
    waits = (Reason(code="RestartWaits", message=text, transient=True),)
    return Proposal(postponed=changes, blocked=waits if changes and facts.cluster else ())


def snapshot(objects: Objects, facts: Facts, timestamp: str) -> dict[str, Any]:
    """Return the entries for the mons' config-key store that `ceph orch` shows, by name.

    `objects` are the manifest's resources, and `timestamp` is the entries' field `seen`.
    An unreachable host gets no new entry, so its previous entry remains.
    """
    # `survey` decides for each disk whether it becomes an OSD.
    inventory, _ = location.survey(objects.cluster.spec, facts)
    devices = device_report.drop_redundant_volumes(inventory.devices)
    facts = membership.members(facts)  # without the hosts of other clusters
    # `roster` gives one row for each daemon or auxiliary process, with its host and its state.
    ceph_daemons = roster.rows(View.of(facts).with_adopted_daemons(objects))
    rows_by_host = grouped(
        [*ceph_daemons, *roster.auxiliary_processes(facts)], lambda row: row.host
    )
    decisions_by_host = grouped(devices, lambda decision: decision.host)
    hosts = {
        f"host/{host.name}": {
            "seen": timestamp,
            "hostname": host.hostname,
            "address": addresses.host_address(host),
            "labels": sorted(set(host.groups) - {"all", "ungrouped"}),
            "memory": host.memory_bytes,
            "processors": host.processors,
            "daemons": list(_daemon_entries(host, rows_by_host.get(host.name, ()))),
            "devices": [
                _device(host, decision, facts) for decision in decisions_by_host.get(host.name, ())
            ],
        }
        for host in facts.hosts.values()
        if host.reachable
    }
    cluster_entry = {
        "seen": timestamp,
        "hosts": list(map(str, facts.hosts)),
        "counts": dict(_counts(objects)),
        "virtual_ips": dict(_virtual_ips(facts)),
        # In Kubernetes, all RGWs of a store are one Deployment, and so have one row.
        "running": {
            f"rgw.{gateway.id.rpartition('.')[0]}": gateway.ready_pods
            for _, gateway in facts.daemons(DaemonType.RGW)
            if gateway.ready_pods
        },
    }
    return {**hosts, "cluster": cluster_entry}


def _daemon_entries(host: Host, rows: Iterable[roster.Process]) -> Iterator[dict[str, Any]]:
    """Yield the entries of a host for `ceph orch ps`."""
    for row in rows:
        if row.name in host.containers.unmanaged_names:
            continue  # Ceph would need their full specs
        if row.type == monitoring.PROBE:
            continue  # Ceph refuses a type that it does not know
        yield {
            **asdict(row),
            "type": str(row.type),
            "ports": list(row.ports),
            "service": re.sub("^(haproxy|keepalived)", "ingress", row.service),
        }


def _virtual_ips(facts: Facts) -> Iterator[tuple[str, str]]:
    """Yield each service that has a virtual IP, such as `nfs.files`, with that address."""
    for service, installed in roster.installed_virtual_ips(facts).items():
        yield service, installed[-1]


def _counts(objects: Objects) -> Iterator[tuple[str, int]]:
    """Yield each service's name, such as `mds.myfs`, with its desired number of daemons."""
    yield "mon", objects.cluster.spec.mon.count
    yield "mgr", objects.cluster.spec.mgr.count
    for daemon_type in (DaemonType.MDS, DaemonType.RGW, DaemonType.NFS):
        resource_kind, count_in_spec = overview.SETS[daemon_type]
        yield from (
            (f"{daemon_type}.{child.key.name}", count_in_spec(child.spec))
            for child in objects.of(resource_kind)
        )


def _device(host: Host, decision: Decision, facts: Facts) -> dict[str, Any]:
    """Return the entry for `ceph orch device ls`. `decision` is the plan for that disk."""
    disk = decision.disk
    tree = unusable_devices.Tree(host=host)
    fsid = facts.cluster.fsid if facts.cluster else None
    rejections = [text for _, text in unusable_devices.unusable_findings(disk, tree, fsid)]
    if decision.state is State.OSD:
        rejections = [f"is {decision.state_text}"]
    return {
        **{
            name: getattr(disk, name)
            for name in ("path", "size", "rotational", "vendor", "model", "serial")
        },
        "osds": list(tree.our_osd_ids(disk, fsid)),
        "rejected": rejections[:2],
    }
