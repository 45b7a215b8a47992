"""Compares the mirroring settings in a manifest with the stored settings and with Ceph's state.

A `Target` is the mirrored pool, RADOS namespace or filesystem. `target.stored_settings` returns the
settings that we last applied, from the mons' config-key store. `target.state` returns what Ceph
reports now. To "release" something means that we stop managing it, and leave it as it is in Ceph.

An `entry` has the settings that the manifest asks for, as input for the Ansible module
`ceph_mirroring`. A `Subject` names a thing in the plan's text, and `subject.part(...)` names a part
of that thing, such as one schedule.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any

from orchestrator.kinds.joining import merge_plans
from orchestrator.kinds.mirroring import peers
from orchestrator.kinds.mirroring.target import POOL, Target
from orchestrator.model.facts import Facts
from orchestrator.model.plan import Action, Change, ObjectPlan, Reason
from orchestrator.model.stored_requests.records import MirroringRecord
from orchestrator.planning.mgrs import failed_modules
from orchestrator.shared.wording import pluralize

ROLE, VARIABLE = "mirroring", "mirroring_wanted"
UNKNOWN = Reason(
    code="MirroringUnknown",
    message="Ceph did not tell which mirroring is set up, so none is changed",
    transient=True,
)

Entry = Mapping[str, Any]


def _schedule_label(schedule: Mapping[str, str]) -> str:
    parts = ("schedule", schedule["interval"], schedule["start"], schedule["path"])
    return " ".join(part for part in parts if part)


_ITEM_TEXTS: Mapping[str, tuple[Callable[[Any], str], str]] = {
    "directories": (lambda path: f"directory {path}", "its files and snapshots stay"),
    "schedules": (_schedule_label, "its snapshots stay"),
    "retention": (
        lambda rule: f"retention {rule['count']}{rule['period']} {rule['path']}",
        "it no longer keeps any snapshot",
    ),
}
"""The texts that the plan shows for mirrored directories, schedules and retention rules.

Each value is a pair:

1. a function that returns an item's label, such as "directory /home".
2. a note for the removal of an item, such as "its files and snapshots stay".
"""


def turn_on(target: Target, entry: Entry, facts: Facts) -> ObjectPlan:
    """Return the plan that turns on or updates mirroring."""
    if facts.cluster and not facts.cluster.requests.are_known:
        return ObjectPlan(blocked=(UNKNOWN,))
    purpose = f"a snapshot schedule for the {target.subject}"
    blockers = failed_modules.blocking_reasons(facts, "rbd_support", purpose)
    if blockers and target.kind == POOL and entry.get("schedules"):
        return ObjectPlan(blocked=blockers)
    if _interrupts_mirroring(target.stored_settings(facts), entry):
        image_blockers = _mirrored_image_blockers(target, facts)
        if image_blockers:
            return ObjectPlan(blocked=image_blockers)
    changes = (
        *_setting_changes(target, entry, facts),
        *_item_changes(target, entry, facts),
        *_peer_changes(target, entry.get("peers", ()), facts),
    )
    return replace(
        _plan_role(target, entry, changes),
        blocked=tuple(peers.missing_tokens(target, entry.get("peers", ()), facts)),
    )


def turn_off(target: Target, facts: Facts, *, asked: bool) -> ObjectPlan:
    """Return the plan for a resource whose manifest does not enable mirroring.

    `asked` is true if the manifest explicitly says `enabled: false`.
    """
    record = target.stored_settings(facts)
    if not record:
        return ObjectPlan()
    # `is_taken`: somebody else had enabled the mirroring, and we took it over.
    if record.is_taken and not asked:
        reason = "somebody else turned it on, so it stays as it is"
        change = Change(action=Action.RELEASE, subject=target.subject, reason=reason)
        return _plan_role(target, {"state": "released"}, (change,))
    if blockers := _mirrored_image_blockers(target, facts):
        return ObjectPlan(blocked=blockers)
    reason = (
        "the manifest no longer asks for it; its peers and schedules go too, and all data stays"
    )
    change = Change(action=Action.DISABLE, subject=target.subject, reason=reason)
    return _plan_role(target, {"state": "absent"}, (change,))


def after_deletion(target: Target, facts: Facts) -> dict[str, dict[str, Any]]:
    """Return the Ansible role and variables that delete the stored mirroring settings.

    Use this when the same run deletes the pool or the RADOS namespace.
    """
    entry = {"name": target.key, "state": "deleted"}
    return {ROLE: {VARIABLE: [entry]}} if target.stored_settings(facts) else {}


def join(plans: Iterable[ObjectPlan]) -> ObjectPlan:
    """Merge several plans. Two of them may ask for the same change."""
    plan = merge_plans(list(plans))
    return replace(plan, changes=tuple(dict.fromkeys(plan.changes)))


def _plan_role(target: Target, entry: Entry, changes: tuple[Change, ...]) -> ObjectPlan:
    """Return the plan that runs the role `mirroring` with `entry`. Empty without changes."""
    roles = {ROLE: {VARIABLE: [{"name": target.key, **entry}]}}
    return ObjectPlan(changes=changes, roles=roles) if changes else ObjectPlan()


def _interrupts_mirroring(record: MirroringRecord, entry: Entry) -> bool:
    """Return whether changing the settings from `record` to `entry` interrupts image mirroring."""
    if record.mode in {None, "init-only"} or "mode" not in entry:
        return False
    return bool(
        entry["mode"] == "init-only" or entry["remote_namespace"] != record.remote_namespace
    )


def _mirrored_image_blockers(target: Target, facts: Facts) -> tuple[Reason, ...]:
    """Return a blocker if the target still has mirrored RBD images."""
    count = target.state(facts).images
    text = (
        f"the {target.subject} stays as it is: "
        f"{pluralize(count, 'image is', 'images are')} mirrored, and the peer would "
        "delete its copies. Keep it on with mode: image, and run `rbd mirror image disable` for "
        "each image first. That deletes the image's copy too"
    )
    return (Reason(code="ImagesStillMirrored", message=text),) if count else ()


def _setting_changes(target: Target, entry: Entry, facts: Facts) -> Iterator[Change]:
    record = target.stored_settings(facts)
    state = target.state(facts)
    subject = target.subject
    if not record:
        how = f"in mode {entry['mode']}" if target.kind == POOL else "for snapshots of directories"
        takeover_note = "and changed" if entry.get("take_over") else "only if its settings agree"
        reason = f"{how}; if it is on already, it is taken over {takeover_note}"
        yield Change(action=Action.ENABLE, subject=subject, reason=reason)
        return
    problems = list(state.drifted)
    if record.is_unfinished:
        problems = ["the last run did not finish it"]
    # `checked` is when Ceph was asked. `token` is a digest of the bootstrap token for peers.
    elif state.checked and not state.token:
        problems.append("the user of its token is missing")
    if problems:
        yield Change(action=Action.REPAIR, subject=subject, reason=", ".join(problems))
    for name, stored in (("mode", record.mode), ("remote_namespace", record.remote_namespace)):
        if name in entry and stored is not None and stored != entry[name]:
            reason = f"'{entry[name]}' instead of '{stored}'"
            yield Change(action=Action.SET, subject=subject.part(name, "in the"), reason=reason)


def _item_changes(target: Target, entry: Entry, facts: Facts) -> Iterator[Change]:
    record = target.stored_settings(facts)
    stored: Mapping[str, Sequence[object]] = {
        "directories": record.directories,
        "schedules": record.schedules,
        "retention": record.retention,
    }
    for field_name, (label, consequence) in _ITEM_TEXTS.items():
        old, new = stored[field_name], entry.get(field_name, ())
        for setting in old:
            if setting not in new:
                subject = target.subject.part(label(setting), "in the")
                reason = f"it has left the manifest; {consequence}"
                yield Change(action=Action.REMOVE, subject=subject, reason=reason)
        for setting in new:
            if setting not in old:
                subject = target.subject.part(label(setting), "in the")
                yield Change(action=Action.CREATE, subject=subject, reason="the manifest names it")


def _peer_changes(target: Target, wanted: list[Entry], facts: Facts) -> Iterator[Change]:
    """Yield the changes that import, update and remove peers.

    A peer is identified by the name of the Secret with its bootstrap token. Its `digest` is that of
    the token. It is empty if the token is missing, and then no peer at all is removed. `kept` marks
    a peer that a CephRBDMirror names. Such a peer is released instead of removed.
    """
    stored_peers = {peer.secret: peer for peer in target.stored_settings(facts).peers}
    lost = target.state(facts).lost_peers  # we imported them, but Ceph no longer has them

    def change(action: Action, secret: str, reason: str) -> Change:
        return Change(
            action=action, subject=target.subject.part(f"peer {secret}", "in the"), reason=reason
        )

    for peer in wanted:
        stored_peer = stored_peers.pop(peer["secret"], None)
        if not peer["digest"]:
            continue
        if stored_peer is None or peer["secret"] in lost:
            yield change(Action.CREATE, peer["secret"], "its token is imported")
        elif (stored_peer.digest, stored_peer.kept) != (peer["digest"], peer["kept"]):
            yield change(Action.UPDATE, peer["secret"], "its token is imported again")
    if not all(peer["digest"] for peer in wanted):
        return
    for secret, stored_peer in stored_peers.items():
        if stored_peer.kept:
            yield change(Action.RELEASE, secret, "no CephRBDMirror names it; it stays in Ceph")
        else:
            yield change(Action.REMOVE, secret, "it has left the manifest; its copies stay")
