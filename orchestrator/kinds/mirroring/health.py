"""Evaluates whether the images of a pool and the directories of a filesystem are being copied.

`target.stored_settings` returns the mirroring settings that we last applied, and `target.state`
what Ceph reports now. Each check yields a `_Result`, and the worst result is reported.

An `ImageGroup` stands for all images with the same pair of mirror states: `here` in this cluster,
and `there` in the peer. The state `down` means that this side's rbd-mirror reports nothing.

`Copies` is one cluster's answer about its copies. Its `problem` says why the answer is unusable,
for example `refused` if the peer rejects our key, or `silent` if no answer came. For a group or a
directory, `copied` is the time of the last copy.

`owner` is the resource that asks for the mirroring. `target.parent_subject` is how messages name
the pool, RADOS namespace or filesystem.
"""

from collections.abc import Iterable, Iterator
from datetime import datetime, timedelta
from typing import NamedTuple

from orchestrator.kinds.mirroring.target import POOL, Target
from orchestrator.model.applications.mirroring import Copies, ImageGroup, Mirrored
from orchestrator.model.applications.replication import Health, Replication
from orchestrator.model.facts import Facts
from orchestrator.model.names import ObjectKey

_IDLE_MINUTES = 30
_FAILOVER_WARNING = (
    "But if the peer has taken over, that would overwrite its files: take it out of "
    "mirroring.peers instead"
)
_RESTART_ADVICE = "restart cephfs-mirror here"
"""A restart is needed because cephfs-mirror can keep failing on a snapshot that the peer lost."""
_SYNCING_STATES = frozenset({"syncing", "starting_replay", "stopping_replay"})


class _Result(NamedTuple):
    health: Health
    why: str = ""
    code: str = ""


_HEALTHY = _Result(Health.OK)
_LOST_PEER = _Result(Health.STUCK, "Ceph has lost a peer. The next run imports its token again")


def image_replication(owner: ObjectKey, target: Target, facts: Facts) -> Iterator[Replication]:
    """Yield the health of a pool or namespace, unless it has no peer and no mirrored image."""
    pool_target = Target(POOL, target.name)
    state = target.state(facts)
    pool_state = pool_target.state(facts)
    has_peer = pool_state.info.get("peers") or pool_target.stored_settings(facts).peers
    if target.stored_settings(facts) and (has_peer or state.images or state.error):
        times = (group.copied for group in state.copies.groups)
        yield _worst(owner, target.parent_subject, _image_results(target, state, pool_state), times)


def _image_results(target: Target, state: Mirrored, pool_state: Mirrored) -> Iterator[_Result]:
    if error := state.error or pool_state.error:
        yield _Result(Health.UNKNOWN, error)
        return
    if pool_state.lost_peers:
        yield _LOST_PEER
    if not pool_state.info.get("peers"):
        yield _Result(Health.STUCK, "it has no peer. Name one in mirroring.peers of the pool")
    peer_reports = any(group.there != "down" for group in state.copies.groups)
    for answer in (*pool_state.peers.values(), state.copies):
        # If the peer's daemon reports to us, the link works: only the host that ran the query
        # cannot reach the peer.
        if not (answer.problem == "unreachable" and peer_reports):
            yield _answer_health(answer)
    # The key is `pool/<pool>` or `pool/<pool>/<namespace>`, and `rbd` takes the part after `pool/`.
    details = f"See `rbd mirror pool status {target.key.partition('/')[2]} --verbose`"
    for group in sorted(state.copies.groups, key=lambda group: (not group.error, group.name)):
        yield _group_health(group, details, peer_reports=peer_reports)
    if state.summary.get("daemon_health") == "ERROR":
        yield _Result(Health.STUCK, f"rbd-mirror reports an error. {details}")


def _group_health(group: ImageGroup, details: str, *, peer_reports: bool) -> _Result:
    """Return the health of a group of images that have the same states here and at the peer.

    rbd-mirror reports its primary image as `stopped`, and `unknown` if no image is primary.
    """
    states = {group.here, group.there}
    image = f"the image {group.name}"
    if "error" in states:
        why = f"{image} fails ({group.error}). {details}"
        return _Result(Health.STUCK, why, code="MirroringFails")
    if "replaying" in states:
        return _HEALTHY if group.copied else _Result(Health.SYNCING, "images are being copied")
    if states & _SYNCING_STATES or (group.there == "down" and peer_reports):
        return _Result(Health.SYNCING, "images are being copied")
    why = {
        ("stopped", "stopped"): f"{image} is primary in both clusters. Demote and resync one",
        ("unknown", "unknown"): f"{image} is primary in neither cluster. Promote one",
        ("stopped", "down"): f"the peer does not fetch {image}. Check its rbd-mirror and its token",
    }.get((group.here, group.there), f"no rbd-mirror copies {image}")
    return _Result(Health.STUCK, f"{why}. {details}")


