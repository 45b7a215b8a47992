"""Plans the section `mirroring` of CephFilesystems.

A `Target` is the mirrored filesystem. These modules are shared with the mirroring of pools:

- `changes` plans to turn mirroring on or off, and joins several plans into one.
- `tokens` plans the Secret with the token that lets another cluster add this one as its peer.
- `peers` reads the Secrets with the tokens of other clusters.
- `reported` turns what Ceph reports about the mirroring into notices and status fields.
"""

from collections.abc import Iterator, Sequence
from itertools import permutations
from pathlib import PurePosixPath
from typing import Any

from orchestrator.kinds import takeover
from orchestrator.kinds.filesystems import snapshots
from orchestrator.kinds.filesystems.spec import FilesystemMirroring, FilesystemSpec
from orchestrator.kinds.mirroring import changes, health, peers, reported, tokens
from orchestrator.kinds.mirroring.target import FILESYSTEM, Target
from orchestrator.model.applications.access import Access
from orchestrator.model.applications.replication import Replication
from orchestrator.model.facts import Facts, MgrModules
from orchestrator.model.objects import Child, Objects
from orchestrator.model.plan import Action, Change, ObjectPlan, Reason
from orchestrator.model.subjects import Noun, Subject
from orchestrator.planning.mgrs import failed_modules
from orchestrator.planning.mgrs import modules as mgr_modules

DIRECTORIES = "ceph-orchestrator/mirrored-directories"
"""The annotation that lists the directories to mirror.

We use an annotation because a new field would make the manifest invalid for Rook.
"""

Filesystem = Child[FilesystemSpec]


def target_of(child: Filesystem) -> Target:
    return Target(FILESYSTEM, child.key.name)


def plan(child: Filesystem, wanted: Objects, facts: Facts) -> ObjectPlan:
    """Return the plan that turns mirroring on or off for a filesystem.

    The filesystem must exist already, or this run must create it.
    """
    section = child.spec.mirroring
    target = target_of(child)
    if section and section.enabled:
        return _turn_on(child, section, wanted, facts)
    explicitly_disabled = section is not None and "enabled" in section.model_fields_set
    text = f"{child.key}: {DIRECTORIES} has no effect without spec.mirroring.enabled"
    notices = (Reason(code="FilesystemIncomplete", message=text),) if _directories(child) else ()
    return changes.join(
        (
            changes.turn_off(target, facts, asked=explicitly_disabled),
            tokens.plan_secret_removal(child, facts),
            ObjectPlan(notices=notices),
        )
    )


def _turn_on(
    child: Filesystem, section: FilesystemMirroring, wanted: Objects, facts: Facts
) -> ObjectPlan:
    target = target_of(child)
    schedules = snapshots.schedules(section)
    modules = ("mirroring", "snap_schedule") if schedules else ("mirroring",)
    if problems := (*_directory_problems(child), *_module_problems(modules, wanted, facts)):
        texts = (f"the {target.subject} is not changed: {problem}" for problem in problems)
        return ObjectPlan(
            blocked=tuple(Reason(code="MirroringImpossible", message=message) for message in texts)
        )
    module_input = {
        "directories": list(dict.fromkeys(map(snapshots.normal_path, _directories(child)))),
        "schedules": schedules,
        "retention": snapshots.retention(section),
        "peers": peers.entries(peers.secret_names(child), facts),
        **takeover.module_option(child),  # `take_over: true`, if an annotation allows a takeover
    }
    mirroring_plan = changes.turn_on(target, module_input, facts)
    secret = tokens.plan_secret(child, target, facts, renewed=bool(mirroring_plan.changes))
    notices = ObjectPlan(notices=(*reported.notices(target, facts), *_idle_notices(child, facts)))
    return changes.join((_plan_modules(modules, facts), mirroring_plan, secret, notices))


def _directories(child: Filesystem) -> list[str]:
    listed = child.annotations.get(DIRECTORIES, "").replace("\n", ",").split(",")
    return [path.strip() for path in listed if path.strip()]


