"""Rules that compare fields of `spec.storage`."""

from collections.abc import Iterator
from itertools import combinations

from orchestrator.model.manifest.checks.selections import selections
from orchestrator.model.manifest.mistakes.problems import Finding
from orchestrator.model.spec import CephClusterSpec
from orchestrator.model.spec.storage import FULL_RATIOS, Storage

_SELECTOR_FIELDS = ("devices", "device_filter", "device_path_filter")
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
            yield Finding(
                ("storage", _yaml_name(lower)),
                f"must not be above {_yaml_name(higher)}, which is {limit:g}",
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
            for choice in _SELECTOR_FIELDS
            if getattr(selection, choice) or getattr(spec.storage, choice)
        ]
        for name in set_fields[1:]:
            if value := getattr(selection, name):
                winner = set_fields[0]
                prefix = "" if getattr(selection, winner) else "spec.storage."
                message = f"is ignored: {prefix}{_yaml_name(winner)} wins"
                yield Finding((*path, _yaml_name(name)), message, "keep one of them", value)


def _yaml_name(field: str) -> str:
    return str(Storage.model_fields[field].alias)
