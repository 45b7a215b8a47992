"""Plans the work for CephFilesystems.

One run creates the pools, then the MDS daemons, and then the filesystem itself. A filesystem
`is_ours` if we created it or took it over.

`view.platform.places_daemons` is true in Kubernetes, where the MDS daemons run in pods.
"""

from collections.abc import Iterator
from typing import Any

from orchestrator.kinds import known, takeover
from orchestrator.kinds.daemon_sets.wanted import by_resource, host_variables
from orchestrator.kinds.filesystems import mirroring, outages
from orchestrator.kinds.filesystems.mds import Daemons
from orchestrator.kinds.filesystems.mds_pods import PodDaemons
from orchestrator.kinds.filesystems.pool_names import PoolNameComparison, refuse_if_reordered
from orchestrator.kinds.filesystems.spec import FilesystemSpec, NamedPool
from orchestrator.kinds.mirroring.changes import join
from orchestrator.kinds.pools import crush_roots, owners
from orchestrator.kinds.pools import planning as pools
from orchestrator.kinds.pools.planning import WantedPool
from orchestrator.model import adoption
from orchestrator.model.facts import Cluster, DaemonType, Filesystem
from orchestrator.model.formats.raw import mapping_at
from orchestrator.model.objects import Child, Objects
from orchestrator.model.plan import Action, Change, ObjectPlan, Reason, assign_to
from orchestrator.model.subjects import Noun, Subject
from orchestrator.model.view import View
from orchestrator.planning.upgrades import health_checks, version_checks
from orchestrator.planning.upgrades.directives import core_daemons_differ_from_image
from orchestrator.planning.upgrades.mds_ranks import RankChange
from orchestrator.shared.kube_names import LABEL_LIMIT
from orchestrator.shared.stored import TAKEN_PREFIX
from orchestrator.shared.wording import join_limited

KIND = "CephFilesystem"
APPLICATION = "cephfs"
SINGLE_MDS = {"max_mds": 1, "standby_replay": False}
"""The settings of a filesystem while its MDS daemons are upgraded.

Only one MDS stays active, because all active MDS daemons must have the same version.
"""

UNKNOWN = Reason(
    code="FilesystemsUnknown",
    message="Ceph did not tell which filesystems there are, so none is made or changed",
    transient=True,
)


def plan(wanted: Objects, view: View) -> ObjectPlan:
    """Return the plan for all CephFilesystems."""
    children = [child for child in wanted.of(KIND) if not child.deleting]
    if view.cluster is not None and view.cluster.filesystems is None:
        return ObjectPlan(blocked=(UNKNOWN,))
    filesystems = [_ComparedFilesystem(child, wanted, view) for child in children]
    # A blocked filesystem stays in the plan if it is ours, so that its MDS are still repaired.
    plannable = [
        filesystem for filesystem in filesystems if filesystem.is_ours or not filesystem.is_blocked
    ]
    combined = _combine(filesystems, plannable)
    mirroring_plans = [
        mirroring.plan(child, wanted, view).assigned_to(child.key)
        for child, filesystem in zip(children, filesystems, strict=True)
        if not filesystem.is_blocked
    ]
    return join((combined, *mirroring_plans))


def _combine(
    filesystems: list["_ComparedFilesystem"], plannable: list["_ComparedFilesystem"]
) -> ObjectPlan:
    """Build one plan with the work of the `plannable` filesystems, and the messages of all."""
    pool_changes: list[Change] = []
    other_changes: list[Change] = []
    postponed: list[Change] = []
    for filesystem in plannable:
        pool_changes += assign_to(filesystem.key, filesystem.pool_plan.changes)
        other_changes += assign_to(filesystem.key, filesystem.changes)
        postponed += assign_to(filesystem.key, filesystem.postponed)
    blocked: list[Reason] = []
    notices: list[Reason] = []
    for filesystem in filesystems:
        blocked += assign_to(
            filesystem.key,
            filesystem.pool_plan.blocked,
            filesystem.blocked,
            filesystem.mds.plan.blocked,
        )
        notices += assign_to(filesystem.key, filesystem.notices)
    return ObjectPlan(
        changes=(*pool_changes, *other_changes),
        roles=_roles(plannable),
        hosts=host_variables(
            mds_daemons=(mds for filesystem in plannable for mds in filesystem.mds_to_set_up),
            mds_removed=(mds for filesystem in plannable for mds in filesystem.mds_to_remove),
        ),
        postponed=tuple(postponed),
        placement_groups=sum(filesystem.pool_plan.placement_groups for filesystem in plannable),
        blocked=tuple(blocked),
        notices=tuple(notices),
    )


