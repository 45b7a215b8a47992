"""Mutes the health warnings that are listed in the manifest.

A warning that is removed from the list is unmuted. As in Rook, a mute is sticky: if the
warning ends and comes again, it is still muted. Warnings that somebody else has muted
stay muted, unless the manifest asks to unmute them.
"""

from collections.abc import Collection, Iterator
from dataclasses import dataclass

from orchestrator.model.facts import Cluster
from orchestrator.model.plan import Action, Change
from orchestrator.model.spec import CephClusterSpec
from orchestrator.model.subjects import Noun, Subject

FIELD = "spec.healthCheck.muteHealthWarning"
DEFAULT_MUTE_REASON = (
    "users of CSI have keys that Linux before 7.0 can use, and Ceph warns of such keys"
)
"""The reason that the plan shows for a warning that is muted by default."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Mutes:
    """The codes of the warnings to mute and to unmute."""

    to_mute: tuple[str, ...] = ()
    to_unmute: tuple[str, ...] = ()
    changes: tuple[Change, ...] = ()


NO_MUTES = Mutes()


def plan_mutes(
    spec: CephClusterSpec, cluster: Cluster | None, expected: Collection[str] = ()
) -> Mutes:
    """Return the health warnings to mute and to unmute.

    Some settings in a manifest always cause a warning. `expected` has the codes of these
    warnings. They are muted by default, but the manifest can unmute them.

    A new cluster has no mutes yet, so the result then lists every desired mute.
    """
    policies = spec.health_check.mute_health_warning
    wanted = {code for code, mute in policies.items() if mute.policy == "mute"}
    wanted |= set(expected) - set(policies)
    muted_now = {mute.code for mute in cluster.mutes} if cluster else set()
    sticky = {mute.code for mute in cluster.mutes if mute.sticky} if cluster else set()
    are_mutes_unknown = cluster is not None and (
        not cluster.status or "mutes" in cluster.failed_queries
    )
    if are_mutes_unknown:
        return NO_MUTES
    to_mute = wanted - sticky
    unmuted_in_manifest = {code for code in policies if code not in wanted} & muted_now
    # `owned.mutes` has the warnings that we muted in earlier runs.
    no_longer_wanted = (set(cluster.owned.mutes) if cluster else set()) - wanted
    to_unmute = unmuted_in_manifest | no_longer_wanted
    return Mutes(
        to_mute=tuple(sorted(to_mute)),
        to_unmute=tuple(sorted(to_unmute)),
        changes=(
            *_mute_changes(to_mute, set(policies)),
            *_unmute_changes(to_unmute, unmuted_in_manifest, muted_now),
        ),
    )


def _mute_changes(codes: set[str], in_manifest: set[str]) -> Iterator[Change]:
    for code in sorted(codes):
        reason = f"{FIELD} mutes it" if code in in_manifest else DEFAULT_MUTE_REASON
        yield Change(action=Action.MUTE, subject=Subject(Noun.HEALTH_CHECK, code), reason=reason)


def _unmute_changes(
    codes: set[str], in_manifest: set[str], muted_now: set[str]
) -> Iterator[Change]:
    for code in sorted(codes):
        subject = Subject(Noun.HEALTH_CHECK, code)
        if code not in muted_now:  # RELEASE only removes the code from our list of own mutes
            text = "it was ours, and somebody unmuted it"
            yield Change(action=Action.RELEASE, subject=subject, reason=text)
            continue
        text = "unmutes it" if code in in_manifest else "no longer mutes it"
        yield Change(action=Action.UNMUTE, subject=subject, reason=f"{FIELD} {text}")
