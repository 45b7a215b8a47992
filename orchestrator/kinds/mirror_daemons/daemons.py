"""Describes the mirror daemons of one type as a set of daemons, for hosts and for Kubernetes.

To move a daemon, we first start a second daemon with the same id on the new host. This
works because two mirror daemons may use the same key at the same time.

A daemon's `config_hash` is empty for a foreign daemon, which somebody else has set up.

`kind.traits` has the fixed properties of a daemon type, such as the names of its program and of its
entry in Ceph's service map.
"""

from collections.abc import Mapping
from dataclasses import replace
from functools import partial
from typing import Any

from orchestrator.kinds import pod_daemons
from orchestrator.kinds.daemon_sets import in_pods, on_hosts
from orchestrator.kinds.daemon_sets.on_hosts import HostSet
from orchestrator.kinds.daemon_sets.wanted import DaemonSet, SetPlan
from orchestrator.kinds.mirror_daemons.spec import MirrorSpec
from orchestrator.model import names
from orchestrator.model.daemons import supervisor
from orchestrator.model.facts import Daemon, DaemonType, Facts, Host
from orchestrator.model.objects import Child
from orchestrator.model.plan import Reason
from orchestrator.model.spec import CephClusterSpec
from orchestrator.model.view import View
from orchestrator.planning.options import resources
from orchestrator.planning.options.config_hashes import hash_with_settings
from orchestrator.planning.placement import host_choice
from orchestrator.shared.wording import pluralize


def daemon_ids(kind: DaemonType, count: int) -> tuple[str, ...]:
    """Return the daemon ids as in Rook: `fs-mirror` for CephFS, or letters for rbd-mirror."""
    if kind is DaemonType.FS_MIRROR:
        return (str(kind),)
    return tuple(map(names.daemon_letter, range(count)))


def ids_with_keys(kind: DaemonType, facts: Facts) -> list[str]:
    """Return the ids that have a cephx user, and that `daemon_ids` can have given out."""
    ids = on_hosts.ids_with_keys(kind, "", facts)
    if kind is DaemonType.FS_MIRROR:
        return [name for name in ids if name == str(kind)]
    return [name for name in ids if name.isalpha() and len(name) <= host_choice.LONGEST_ID]


def managed_daemons(kind: DaemonType, facts: Facts) -> tuple[tuple[Host, Daemon], ...]:
    return tuple((host, daemon) for host, daemon in facts.daemons(kind) if daemon.config_hash)


def plan_hosts(
    kind: DaemonType, child: Child[MirrorSpec], cluster: CephClusterSpec, view: View
) -> SetPlan:
    """Plan at most one daemon on each host. A foreign daemon with a wanted id is taken over."""
    ids = daemon_ids(kind, child.spec.daemons)
    present = [
        (host, daemon)
        for host, daemon in view.daemons(kind)
        if daemon.config_hash or daemon.id in ids
    ]
    wanted = DaemonSet(
        type=kind,
        owner=f"{child.key.kind} {child.key.name}",
        count=len(ids),
        ids=ids,
        existing=present,
        role_input=partial(_host_entry, kind, child.spec),
        creation_reason=f"{len(ids)} wanted, {pluralize(len(present), 'exists', 'exist')}",
        why_not_working=partial(_why_not_working, view),
    )
    plan = HostSet(wanted=wanted, view=view, cluster=cluster, placement=child.spec.placement).plan
    if not plan.unplaced_count:
        return plan
    text = (
        f"{len(ids)} {kind.traits.program} wanted, and "
        f"{pluralize(plan.unplaced_count, 'of them has', 'of them have')} no host. A host "
        "gets at most one. Add hosts, or ask for fewer daemons"
    )
    too_few_hosts = Reason(code="MirrorPlacement", message=text)
    return replace(plan, blocked=(too_few_hosts, *plan.rejected_host_reasons, *plan.blocked))


def _host_entry(kind: DaemonType, spec: MirrorSpec, daemon_id: str) -> dict[str, Any]:
    amounts = resources.read(spec.resources.limits, spec.resources.requests)
    config_hash = hash_with_settings(
        type=str(kind), id=daemon_id, **resources.config_hash_fields(amounts)
    )
    limits = {"resources": amounts.limits} if amounts.limits else {}
    return {"id": daemon_id, "record": config_hash, **limits}


def plan_pods(kind: DaemonType, child: Child[MirrorSpec], view: View) -> SetPlan:
    """Plan one Deployment whose replicas share a key, as in Rook."""
    ids = daemon_ids(kind, count=1)
    owner = {
        **pod_daemons.describe_owner(child, child.spec, min_available=0),
        "replicas": child.spec.daemons,
    }
    wanted = DaemonSet(
        type=kind,
        owner=f"{child.key.kind} {child.key.name}",
        count=1,
        ids=ids,
        existing=[(host, daemon) for host, daemon in view.daemons(kind) if daemon.id in ids],
        role_input=partial(pod_daemons.describe_daemon, kind, object=owner),
        creation_reason=f"{child.spec.daemons} wanted",
        why_not_working=partial(_why_not_working, view),
    )
    text = f"no pod of {kind.traits.program} runs yet: "
    text += supervisor.pods_command(view.namespace, f"app=rook-ceph-{kind}")
    return in_pods.plan(wanted, view, Reason(code="MirrorStarts", message=text, transient=True))


def _why_not_working(facts: Facts, daemon: Daemon) -> str:
    """Return an error text if the daemon is missing from Ceph's service map, or else "".

    A mirror daemon registers there when it has begun its work.
    """
    service_map = facts.cluster.status.get("servicemap") if facts.cluster else None
    if not service_map:
        return ""
    service = service_map.get("services", {}).get(daemon.type.traits.service, {})
    entries = (entry for entry in service.get("daemons", {}).values() if isinstance(entry, Mapping))
    listed = {entry.get("metadata", {}).get("id") for entry in entries}
    return "" if daemon.id in listed else "Ceph does not list it in `ceph service dump`"