def usable_filesystem_names(wanted: Objects, view: View) -> frozenset[str]:
    """Return the names of filesystems that exist already, or will exist after this run."""
    existing = (view.cluster.filesystems or ()) if view.cluster else ()
    compared = (
        _ComparedFilesystem(child, wanted, view) for child in wanted.of(KIND) if not child.deleting
    )
    new = (filesystem.name for filesystem in compared if not filesystem.is_blocked)
    return frozenset((*(filesystem.name for filesystem in existing), *new))


def stalled_daemons(wanted: Objects, view: View) -> Iterator[str]:
    """Yield the MDS that we leave untouched because their filesystem's takeover is refused."""
    for filesystem in (_ComparedFilesystem(child, wanted, view) for child in wanted.of(KIND)):
        reasons = (*filesystem.blocked, *filesystem.pool_plan.blocked)
        if not filesystem.is_ours and not all(reason.transient for reason in reasons):
            yield from (f"mds.{name}" for name in filesystem.mds.wanted_ids)
            existing_daemons = by_resource(DaemonType.MDS, "-", view).get(filesystem.name, ())
            yield from (daemon.name for _, daemon in existing_daemons)


def is_managed(filesystem: Filesystem, cluster: Cluster) -> bool:
    """Return whether we created the filesystem or took it over.

    This checks the owner tag of its metadata pool, and the takeover marker in the mons.
    """
    tagged = {pool.name for pool in owners.managed_pools(KIND, filesystem.name, cluster)}
    record = takeover.stored_record(f"{KIND}/{filesystem.name}", cluster)
    return filesystem.metadata_pool in tagged or record == f"{TAKEN_PREFIX}{filesystem.id}"


def was_created_by_others(name: str, cluster: Cluster | None) -> bool:
    """Return whether the filesystem exists and somebody else created its metadata pool."""
    if cluster is None:
        return False
    created = {pool.name for pool in owners.created_pools(KIND, name, cluster)}
    filesystem = known.filesystems(cluster).get(name)
    return filesystem is not None and filesystem.metadata_pool not in created


def _mds(child: Child[FilesystemSpec], wanted: Objects, view: View) -> Daemons:
    cluster = wanted.cluster.spec
    if not view.platform.places_daemons:
        ids = adoption.daemon_ids(child.annotations)
        return Daemons(
            name=child.key.name, spec=child.spec, cluster=cluster, view=view, adopted=ids
        )
    return PodDaemons(
        name=child.key.name,
        spec=child.spec,
        cluster=cluster,
        view=view,
        child=child,
    )


