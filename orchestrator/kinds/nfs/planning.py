"""Plans the work for CephNFS resources.

The order is: the pool `.nfs`, the RADOS objects in that pool, the exports, the servers. A `child`
is one CephNFS resource.
"""

import re
from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace
from typing import Any

from orchestrator.kinds import known, takeover
from orchestrator.kinds.daemon_sets.wanted import SetPlan, host_variables
from orchestrator.kinds.filesystems.planning import usable_filesystem_names
from orchestrator.kinds.nfs import exports, servers, shared_pool
from orchestrator.kinds.nfs.drift import NfsState
from orchestrator.kinds.nfs.servers import KIND, NFS
from orchestrator.kinds.nfs.spec import NfsSpec
from orchestrator.kinds.object_stores import planning as stores
from orchestrator.model.daemons import supervisor
from orchestrator.model.facts import DaemonType, Facts
from orchestrator.model.objects import Child, Objects
from orchestrator.model.plan import Action, Change, ObjectPlan, Reason, assign_to
from orchestrator.model.subjects import Noun, Subject
from orchestrator.model.view import View
from orchestrator.planning import new_daemons
from orchestrator.planning.mgrs import failed_modules, modules
from orchestrator.planning.options.config_hashes import config_hash
from orchestrator.shared.well_known import NFS_METRICS_PORT
from orchestrator.shared.wording import pluralize

ROLE = "nfs"
MODULE = "nfs"  # the mgr module
UNKNOWN = Reason(
    code="NfsUnknown",
    message="Ceph did not list its pools, filesystems or users, so no CephNFS is changed",
    transient=True,
)
_VALID_NAME = re.compile(r"[a-z0-9][-a-z0-9]{0,45}")
"""The pattern for the name of a CephNFS. The name becomes part of a Service name."""


def is_unknown(facts: Facts) -> bool:
    """Return whether Ceph failed to list its pools, filesystems or users, or our markers.

    `cluster.creation_markers` has our config-key entries about the resources that we created.
    """
    cluster = facts.cluster
    if cluster is None:
        return False
    return (
        None in (cluster.pools, cluster.filesystems, cluster.creation_markers)
        or "auth" in cluster.failed_queries
    )


def plan(wanted: Objects, view: View) -> ObjectPlan:
    """Return the plan for all CephNFS resources."""
    if is_unknown(view):
        return ObjectPlan(blocked=(UNKNOWN,))
    pool_plan = shared_pool.plan(wanted, view)
    if pool_plan.blocked:
        return pool_plan
    children = [child for child in wanted.of(KIND) if not child.deleting]
    refusals = {child.key: reason for child in children if (reason := _refusal(child, view))}
    possible = [child for child in children if child.key not in refusals]
    compared = list(_compare(possible, wanted, view))
    with_servers = [nfs for nfs in compared if nfs.has_servers]
    module_changes = tuple(_module_changes(wanted, view)) if with_servers else ()
    nfs_changes = (change for nfs in with_servers for change in assign_to(nfs.key, nfs.changes))
    changes = (*(pool_plan.changes if with_servers else ()), *module_changes, *nfs_changes)
    variables = {
        "nfs_create_pool": bool(pool_plan.changes),
        "nfs_enable_module": bool(module_changes),
        "nfs_clusters": [nfs.module_input for nfs in with_servers if nfs.changes],
        "nfs_exports": [dict(export.entry) for nfs in with_servers for export in nfs.exports],
        "nfs_former_servers": [name for nfs in with_servers for name in nfs.former_server_ids],
        "nfs_evict_dead_sessions": [nfs.key.name for nfs in with_servers if nfs.may_evict_sessions],
    }
    non_empty_variables = {name: value for name, value in variables.items() if value}
    return ObjectPlan(
        changes=changes,
        plain_starts=tuple(
            start
            for nfs in with_servers
            if nfs.servers.has_port_conflict and not pool_plan.changes
            for start in assign_to(nfs.key, nfs.servers.plain_starts)
        ),
        roles={ROLE: non_empty_variables} if changes else {},
        hosts=host_variables(
            nfs_servers=(server for nfs in with_servers for server in nfs.servers.to_set_up),
            nfs_removed=(server for nfs in with_servers for server in nfs.servers.to_remove),
        ),
        blocked=(
            *(replace(reason, object=key) for key, reason in refusals.items()),
            *(reason for nfs in compared for reason in assign_to(nfs.key, nfs.blocked())),
        ),
        notices=tuple(notice for nfs in compared for notice in assign_to(nfs.key, nfs.notices())),
        postponed=tuple(
            change
            for nfs in with_servers
            for change in assign_to(nfs.key, nfs.servers.later_changes)
        ),
    )


def user_removal(server_id: str) -> Change:
    subject = Subject(Noun.PART, NFS.traits.entity(server_id))
    return Change(action=Action.REMOVE, subject=subject, reason="its server is gone")