def _directory_problems(child: Filesystem) -> Iterator[str]:
    listed = _directories(child)
    if relative := [path for path in listed if not path.startswith("/")]:
        yield f"{DIRECTORIES} has {relative[0]}. Begin each path with /"
    paths = dict.fromkeys(PurePosixPath(snapshots.normal_path(path)) for path in listed)
    for inner, outer in permutations(paths, 2):
        if outer in inner.parents:
            yield f"{DIRECTORIES} has {inner}, which is inside {outer}. Remove one of them"


def _idle_notices(child: Filesystem, facts: Facts) -> Iterator[Reason]:
    """Warn if the filesystem has mirror peers, but no directory is chosen for mirroring.

    Directories that an admin added by hand count too. The cephfs-mirror daemons report them.
    """
    target = target_of(child)
    daemons = target.state(facts).daemons
    filesystems = (filesystem for daemon in daemons for filesystem in daemon.get("filesystems", ()))
    has_mirrored_directories = any(
        filesystem["name"] == target.name and filesystem.get("directory_count")
        for filesystem in filesystems
    )
    if peers.secret_names(child) and not _directories(child) and not has_mirrored_directories:
        text = f"the {target.subject} has no directory to copy. Name them in {DIRECTORIES}"
        yield Reason(code="FilesystemIncomplete", message=text)


def _known_modules(facts: Facts) -> MgrModules:
    return facts.cluster.mgr_modules if facts.cluster else MgrModules()


def _module_problems(names: Sequence[str], wanted: Objects, facts: Facts) -> Iterator[str]:
    available = _known_modules(facts).available
    states = mgr_modules.desired_states(wanted.cluster.spec)
    for name in names:
        if states.get(name) is False:
            yield f"it needs the mgr module {name}, which spec.mgr.modules turns off"
        elif available and name not in available:
            yield f"it needs the mgr module {name}, which is not installed"
        else:
            yield from (why.message for why in failed_modules.blocking_reasons(facts, name, "it"))


def _plan_modules(names: Sequence[str], facts: Facts) -> ObjectPlan:
    """Plan to enable these mgr modules. The plan is empty if Ceph did not list its modules."""
    if facts.cluster is not None and "mgr_modules" in facts.cluster.failed_queries:
        return ObjectPlan()
    modules = _known_modules(facts)
    disabled = [name for name in names if name not in (*modules.enabled, *modules.always_on)]
    if not disabled:
        return ObjectPlan()
    reason = f"the mirroring of filesystems needs it{mgr_modules.RESTARTING}"  # "all mgrs restart"
    return ObjectPlan(
        changes=tuple(
            Change(action=Action.ENABLE, subject=Subject(Noun.MGR_MODULE, name), reason=reason)
            for name in disabled
        ),
        roles={changes.ROLE: {"mirroring_modules": [{"name": name} for name in disabled]}},
    )


def peer_access(child: Filesystem, wanted: Objects, facts: Facts) -> Access:
    """Say which token `orchestrator credentials --peer-token` must read for the filesystem."""
    del wanted
    return tokens.access(child, target_of(child), facts)


def poll_seconds(child: Filesystem) -> float | None:
    """Return how often to refresh the mirroring status, or None if it is not polled."""
    is_enabled = child.spec.mirroring is not None and child.spec.mirroring.enabled
    return reported.poll_seconds(child.spec.status_check.mirror) if is_enabled else None


def status_fields(child: Filesystem, facts: Facts) -> dict[str, Any]:
    fields: dict[str, Any] = {}
    if not child.spec.status_check.mirror.disabled:
        fields |= reported.filesystem_status_fields(target_of(child), facts)
    if tokens.has_secret(child, facts):
        fields["info"] = {"fsMirrorBootstrapPeerSecretName": tokens.secret_name(child)}
    return fields


def replication(child: Filesystem, facts: Facts) -> Iterator[Replication]:
    """Return the health of the replication of the filesystem's mirrored directories."""
    return health.directory_replication(child.key, target_of(child), facts)