class _ComparedFilesystem:
    """Compares a CephFilesystem with the filesystem of the same name in Ceph, if it exists.

    - `is_blocked`: the filesystem cannot be created or changed now. The MDS daemons of an existing
      filesystem are still repaired in that case.
    - `ranks`: the change of `max_mds`, which may have to wait while an MDS has a health warning
    - `settings`: the section, name and value of each MDS option to set in the mon config database
    - `differences`: the changes to the filesystem itself, such as its creation or a new data pool
    """

    def __init__(self, child: Child[FilesystemSpec], wanted: Objects, view: View) -> None:
        self.name = child.key.name
        self.spec = child.spec
        self.key = child.key
        self.subject = Subject(Noun.FILESYSTEM, self.name)
        self.pools = wanted_pools(self.name, self.spec, take_over=takeover.is_allowed(child))
        self.existing = known.filesystems(view.cluster).get(self.name)
        self.is_ours = bool(
            self.existing and view.cluster and is_managed(self.existing, view.cluster)
        )
        self.name_comparison = PoolNameComparison(
            self.name, self.pools, self.existing, view.cluster
        )
        self.pool_plan = self._pool_plan(view.cluster, crush_roots.root_for_cluster(wanted))
        self.mds = _mds(child, wanted, view)
        self.ranks = RankChange(
            filesystem=self.name,
            present=self.existing.max_mds if self.existing else 1,
            wanted=1 if self.mds.is_upgrade else self.spec.metadata_server.active_count,
            cluster=view.cluster,
            accepted=self.mds.is_upgrade and health_checks.are_accepted(wanted.cluster.spec),
            increase_waits_for=self._what_new_ranks_wait_for(view),
        )
        self._takeover_errors = () if takeover.is_allowed(child) else self._takeover_blockers()
        # We do not undo it if an admin has taken the filesystem offline, or has removed it and
        # left its metadata in the pool.
        self._admin_blockers = tuple(
            outages.offline_blockers(self.existing)
            if self.existing
            else outages.removed_filesystem_blockers(
                self.name, [pool.name for pool in self.pools], view.cluster
            )
        )
        self.in_pods = view.platform.places_daemons
        self.mds_to_set_up = self.mds.plan.to_set_up
        self.is_blocked = bool(self.blocked or self.pool_plan.blocked)
        self.mds_to_remove = () if self.is_blocked else self.mds.plan.to_remove
        self.settings = tuple(self.mds.differing_settings())
        self.differences = () if self.is_blocked else tuple(self._differences())

    def _what_new_ranks_wait_for(self, view: View) -> str:
        directives = [view.directive(host, mds) for host, mds in self.mds.existing.values()]
        if any(directive.is_pinned for directive in directives):
            # A new rank on a newer MDS raises the filesystem's features, and the mons then abort.
            return "its MDS are upgraded"
        is_growing = any(mds.change.action is Action.CREATE for mds in self.mds.plan.to_set_up)
        # A run that was interrupted may have left new MDS that do not serve yet.
        is_growing |= any(
            not (directive.suspension or (mds.running and not mds.not_serving))
            for directive, (_, mds) in zip(directives, self.mds.existing.values(), strict=True)
        )
        if is_growing and any(directive.suspension for directive in directives):
            return "its new MDS serve"  # the only standby may be switched off at any moment
        return ""

    @property
    def postponed(self) -> Iterator[Change]:
        yield from self.mds.plan.later_changes
        if self.ranks.is_postponed:
            reason = f"{self.ranks.wanted} instead of {self.ranks.present}, when "
            reason += self.ranks.increase_waits_for
            yield Change(action=Action.SET, subject=self.subject.part("max_mds"), reason=reason)

    def _pool_plan(self, cluster: Cluster | None, crush_root: str) -> ObjectPlan:
        reordering_errors: tuple[Reason, ...] = ()
        if self.existing and cluster:
            reordering_errors = refuse_if_reordered(
                self.pools[1:], self.existing, cluster, crush_root
            )
        if reordering_errors:
            return ObjectPlan(blocked=self.name_comparison.blocked or reordering_errors)
        return pools.plan_pools(
            self.name_comparison.pools_to_apply(self.pools), cluster, crush_root
        )

    def _takeover_blockers(self) -> tuple[Reason, ...]:
        """Return why we cannot take over an existing filesystem. Empty if it matches the manifest.

        Ceph's setting `standby_count_wanted` is not compared. It only controls a health warning,
        and the manifest has no field for it.
        """
        if self.existing is None or self.is_ours:
            return ()
        changed = self._setting_changes(self.existing, "max_mds", "standby_replay")
        metadata_pool_notices = _metadata_pool_notices(self.name, self.pools, self.existing)
        return takeover.refuse_if_different(self.subject, changed, metadata_pool_notices)

    @property
    def _is_refusing_standbys(self) -> bool:
        """Whether all ranks have failed, and the mons give none to the filesystem's standbys.

        They do that to standbys with newer features while standby-replay is allowed. If all MDS
        return during an upgrade, that is foreseen: Ceph may still list a deleted one as active.
        """
        existing, cluster = self.existing, self.mds.view.cluster
        if not (existing and cluster and self.is_ours and existing.ranks):
            return False
        if self.in_pods and not self.mds.existing and not self.mds.adopted:
            return core_daemons_differ_from_image(self.mds.view)
        if existing.active:
            return False
        states = existing.mds_states or {}
        own_states = {states[name] for name in self.mds.existing if name in states}
        is_damaged = "MDS_DAMAGE" in mapping_at(cluster.status, "health", "checks")
        return own_states == {"up:standby"} and not (is_damaged or existing.reopened_by)

    @property
    def _has_enough_active_mds(self) -> bool:
        """Whether the filesystem has enough active MDS daemons.

        Always true for a new filesystem. Also always true outside Kubernetes, where the plan checks
        each daemon instead.
        """
        wanted: int = self.module_input["max_mds"]
        return not self.in_pods or self.existing is None or len(self.existing.active) >= wanted

    @property
    def interrupts_mds(self) -> bool:
        """Whether the run must wait until the filesystem has active MDS daemons again.

        This is needed if the run starts MDS pods, or restarts an MDS on a host. A repair that keeps
        their version does not count, because the task that waits would also apply waiting edits.
        """
        is_set_up = any(not mds.change.keeps_version for mds in self.mds_to_set_up)
        restarts_on_host = self.mds.plan.restarts and not self.is_blocked
        return is_set_up and (self.in_pods or restarts_on_host)

    @property
    def blocked(self) -> tuple[Reason, ...]:
        """The reasons why we must not create or change the filesystem now. May be empty.

        We do these checks ourselves, because Ceph would accept an unusable filesystem.
        """
        return tuple(self._blocking_reasons())

    def _blocking_reasons(self) -> Iterator[Reason]:
        yield from self._takeover_errors
        yield from self._admin_blockers
        yield from self.name_comparison.blocked
        yield from self.ranks.blocking_reasons()
        active = self.spec.metadata_server.active_count
        placed = len(self.mds.wanted_ids) - self.mds.plan.unplaced_count
        if self.existing is None and not self.spec.data_pools:
            text = f"filesystem {self.name} is not there, and its manifest names no dataPools to "
            text += "make it with. Add dataPools"
            yield Reason(code="FilesystemImpossible", message=text, dangling=True)
        elif self.in_pods and any(len(name) > LABEL_LIMIT for name in self.mds.wanted_ids):
            text = f"filesystem {self.name}: the names of its MDS do not fit into the "
            text += f"{LABEL_LIMIT} characters of a label. Choose a shorter name"
            yield Reason(code="FilesystemImpossible", message=text)
        elif placed < active:
            text = f"filesystem {self.name} needs {active} active MDS, and there are places for "
            text += f"{placed}: it could not be used"
            yield Reason(code="FilesystemImpossible", message=text)
        elif isinstance(self.mds, PodDaemons) and self.mds.waits_for_upgrade:
            text = f"the MDS of filesystem {self.name} wait for their turn in the upgrade of Ceph"
            absent = [
                f"mds.{name}" for name in self.mds.wanted_ids if name not in self.mds.existing
            ]
            if absent:
                text += f"; until then, these are missing: {join_limited(absent)}"
            if refusal := version_checks.image_refusal(self.mds.view):
                text = f"the MDS of filesystem {self.name} are left as they are: {refusal.message}"
            yield Reason(code="FilesystemWaits", message=text, transient=True, awaits_upgrade=True)

    @property
    def changes(self) -> Iterator[Change]:
        yield from (mds.change for mds in self.mds_to_set_up)
        for section, name, value in self.settings:
            # The options of an MDS that is set up in this run are not listed as separate changes.
            if section not in {mds.change.subject for mds in self.mds_to_set_up}:
                reason = f"{value}, for filesystem {self.name}"
                subject = Subject(Noun.OPTION, f"{section}/{name}")
                yield Change(action=Action.SET, subject=subject, reason=reason)
        yield from self.differences
        yield from (removal.change for removal in self.mds_to_remove)

    def _differences(self) -> Iterator[Change]:
        subject = self.subject
        existing = self.existing
        if existing is None:
            reason = f"on the pools {', '.join(pool.name for pool in self.pools)}"
            yield Change(action=Action.CREATE, subject=subject, reason=reason)
            return
        if not self.is_ours:
            yield takeover.announcement(subject)
        yield from self._setting_changes(existing, "max_mds", "standby_replay", "standbys_wanted")
        if not self._has_enough_active_mds:
            reason = f"{len(existing.active)} of {self.module_input['max_mds']} MDS are active"
            yield Change(action=Action.START, subject=subject, reason=reason)

    def _setting_changes(self, existing: Filesystem, *settings: str) -> Iterator[Change]:
        subject = self.subject
        module_input = self.module_input
        for pool in module_input["data_pools"]:
            if pool not in existing.data_pools:
                reason = "it is one of its dataPools"
                yield Change(
                    action=Action.SET, subject=Subject(Noun.POOL, pool, subject), reason=reason
                )
        for name in settings:
            if module_input[name] != getattr(existing, name):
                reason = f"{module_input[name]} instead of {getattr(existing, name)}"
                part = name
                if self.mds.is_upgrade and name in SINGLE_MDS:
                    reason += ", until its MDS are upgraded"
                elif name == "standby_replay" and self._is_refusing_standbys:
                    reason += ", until a rank is active; Ceph needs that for MDS of a newer release"
                    # Setting it back is then new work, and no sign that this change has failed.
                    part = f"temporary {name}"
                yield Change(action=Action.SET, subject=subject.part(part), reason=reason)

    @property
    def _standbys_wanted(self) -> int:
        """How many standbys Ceph is to expect. Its warning of missing ones can hold an upgrade."""
        if self.existing and self.mds.adopted:  # another tool set up its MDS; keep its setting
            return self.existing.standbys_wanted
        server = self.spec.metadata_server
        ranks = self.ranks.present if self.ranks.is_postponed else server.active_count
        standbys = ranks if server.active_standby else 0
        new_mds_wait = any(change.action is Action.CREATE for change in self.mds.plan.later_changes)
        if self.existing and new_mds_wait:
            return min(standbys, self.existing.standbys_wanted)
        return standbys

    @property
    def module_input(self) -> dict[str, Any]:
        """The filesystem as input for the Ansible module `ceph_filesystem`."""
        server = self.spec.metadata_server
        names = [pool.name for pool in self.pools]
        keeps_ranks = self.ranks.must_wait or self.ranks.is_postponed
        return {
            "name": self.name,
            "metadata_pool": names[0] if names else "",
            "data_pools": names[1:],
            "max_mds": server.active_count,
            "standby_replay": server.active_standby and not self._is_refusing_standbys,
            "standbys_wanted": self._standbys_wanted,
            **(SINGLE_MDS if self.mds.is_upgrade else {}),
            **({"max_mds": self.ranks.present} if keeps_ranks else {}),
            **({"confirm_max_mds": True} if self.ranks.needs_confirmation_flag else {}),
            **({"taken_over": True} if self.existing and not self.is_ours else {}),
        }

    @property
    def single_mds_input(self) -> dict[str, Any]:
        """The temporary filesystem settings for an MDS upgrade: one active MDS, no standby-replay.

        Empty if there is no upgrade, or if the filesystem already has these settings. A later
        run restores the manifest's settings, when all MDS daemons have the new version.
        """
        existing = self.existing
        if not existing:
            return {}
        has_several_mds = max(existing.max_mds, existing.ranks) > 1 or existing.standby_replay
        upgrades_mds = any(mds.change.action is Action.UPGRADE for mds in self.mds_to_set_up)
        if not (has_several_mds and upgrades_mds):
            return {}
        return {**self.module_input, **SINGLE_MDS, "data_pools": list(existing.data_pools)}

    @property
    def notices(self) -> Iterator[Reason]:
        yield from self.pool_plan.notices
        yield from self.name_comparison.notices
        yield from self.mds.notices()
        if not self.is_blocked:
            yield from self.ranks.notices()
        yield from _metadata_pool_notices(self.name, self.pools, self.existing)


