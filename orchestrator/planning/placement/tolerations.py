"""Decides which taints of a host a daemon tolerates, by the rules of Kubernetes."""

from collections.abc import Sequence
from dataclasses import asdict

from orchestrator.model.facts import Taint
from orchestrator.model.spec.kube import Toleration
from orchestrator.shared import kube_matching

BLOCKING_EFFECTS = frozenset({"NoSchedule", "NoExecute"})
EVICTING_EFFECTS = frozenset({"NoExecute"})
SOFT_EFFECT = "PreferNoSchedule"


def tolerates(toleration: Toleration, taint: Taint) -> bool:
    return kube_matching.tolerates(dict(toleration), asdict(taint))


def is_tolerated(taint: Taint, tolerations: Sequence[Toleration]) -> bool:
    return any(tolerates(toleration, taint) for toleration in tolerations)


def blocking_taints(
    taints: Sequence[Taint], tolerations: Sequence[Toleration]
) -> tuple[Taint, ...]:
    """Return the taints that keep new daemons away from the host.

    Tolerated taints are left out.
    """
    return tuple(
        taint
        for taint in taints
        if taint.effect in BLOCKING_EFFECTS and not is_tolerated(taint, tolerations)
    )


def evicting_taints(
    taints: Sequence[Taint], tolerations: Sequence[Toleration]
) -> tuple[Taint, ...]:
    """Return the taints that make a running daemon leave the host.

    Tolerated taints are left out. Unlike Kubernetes, we ignore the time limit
    `tolerationSeconds`, because the planner has no clock.
    """
    return tuple(
        taint
        for taint in taints
        if taint.effect in EVICTING_EFFECTS and not is_tolerated(taint, tolerations)
    )


def count_soft_taints(taints: Sequence[Taint], tolerations: Sequence[Toleration]) -> int:
    """Return the number of `PreferNoSchedule` taints that are not tolerated.

    These taints make the host less suitable, but do not exclude the host.
    """
    return sum(
        taint.effect == SOFT_EFFECT and not is_tolerated(taint, tolerations) for taint in taints
    )
