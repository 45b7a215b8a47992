"""Decides what becomes of a full ratio, mgr module or pool setting that has left the manifest.

The rule is that of Ceph's options: if the setting still has the value that we gave it, it gets its
earlier value back. Otherwise it stays. If no earlier value is stored, we never set it.
"""

from collections.abc import Callable, Collection, Iterator, Mapping
from dataclasses import dataclass, field

from orchestrator.model.facts import Cluster
from orchestrator.model.plan import Action, Change
from orchestrator.model.stored_requests.records import EarlierValue, EarlierValues
from orchestrator.model.subjects import Subject
from orchestrator.planning.options import option_values

WHY = "the manifest no longer sets it"


@dataclass(frozen=True, slots=True, kw_only=True)
class Dropped:
    """The settings that we once set, and that the manifest no longer has.

    `back` has the earlier value of each one that is restored. "" means that it had no value.
    """

    names: tuple[str, ...] = ()
    back: Mapping[str, str] = field(default_factory=dict)

    def releases(self, subject_of: Callable[[str], Subject]) -> Iterator[Change]:
        """Yield a change for each setting that keeps its value, and that we no longer manage."""
        return (release(subject_of(name)) for name in self.names if name not in self.back)


NOTHING = Dropped()


def release(subject: Subject) -> Change:
    return Change(action=Action.RELEASE, subject=subject, reason=f"{WHY}, and it stays as it is")


def record(scope: str, cluster: Cluster | None) -> EarlierValues:
    stored = cluster.requests.earlier_values.get(scope) if cluster else None
    return stored or EarlierValues()


def dropped(
    stored: EarlierValues, in_manifest: Collection[str], current: Mapping[str, object]
) -> Dropped:
    values = stored.values
    names = tuple(name for name in sorted(values) if name not in in_manifest)
    back = {
        name: values[name].before
        for name in names
        if _goes_back(values[name], str(current.get(name, "0")))
    }
    return Dropped(names=names, back=back)


def _goes_back(entry: EarlierValue, present: str) -> bool:
    is_ours = any(option_values.are_equivalent(present, ours) for ours in entry.ours)
    return is_ours and not option_values.are_equivalent(present, entry.before)