def _metadata_pool_notices(
    name: str, wanted: list[WantedPool], existing: Filesystem | None
) -> Iterator[Reason]:
    if existing and wanted and existing.metadata_pool != wanted[0].name:
        text = (
            f"filesystem {name} keeps its metadata in the pool {existing.metadata_pool}, and not "
            f"in {wanted[0].name}: Ceph cannot move it to another pool"
        )
        yield Reason(code="FilesystemDiffers", message=text)


def wanted_pools(name: str, spec: FilesystemSpec, *, take_over: bool = False) -> list[WantedPool]:
    """Return the filesystem's pools from the manifest, with the metadata pool first.

    The list is empty if the manifest describes no pools. Then the filesystem must exist
    already.
    """
    if not spec.data_pools:
        return []
    named = [
        (_pool_name(name, spec, spec.metadata_pool, "metadata"), spec.metadata_pool),
        *(
            (_pool_name(name, spec, pool, f"data{index}"), pool)
            for index, pool in enumerate(spec.data_pools)
        ),
    ]
    preserved = spec.preserve_filesystem_on_delete or spec.preserve_pools_on_delete
    owner_tag = owners.build_tag(KIND, name, stays=preserved)
    return [
        WantedPool(
            name=pool_name, application=APPLICATION, spec=pool, owner=owner_tag, take_over=take_over
        )
        for pool_name, pool in named
    ]


