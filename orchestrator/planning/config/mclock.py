"""Finds options in the manifest that we must skip, because the OSDs would delete them.

Since Ceph 17, the mClock scheduler of the OSDs deletes custom recovery limits from the
mons' config database. Without skipping, every run would set these limits, only to lose them again.
"""

from collections.abc import Iterator, Mapping, Sequence

from orchestrator.model.disks import mclock
from orchestrator.model.facts import Facts
from orchestrator.model.formats.raw import mapping_at
from orchestrator.model.plan import ConfigSetting, Reason
from orchestrator.planning.upgrades.releases import parse_version

SINCE = 17


def settings_removed_by_osds(
    settings: Sequence[ConfigSetting],
    facts: Facts,
    current: Mapping[tuple[str, str], str],
) -> tuple[ConfigSetting, ...]:
    """Return the settings that the OSDs' mClock scheduler would remove from the config database.

    `current` has the options that are set now. The result is empty if an option turns mClock off or
    allows custom recovery limits.
    """
    named = {name: value for (_, name), value in current.items()}
    named |= {one.name: one.value for one in settings}
    if named.get(mclock.OVERRIDE) == "true" or named.get("osd_op_queue") == "wpq":
        return ()
    if not _all_osds_have_mclock(facts):
        return ()
    return tuple(
        one for one in settings if one.name in mclock.LIMITS and _is_plain_osd_section(one.section)
    )


def _is_plain_osd_section(section: str) -> bool:
    """Return whether OSDs remove custom recovery limits from `section` of the config database.

    Return True for `osd` and `osd.3`. Return False for a section with a mask, such as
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


def _all_osds_have_mclock(facts: Facts) -> bool:
    """The OSDs of a new cluster will have the versions that are installed."""
    installed = {host.ceph_version for host in facts.hosts.values()} - {""}
    running = mapping_at(facts.cluster.versions, "osd") if facts.cluster else installed
    found = [parse_version(str(one)) for one in running]
    return bool(found) and all(one is not None and one[0] >= SINCE for one in found)
