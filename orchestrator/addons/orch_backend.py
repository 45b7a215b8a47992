"""Plans our mgr module that answers `ceph orch` commands.

This file installs the module on the mgr hosts, enables or disables it, and builds the snapshot of
hosts, daemons and disks that the module shows.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import asdict
from typing import Any

from orchestrator.addons import monitoring, wanted
from orchestrator.addons.wanted import Addon, Group
from orchestrator.kinds.object_stores.rgw import addresses
from orchestrator.model import addon_requests
from orchestrator.model.daemons import overview, roster
from orchestrator.model.derived import grouped
from orchestrator.model.disks.decisions import Decision, State
from orchestrator.model.facts import DaemonType, Facts, Host
from orchestrator.model.objects import Objects
from orchestrator.model.plan import Action, AddonStep, Change, Layout, Reason
from orchestrator.model.spec import CephCluster
from orchestrator.model.stored_requests import StoredRequests
from orchestrator.model.subjects import Noun, Subject
from orchestrator.model.view import View
from orchestrator.planning.disks import unusable_devices
from orchestrator.planning.mgrs import failed_modules
from orchestrator.shared.stored import ORCH_MODULE

NAME = "orch-backend"
_FOLDER = f"/usr/share/ceph/mgr/{ORCH_MODULE}"


def _is_requested(cluster: CephCluster) -> bool:
    return cluster.annotations.get(addon_requests.ORCH_BACKEND) == "true"


def is_on(facts: Facts) -> bool:
    return bool(facts.cluster and ORCH_MODULE in facts.cluster.mgr_modules.enabled)


def _backend(facts: Facts) -> str:
    """Return the name of the mgr module that `ceph orch` uses, or "" if none is selected."""
    config = facts.cluster.config if facts.cluster else ()
    return next(
        (entry.value for entry in config if entry.name == "mgr/orchestrator/orchestrator"), ""
    )


def _blockers(facts: Facts) -> Iterator[Reason]:
    yield from failed_modules.blocking_reasons(facts, "orchestrator", addon_requests.ORCH_BACKEND)
    if _backend(facts) not in {"", ORCH_MODULE}:
        text = f"`ceph orch` uses {_backend(facts)}; turn that off, "
        text += f"or remove {addon_requests.ORCH_BACKEND}"
        yield Reason(code="OtherBackend", message=text)


def group(cluster: CephCluster, facts: Facts) -> Group:
    """Return the add-ons that install the module on each mgr host, until it is disabled.

    An add-on is a set of files or a program beside Ceph on one host. A group without add-ons
    removes the installed ones, unless it has `validation_errors` reasons.
    """
    if not (_is_requested(cluster) or is_on(facts)):
        return Group(names=(NAME,))
    if _is_requested(cluster) and (refused := tuple(_blockers(facts))):
        return Group(names=(NAME,), validation_errors=refused)
    files = {
        f"{_FOLDER}/module.py": wanted.source("orch_module.py"),
        f"{_FOLDER}/__init__.py": "from .module import Module\n",
    }
    hosts = (host for host in facts.hosts.values() if host.daemons_of(DaemonType.MGR))
    why = f"the files of the mgr module {ORCH_MODULE}"
    return Group(
        names=(NAME,),
        addons=[Addon(name=NAME, host=host, reason=why, files=files) for host in hosts],
    )


def mgr_restart_role(addons: Sequence[Addon], facts: Facts) -> dict[str, Any]:
    """Return the role that requests a restart of the mgrs whose module files change, or {}.

    A mgr reads its modules only when it starts.
    """
    hosts = (addon.host for addon in addons if addon.name == NAME and is_on(facts))
    names = [mgr.name for host in hosts for mgr in host.daemons_of(DaemonType.MGR)]
    requests: list[dict[str, Any]] = [{StoredRequests.restarts.key(name): {}} for name in names]
    # The role `intents` stores these requests in the mons, where they expire after one day.
    # A later step restarts the mgrs.
    return {"intents": {"intents_stored": requests, "intents_days": 1}} if names else {}


def enable_or_disable_changes(cluster: CephCluster, facts: Facts) -> Iterator[Change]:
    """Yield the change that turns the module on or off, if that is needed."""
    is_requested = _is_requested(cluster)
    is_enabled, is_selected = is_on(facts), _backend(facts) == ORCH_MODULE
    if is_enabled == is_requested and is_selected == is_requested:
        return
    if is_requested and any(_blockers(facts)):
        return
    state = "on" if is_requested else "off"
    yield Change(
        action=Action.ENABLE if is_requested else Action.DISABLE,
        subject=Subject(Noun.MGR_MODULE, ORCH_MODULE),
        reason=f"{addon_requests.ORCH_BACKEND} is {state}; all mgrs restart",
    )


def steps(cluster: CephCluster, layout: Layout, facts: Facts) -> Iterator[AddonStep]:
    is_known = facts.cluster and not facts.cluster.failed_queries
    if (
        layout.admin_host
        and is_known
        and (changes := tuple(enable_or_disable_changes(cluster, facts)))
    ):
        roles = {"orch_backend": {"orch_backend_enabled": _is_requested(cluster)}}
        yield AddonStep(
            changes=changes,
            fsid=layout.fsid,
            mons=layout.mons,
            admin_host=layout.admin_host,
            roles=roles,
        )


def snapshot(
    objects: Objects, facts: Facts, devices: Sequence[Decision], stamp: str
) -> dict[str, Any]:
    """Return the entries for the mons' config-key store that `ceph orch` shows, by name.

    `objects` are the manifest's resources, and `stamp` is the time that the entries show as `seen`.
    An unreachable host gets no new entry, so its previous entry remains.
    """
    # `roster` gives one row for each daemon or auxiliary process, with its host and its state.
    ceph_daemons = roster.rows(View.of(facts).with_adopted_daemons(objects))
    rows_by_host = grouped(
        [*ceph_daemons, *roster.auxiliary_processes(facts)], lambda row: row.host
    )
    decisions_by_host = grouped(devices, lambda decision: decision.host)
    hosts = {
        f"host/{host.name}": {
            "seen": stamp,
            "hostname": host.hostname,
            "address": addresses.host_address(host),
            "labels": sorted(set(host.groups) - {"all", "ungrouped"}),
            "memory": host.memory_bytes,
            "processors": host.processors,
            "daemons": [
                {
                    **asdict(row),
                    "type": str(row.type),
                    "ports": list(row.ports),
                    "service": re.sub("^(haproxy|keepalived)", "ingress", row.service),
                }
                for row in rows_by_host.get(host.name, ())
                if row.name
                not in host.containers.unmanaged_names  # Ceph would need their full specs
                if row.type != monitoring.PROBE  # Ceph refuses a type that it does not know
            ],
            "devices": [
                _device(host, decision, facts) for decision in decisions_by_host.get(host.name, ())
            ],
        }
        for host in facts.hosts.values()
        if host.reachable
    }
    cluster_entry = {
        "seen": stamp,
        "hosts": list(map(str, facts.hosts)),
        "counts": dict(_counts(objects)),
    }
    return {**hosts, "cluster": cluster_entry}


def _counts(objects: Objects) -> Iterator[tuple[str, int]]:
    """Yield each service's name, such as `mds.myfs`, with its desired number of daemons."""
    yield from (("mon", objects.cluster.spec.mon.count), ("mgr", objects.cluster.spec.mgr.count))
    for daemon_type in (DaemonType.MDS, DaemonType.RGW, DaemonType.NFS):
        resource_kind, count_in_spec = overview.SETS[daemon_type]
        yield from (
            (f"{daemon_type}.{child.key.name}", count_in_spec(child.spec))
            for child in objects.of(resource_kind)
        )


def _device(host: Host, decision: Decision, facts: Facts) -> dict[str, Any]:
    """Return the entry for `ceph orch device ls`. `decision` is the plan for that disk."""
    disk, tree = decision.disk, unusable_devices.Tree(host=host)
    fsid = facts.cluster.fsid if facts.cluster else None
    rejections = [text for _, text in unusable_devices.unusable_findings(disk, tree, fsid)]
    return {
        **{
            name: getattr(disk, name)
            for name in ("path", "size", "rotational", "vendor", "model", "serial")
        },
        "osds": list(tree.our_osd_ids(disk, fsid)),
        "rejected": [f"is {decision.state_text}"]
        if decision.state is State.OSD
        else rejections[:2],
    }