def _pool_name(name: str, spec: FilesystemSpec, pool: NamedPool, default_suffix: str) -> str:
    if spec.preserve_pool_names and pool.name:
        return pool.name
    return f"{name}-{pool.name or default_suffix}"


def _roles(filesystems: list[_ComparedFilesystem]) -> dict[str, dict[str, Any]]:
    """Return the Ansible roles to run, in order, with their variables.

    Pools and MDS daemons come first, then the filesystem. Surplus MDS daemons are removed last.
    """
    settings = [
        {"section": section, "name": name, "value": value}
        for filesystem in filesystems
        for section, name, value in filesystem.settings
    ]
    changed = [
        filesystem.module_input
        for filesystem in filesystems
        if filesystem.differences or filesystem.mds_to_remove or filesystem.interrupts_mds
    ]
    pool_inputs = [pool for filesystem in filesystems for pool in _pool_inputs(filesystem)]
    roles: dict[str, dict[str, Any]] = {}
    if pool_inputs:
        roles[pools.ROLE] = {pools.VARIABLE: pool_inputs}
    if settings or any(filesystem.mds_to_set_up for filesystem in filesystems):
        single_mds = [
            filesystem.single_mds_input for filesystem in filesystems if filesystem.single_mds_input
        ]
        roles["mds"] = {
            "mds_settings": settings,
            **({"mds_alone": single_mds} if single_mds else {}),
        }
    if changed:
        roles["filesystems"] = {
            "filesystems_wanted": changed,
            **_mds_pods_variable(filesystems),
            **_removal_variables(filesystems),
        }
    return roles