def _refusal(child: Child[NfsSpec], facts: Facts) -> Reason | None:
    """Return why no server of this CephNFS could be set up, or None."""
    name = child.key.name
    if not _VALID_NAME.fullmatch(name):
        text = f"CephNFS {name}: metadata.name may have up to 46 small letters, digits and "
        return Reason(code="NfsName", message=f"{text}dashes. Choose another name")
    if facts.platform.has_api_server and child.spec.server.port == NFS_METRICS_PORT:
        text = f"CephNFS {name}: spec.server.port is {NFS_METRICS_PORT}, which the Service of each "
        text += "server has for metrics. Choose another port, such as 2049"
        return Reason(code="NfsPortReserved", message=text)
    return None


def _is_module_forbidden(wanted: Objects) -> bool:
    return modules.desired_states(wanted.cluster.spec).get(MODULE) is False


def _module_changes(wanted: Objects, facts: Facts) -> Iterator[Change]:
    """Yield the change that turns on the mgr module for `ceph nfs export`, if it is off."""
    mgr = facts.cluster.mgr_modules if facts.cluster else None
    if mgr is None or MODULE not in mgr.available:
        return
    is_off = MODULE not in (*mgr.enabled, *mgr.always_on)
    if is_off and not _is_module_forbidden(wanted) and MODULE not in failed_modules.errors(facts):
        reason = f"it manages the exports of a CephNFS{modules.RESTARTING}"
        yield Change(action=Action.ENABLE, subject=Subject(Noun.MGR_MODULE, MODULE), reason=reason)


def _compare(
    children: Sequence[Child[NfsSpec]], wanted: Objects, view: View
) -> Iterator["_ComparedNfs"]:
    """Compare each CephNFS with its current state in the cluster.

    Two NFS servers on one host cannot share a port. So a new server is placed on a host where its
    port is still free. The ports of RGWs that the same step creates count as taken.
    """
    filesystems = usable_filesystem_names(wanted, view)
    if not view.platform.places_daemons:  # on hosts; Kubernetes places the pods itself
        view = new_daemons.with_ports(view, stores.plan(wanted, view).changes)
    for child in children:
        if view.platform.places_daemons:
            yield _ComparedNfs(child, servers.plan_pods(child, view), wanted, view, filesystems)
            continue
        host_set = servers.host_set(child, wanted.cluster.spec, view)
        yield _ComparedNfs(child, host_set.plan, wanted, view, filesystems)
        view = host_set.view_with_ports