def directory_replication(owner: ObjectKey, target: Target, facts: Facts) -> Iterator[Replication]:
    """Yield the health of each mirrored directory. Only the source cluster can list them."""
    state = target.state(facts)
    record = target.stored_settings(facts)
    if not (record.peers or (record and state.peers)):
        return
    for path in sorted({*state.directories, *record.directories}):
        times = (_last_copy_time(path, peer) for peer in state.peers.values())
        results = _directory_results(target.name, path, state)
        yield _worst(owner, f"directory {path} of {target.parent_subject}", results, times)


def _last_copy_time(path: str, peer: Copies) -> str:
    return next((copy.copied for copy in peer.directories if copy.path == path), "")


def _directory_results(filesystem: str, path: str, state: Mirrored) -> Iterator[_Result]:
    if state.error:
        yield _Result(Health.UNKNOWN, state.error)
        return
    if path not in state.directories:
        yield _Result(Health.STUCK, "Ceph no longer mirrors it. The next run repairs that")
    if state.lost_peers:
        yield _LOST_PEER
    for uuid, peer in state.peers.items():
        if peer.problem == "unmarked":  # the peer's filesystem is no longer marked as our target
            remedy = (
                f"To overwrite its directories, run `ceph fs mirror peer_remove {filesystem} "
                f"{uuid}` and restart cephfs-mirror. The next run adds the peer again"
            )
            yield _Result(Health.STUCK, f"{peer.message}. {remedy}")
        if peer.problem == "refused":
            yield _Result(Health.STUCK, f"{peer.message}. {_FAILOVER_WARNING}")
        yield _answer_health(peer)
        yield _directory_copy_health(path, peer, state.checked, fails=_has_failures(uuid, state))
    if not state.daemons:
        yield _Result(Health.STUCK, "no cephfs-mirror runs. Add or repair a CephFilesystemMirror")
    copies = (copy for peer in state.peers.values() for copy in peer.directories)
    if any(copy.is_missing and copy.path == path for copy in copies):
        yield _Result(Health.STUCK, "there is no such directory. Create it, or correct its path")


def _directory_copy_health(path: str, peer: Copies, checked: str, *, fails: bool) -> _Result:
    """Return the health of one directory at one peer. `checked` is the time of the query.

    `copy.waiting` is the time since which a snapshot waits to be copied, and `copy.written` is when
    the copy last changed. `fails` is true if cephfs-mirror has failures with this peer from which
    it has not recovered.
    """
    copy = next((copy for copy in peer.directories if copy.path == path), None)
    if copy is None:
        return _HEALTHY
    if copy.foreign:
        why = f"the peer has a snapshot of its own, {copy.foreign}"
        return _Result(
            Health.STUCK, f"{why}. Remove it there, and {_RESTART_ADVICE}. {_FAILOVER_WARNING}"
        )
    if not copy.waiting:
        return _HEALTHY if copy.copied else _Result(Health.SYNCING, "it has no snapshot yet")
    if fails:
        why = "a snapshot waits, and cephfs-mirror fails"
        return _Result(Health.STUCK, f"{why}. See its log, mend the cause, and {_RESTART_ADVICE}")
    # A directory may be queued behind others, so progress in any of them counts.
    last_progress = max(copy.waiting, *(other.written for other in peer.directories))
    idle = datetime.fromisoformat(checked) - datetime.fromisoformat(last_progress)
    if idle > timedelta(minutes=_IDLE_MINUTES):
        why = f"a snapshot waits, and nothing has arrived for {_IDLE_MINUTES} minutes"
        return _Result(Health.STUCK, f"{why}. See the log of cephfs-mirror, or restart it")
    return _Result(Health.SYNCING, "a snapshot is being copied")


def _has_failures(uuid: str, state: Mirrored) -> bool:
    for daemon in state.daemons:
        for filesystem in daemon.get("filesystems", ()):
            for peer in filesystem.get("peers", ()):
                if peer.get("uuid") != uuid:
                    continue
                stats = peer.get("stats") or {}
                if stats.get("failure_count", 0) > stats.get("recovery_count", 0):
                    return True
    return False


def _answer_health(answer: Copies) -> _Result:
    health = Health.UNKNOWN if answer.problem == "silent" else Health.STUCK
    return _Result(health, answer.message) if answer.problem else _HEALTHY


def _worst(
    owner: ObjectKey, subject: str, results: Iterable[_Result], times: Iterable[str]
) -> Replication:
    """Return the worst result, with the oldest copy time. An unknown time counts as the oldest."""
    health, why, code = max(results, key=lambda result: result.health.rank, default=_HEALTHY)
    oldest = min(times, default="")
    return Replication(
        object=owner, subject=subject, health=health, last_copy=oldest, why=why, code=code
    )