def _mds_pods_variable(filesystems: list[_ComparedFilesystem]) -> dict[str, Any]:
    """Return the Ansible variable that lists the MDS pods. Empty outside Kubernetes.

    If a filesystem does not become active, the Ansible role inspects these pods to find out why.
    """
    names = [
        name
        for filesystem in filesystems
        if filesystem.in_pods
        for name in filesystem.mds.wanted_ids
    ]
    return {"filesystems_mds": [{"type": "mds", "id": name} for name in names]} if names else {}


def _pool_inputs(filesystem: _ComparedFilesystem) -> list[dict[str, Any]]:
    entries: list[dict[str, Any]] = filesystem.pool_plan.roles.get(pools.ROLE, {}).get(
        pools.VARIABLE, []
    )
    return entries


def _removal_variables(filesystems: list[_ComparedFilesystem]) -> dict[str, Any]:
    """Return the role variables that remove the Ceph users and options of surplus MDS daemons."""
    # The subject of the change, such as `mds.files-a`, is also the name of the daemon's Ceph user.
    users = [mds.change.subject for filesystem in filesystems for mds in filesystem.mds_to_remove]
    settings = [
        setting for filesystem in filesystems for setting in filesystem.mds.leftover_settings(users)
    ]
    variables = {"mds_removed_users": users, "mds_removed_settings": settings}
    return {name: value for name, value in variables.items() if value}
