"""Handles a full ratio, mgr module or pool setting that was removed from the manifest.

The rule is the same as for Ceph options: if the setting still has our value, restore the value that
it had before we set it. Otherwise leave it alone. If no earlier value is stored, the setting was
never managed by us.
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

    `names` lists all of them. `values_to_restore` has those that are restored, each with its
    earlier value. The value "" means that the setting was unset before.
    """

    names: tuple[str, ...] = ()
    values_to_restore: Mapping[str, str] = field(default_factory=dict)

    def releases(self, subject_of: Callable[[str], Subject]) -> Iterator[Change]:
        """Yield a change for each setting that keeps its value, and that we no longer manage."""
        return (
            release(subject_of(name)) for name in self.names if name not in self.values_to_restore
        )


NOTHING = Dropped()


def release(subject: Subject) -> Change:
    """Return the change that ends our management of a setting, and keeps its value."""
    return Change(action=Action.RELEASE, subject=subject, reason=f"{WHY}, and it stays as it is")


def stored_values(scope: str, cluster: Cluster | None) -> EarlierValues:
    """Return the stored earlier values of one kind of setting, such as `full-ratios`."""
    stored = cluster.requests.earlier_values.get(scope) if cluster else None
    return stored or EarlierValues()


def dropped(
    stored: EarlierValues, in_manifest: Collection[str], current: Mapping[str, object]
) -> Dropped:
    """Return the settings that the manifest no longer has, and which of them are restored.

    `current` has the values in Ceph now. A setting that is missing there counts as 0.
    """
    values = stored.values
    names = tuple(name for name in sorted(values) if name not in in_manifest)
    values_to_restore = {
        name: values[name].before
        for name in names
        if _should_restore(values[name], str(current.get(name, "0")))
    }
    return Dropped(names=names, values_to_restore=values_to_restore)


def _should_restore(entry: EarlierValue, current_value: str) -> bool:
    """Return whether the setting still has a value that we set, and had another one before.

    `entry.ours` lists the values that we have set, and `entry.before` is the original value.
    """
    is_ours = any(
        option_values.are_equivalent(current_value, our_value) for our_value in entry.ours
    )
    return is_ours and not option_values.are_equivalent(current_value, entry.before)
