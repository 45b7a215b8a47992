"""Options of the manifest that are not set, because running OSDs would remove them again.

Since Ceph 17, the OSDs' scheduler mClock sets the limits of recovery itself. It removes other
values from the mons, so every run would set them again.
"""

from collections.abc import Iterator, Mapping, Sequence

from orchestrator.model import mclock
from orchestrator.model.facts import Cluster
from orchestrator.model.plan import ConfigSetting, Reason
from orchestrator.planning.daemons.upgrades import version

SINCE = 17


def taken_back(
    settings: Sequence[ConfigSetting],
    cluster: Cluster | None,
    current: Mapping[tuple[str, str], str],
) -> tuple[ConfigSetting, ...]:
    """The options in `settings` that running OSDs would remove again.

    `current` has the options that are set now. If one of these makes OSDs keep all values, for
    example because it turns mClock off, the result is empty.
    """
    named = {name: value for (_, name), value in current.items()}
    named |= {one.name: one.value for one in settings}
    if named.get(mclock.OVERRIDE) == "true" or named.get("osd_op_queue") == "wpq":
        return ()
    if not _all_have_it(cluster):
        return ()
    return tuple(one for one in settings if one.name in mclock.LIMITS and _is_theirs(one.section))


def _is_theirs(section: str) -> bool:
    """Whether OSDs remove options in this section of the mons' options.

    They do that for `osd` and for sections such as `osd.3`, but not if there is a mask, as in
    `osd/class:ssd`.
    """
    return section.partition(".")[0] == "osd" and "/" not in section


def notices(settings: Sequence[ConfigSetting]) -> Iterator[Reason]:
    names = ", ".join(f"{one.section}/{one.name}" for one in settings)
    if names:
        text = (
            f"{names}: not set, because the OSDs' scheduler mClock controls it and would remove "
            f'it; also set {mclock.OVERRIDE}: "true", or remove it from cephConfig'
        )
        yield Reason(code="OptionTakenBack", message=text)


def _all_have_it(cluster: Cluster | None) -> bool:
    running = cluster.versions.get("osd") if cluster else None
    found = [version(str(one)) for one in running] if isinstance(running, Mapping) else []
    return bool(found) and all(one is not None and one[0] >= SINCE for one in found)