class _ComparedNfs:
    """Compares one CephNFS with the cluster. `servers` is the plan for its daemons."""

    def __init__(
        self,
        child: Child[NfsSpec],
        server_plan: SetPlan,
        wanted: Objects,
        facts: View,
        filesystems: Collection[str],
    ) -> None:
        self._child = child
        self._name = child.key.name
        self._facts = facts
        self.key = child.key
        self.servers = server_plan
        self._filesystems = filesystems
        self._module_is_forbidden = _is_module_forbidden(wanted)
        self._in_ceph = NfsState(self._name, facts)
        serving = self._count_serving_if_settled()
        self._export_changes = tuple(exports.to_write(child, facts, filesystems, serving))
        if not exports.has_export_waiting_for_filesystem(child, facts, filesystems):
            self._export_changes += tuple(exports.to_remove(self._name, child.spec.exports, facts))
        self._has_lost_watch = servers.has_lost_watch(child, facts)
        if self._has_lost_watch and serving:  # servers with an edit may restart anyway
            self._export_changes = tuple(map(exports.with_restart, self._export_changes))
        purpose = f"each export of CephNFS {self._name}"
        self._module_blockers = failed_modules.blocking_reasons(facts, MODULE, purpose)
        self._upgrade_blockers = tuple(self._waits_for_upgrade(facts))
        is_held = self._module_is_forbidden or self._module_blockers or self._upgrade_blockers
        self.exports = () if is_held else self._export_changes
        removed_ids = [removal.id for removal in server_plan.to_remove]
        ids = {
            *servers.existing(self._name, facts),
            *(server.id for server in server_plan.to_set_up),
        }
        self._remaining_ids = sorted(ids - set(removed_ids))
        known_ids = {*ids, *server_plan.unreachable_ids}
        self.has_servers = bool(known_ids)
        # We have set up these servers and their Ceph users remain, but their daemons are gone.
        self._vanished_ids = [
            server_id
            for server_id in servers.deployed_ids(self._name, facts)
            if server_id not in known_ids
        ]
        self.former_server_ids = [*removed_ids, *self._vanished_ids]

    def _waits_for_upgrade(self, view: View) -> Iterator[Reason]:
        """Hold the first export while a server is older than the packages of its host.

        Ganesha loads its library for CephFS only then, and ends if that is a newer one.
        """
        has_exports = self._in_ceph.exports or exports.stored_hashes(self._name, view)
        if has_exports or not self._export_changes:
            return
        # A server on an unreachable host may still run. NFS servers are upgraded last.
        is_before_their_turn = view.upgrade and view.upgrade.current is not DaemonType.NFS
        if any(
            server.serves
            and view.directive(host, server).is_pinned
            and not (server.image or supervisor.runs_image(host))
            for host, server in servers.existing(self._name, view).values()
        ):
            cause = "the old ones could not load it"
        elif is_before_their_turn and self.servers.unreachable_ids:
            cause = "an old one may still run on an unreachable host, and could not load it"
        else:
            return
        text = (
            f"the first export of CephNFS {self._name} waits until the upgrade of Ceph reaches "
            f"its servers, because {cause}"
        )
        yield Reason(code="NfsExportWaits", message=text, transient=True, awaits_upgrade=True)

    def _count_serving_if_settled(self) -> int:
        """Count the servers that should have loaded the exports, or 0 while any starts or stops."""
        is_changing = self.servers.changes or self.servers.later_changes
        is_settled = self._has_same_pool() and not is_changing
        return servers.count_serving(self._child, self._facts) if is_settled else 0

    def _has_same_pool(self) -> bool:
        """Return whether the pool `.nfs` is the one in which we have prepared this CephNFS."""
        # Our config-key entry for a CephNFS is `<settings hash>-<id of the pool .nfs>`.
        # `valid_text` returns None unless the pool with that id still exists.
        record = takeover.stored_record(f"{KIND}/{self._name}", self._facts.cluster)
        return known.valid_text(record, shared_pool.existing(self._facts)) is not None

    @property
    def module_input(self) -> dict[str, Any]:
        """The CephNFS as input for the module `ceph_nfs`."""
        principal = self._child.spec.principal
        fields = {"name": self._name, "servers": self._remaining_ids, "principal": principal}
        return {**fields, "record": config_hash(principal=principal)}

    @property
    def may_evict_sessions(self) -> bool:
        """Whether the CephFS sessions of dead servers may be evicted after this run.

        That is needed if a server is removed or may get another name. It is safe only if all
        remaining servers will be running: the session of a server that is merely down protects the
        locks of its clients.
        """
        existing = servers.existing(self._name, self._facts)
        changed = {server.id for server in self.servers.to_set_up} & set(existing)
        down = {
            name
            for name, (host, daemon) in existing.items()
            if not (host.reachable and daemon.serves)
        }
        if self._facts.platform.places_daemons:
            down |= changed  # a run does not wait for the new pod
        unavailable_ids = {*down, *self.servers.unreachable_ids} - set(self.former_server_ids)
        all_will_run = not unavailable_ids
        return bool(changed or self.former_server_ids) and all_will_run

    @property
    def changes(self) -> tuple[Change, ...]:
        return (
            *self._rados_object_changes(),
            *(export.change for export in self.exports),
            *self.servers.changes,
            *map(user_removal, self._vanished_ids),
        )

    def _rados_object_changes(self) -> Iterator[Change]:
        """Yield a change if the CephNFS's objects in `.nfs` are missing, outdated or damaged."""
        subject = Subject(Noun.NFS_CLUSTER, self._name)
        existing = servers.existing(self._name, self._facts)
        stored = takeover.stored_record(f"{KIND}/{self._name}", self._facts.cluster)
        if stored != shared_pool.record(self.module_input["record"], self._facts):
            reason = f"its settings are in the pool {shared_pool.NAME}; existing exports stay"
            if stored and not self._has_same_pool():
                reason = (
                    f"its pool {shared_pool.NAME} was deleted with all exports; only those of the "
                    "manifest are made again, and then its servers restart"
                )
            action = Action.UPDATE if stored else Action.CREATE
            yield Change(action=action, subject=subject, reason=reason)
        elif why := self._in_ceph.damage(existing.keys() & self._remaining_ids):
            yield Change(action=Action.REPAIR, subject=subject, reason=why)

    def _placement_problems(self) -> Iterator[Reason]:
        server = self._child.spec.server
        text = (
            f"CephNFS {self._name} wants {pluralize(server.active, 'server')}, but can place "
            f"{server.active - self.servers.unplaced_count}. A host can have one server on port "
            f"{server.port}; add hosts, or change spec.server"
        )
        yield Reason(code="NfsPlacement", message=text)
        yield from self.servers.rejected_host_reasons

    def notices(self) -> Iterator[Reason]:
        if 0 < self.servers.unplaced_count < self._child.spec.server.active:
            yield from self._placement_problems()
        yield from self.servers.notices
        if self._has_lost_watch:
            text = (
                f"a server of CephNFS {self._name} no longer hears of changes to its exports, so "
                "it lacks new ones and still serves removed ones. Restart the servers with "
                f"`orchestrator restart nfs.{self._name}`"
            )
            yield Reason(code="NfsWatchLost", message=text)
        export_hashes = exports.stored_hashes(self._name, self._facts)
        yield from self._in_ceph.notices(self._child.spec.exports, export_hashes)

    def blocked(self) -> Iterator[Reason]:
        if self.servers.unplaced_count >= self._child.spec.server.active:
            yield from self._placement_problems()
        yield from self.servers.blocked
        yield from self._upgrade_blockers
        yield from exports.missing_filesystem_blockers(self._child, self._facts, self._filesystems)
        if self._export_changes:
            yield from self._module_blockers
        if self._module_is_forbidden and self._export_changes:
            text = f"the exports of CephNFS {self._name} need the mgr module {MODULE}, but "
            yield Reason(code="NfsExportWaits", message=f"{text}spec.mgr.modules turns it off")
