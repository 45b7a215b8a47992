"""Rules that compare fields of `spec.storage`."""

from collections.abc import Iterator
from itertools import combinations

from orchestrator.model.manifest.checks.selections import selections
from orchestrator.model.manifest.mistakes.problems import Finding
from orchestrator.model.spec import CephClusterSpec
from orchestrator.model.spec.storage import FULL_RATIOS, Storage

_CHOICES = ("devices", "device_filter", "device_path_filter")
"""The fields that select disks, highest priority first.

As in Rook, if several of them are set, only the first has an effect. A node inherits each
field that it omits from the cluster-wide settings.
"""


def check_full_ratio_order(spec: CephClusterSpec) -> Iterator[Finding]:
    """Check that `nearFullRatio` <= `backfillFullRatio` <= `fullRatio`.

    With any other order, Ceph reports an error and does not use the ratios as written.
    """
    ratios = {name: getattr(spec.storage, name) for name in FULL_RATIOS.values()}
    set_ratios = [(name, value) for name, value in ratios.items() if value is not None]
    for (lower, value), (higher, limit) in combinations(set_ratios, 2):
        if value > limit:
            name, other = (str(Storage.model_fields[ratio].alias) for ratio in (lower, higher))
            yield Finding(
                ("storage", name),
                f"must not be above {other}, which is {limit:g}",
                "raise nearFullRatio, backfillFullRatio, fullRatio in this order: 0.85, 0.9, 0.95",
                value,
            )
            return


def warn_overridden_selectors(spec: CephClusterSpec) -> Iterator[Finding]:
    """Warn about a field that selects disks but is overridden by another field.

    For example, `deviceFilter` is ignored if `devices` is also set.
    """
    for path, selection in selections(spec):
        set_fields = [
            choice
            for choice in _CHOICES
            if getattr(selection, choice) or getattr(spec.storage, choice)
        ]
        for name in set_fields[1:]:
            if value := getattr(selection, name):
                winner, field = (
                    str(Storage.model_fields[choice].alias) for choice in (set_fields[0], name)
                )
                prefix = "" if getattr(selection, set_fields[0]) else "spec.storage."
                message = f"is ignored: {prefix}{winner} wins"
                yield Finding((*path, field), message, "keep one of them", value)
