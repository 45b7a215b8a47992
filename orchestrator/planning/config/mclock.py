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

FIRST_MAJOR_WITH_MCLOCK = 17


def settings_removed_by_osds(
    settings: Sequence[ConfigSetting],
    facts: Facts,
    current: Mapping[tuple[str, str], str],
) -> tuple[ConfigSetting, ...]:
    """Return the settings that the OSDs' mClock scheduler would remove from the config database.

    `current` has the options that are set now. The result is empty if an option turns mClock off or
    allows custom recovery limits.
    """
    effective_values = {name: value for (_, name), value in current.items()}
    effective_values |= {setting.name: setting.value for setting in settings}
    if (
        effective_values.get(mclock.OVERRIDE) == "true"
        or effective_values.get("osd_op_queue") == "wpq"
    ):
        return ()
    if not _all_osds_have_mclock(facts):
        return ()
    return tuple(
        setting
        for setting in settings
        if setting.name in mclock.LIMITS and _is_plain_osd_section(setting.section)
    )


def _is_plain_osd_section(section: str) -> bool:
    """Return whether OSDs remove custom recovery limits from `section` of the config database.

    Return True for `osd` and `osd.3`. Return False for a section with a mask, such as
    `osd/class:ssd`.
    """
    return section.partition(".")[0] == "osd" and "/" not in section


def notices(settings: Sequence[ConfigSetting]) -> Iterator[Reason]:
    names = ", ".join(f"{setting.section}/{setting.name}" for setting in settings)
    if names:
        text = (
            f"{names}: not set, because the OSDs' scheduler mClock controls it and would remove "
            f'it; also set {mclock.OVERRIDE}: "true", or remove it from cephConfig'
        )
        yield Reason(code="OptionTakenBack", message=text)


def _all_osds_have_mclock(facts: Facts) -> bool:
    """Return whether all OSDs have mClock. In a new cluster, the installed versions decide."""
    installed = {host.ceph_version for host in facts.hosts.values() if host.ceph_version}
    running = mapping_at(facts.cluster.versions, "osd") if facts.cluster else installed
    versions = [parse_version(str(text)) for text in running]
    return bool(versions) and all(
        version is not None and version[0] >= FIRST_MAJOR_WITH_MCLOCK for version in versions
    )
