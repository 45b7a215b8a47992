"""Finds options in a host's ceph.conf that override options of the manifest.

The manifest's options are stored in the mons' config database. But a daemon prefers the value in
its local ceph.conf. So each conflict is reported to the user.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass

from orchestrator.model.facts import Host
from orchestrator.model.names import HostName
from orchestrator.model.plan import ConfigSetting, Reason
from orchestrator.planning.context import Context
from orchestrator.planning.handover import file_options
from orchestrator.planning.options import option_values
from orchestrator.shared.wording import join_limited


@dataclass(frozen=True, slots=True, kw_only=True)
class Line:
    """An option in a host's ceph.conf, paired with the manifest's setting for that option.

    `section` and `value` are from ceph.conf.
    """

    section: str
    value: str
    setting: ConfigSetting

    @property
    def agrees(self) -> bool:
        return option_values.are_equivalent(self.value, self.setting.value)


Lines = Mapping[Line, Sequence[HostName]]


def find_overrides(context: Context, wanted: Sequence[ConfigSetting]) -> Lines:
    """Find the lines of ceph.conf that override settings of the manifest.

    The result maps each line to the hosts that have this line.
    """
    overrides: dict[Line, list[HostName]] = {}
    for host in context.view.hosts.values():
        for line in dict.fromkeys(_overrides_on_host(host, wanted)):
            overrides.setdefault(line, []).append(host.name)
    return overrides


def _overrides_on_host(host: Host, wanted: Sequence[ConfigSetting]) -> Iterator[Line]:
    """Yield, for each daemon or client and each wanted option, the line that it would use."""
    sections = host.conf.sections
    names_in_file = {name for options in sections.values() for name in options}
    relevant_settings = [
        setting
        for setting in wanted
        if setting.name in names_in_file and not _is_for_other_host(setting, host)
    ]
    for reader_sections in _sections_per_reader(host, relevant_settings):
        for name in {setting.name for setting in relevant_settings}:
            sections_with_option = (who for who in reader_sections if name in sections.get(who, {}))
            section = next(sections_with_option, "")
            candidates = [
                setting
                for setting in relevant_settings
                if setting.name == name and _section_without_mask(setting) in reader_sections
            ]
            if section and candidates:
                yield _pair_with_setting(
                    section, sections[section][name], candidates, reader_sections
                )


def _is_for_other_host(setting: ConfigSetting, host: Host) -> bool:
    masks = [mask for mask in setting.section.split("/") if mask.startswith("host:")]
    return bool(masks) and masks != [f"host:{host.hostname.partition('.')[0]}"]


def _pair_with_setting(
    section: str,
    value: str,
    candidates: Sequence[ConfigSetting],
    sections_by_priority: Sequence[str],
) -> Line:
    """Pair one line of ceph.conf with the manifest's setting for the same option.

    The manifest may set one option in several sections, such as `global` and `osd`. These
    settings are the `candidates`. Prefer a candidate that has the same value as the line,
    so that no conflict is reported. Otherwise take the candidate whose section has the
    highest priority.
    """
    by_priority = sorted(
        candidates,
        key=lambda setting: (
            sections_by_priority.index(_section_without_mask(setting)),
            "/" not in setting.section,  # within a section, a setting with a mask comes first
        ),
    )
    with_same_value = (
        setting for setting in by_priority if option_values.are_equivalent(value, setting.value)
    )
    return Line(section=section, value=value, setting=next(with_same_value, by_priority[0]))


def _sections_per_reader(host: Host, wanted: Iterable[ConfigSetting]) -> Iterator[tuple[str, ...]]:
    """Yield the ceph.conf sections that each daemon or client reads, highest priority first.

    A client is included only if one of the given settings is for that client.
    """
    for daemon in host.daemons:
        yield file_options.sections_of(daemon)
    sections = (_section_without_mask(setting) for setting in wanted)
    client_sections = {section for section in sections if section.startswith("client")}
    for section in client_sections:
        yield section, "client"


def _section_without_mask(setting: ConfigSetting) -> str:
    return setting.section.partition("/")[0]


def reasons(overrides: Lines) -> Iterator[Reason]:
    """Report settings that have no effect, because ceph.conf on a host has another value."""
    for line, hosts in overrides.items():
        if not line.agrees:
            name = line.setting.name
            value = option_values.display_value(name, line.value)
            wanted = option_values.display_value(name, line.setting.value)
            text = (
                f"ceph.conf on {join_limited(hosts)} sets "
                f"{name} = {value} in [{line.section}], which "
                f"wins over the manifest's {wanted}; remove it there, and start the daemons again"
            )
            yield Reason(code="OverruledByFile", message=text)


def override_note(setting: ConfigSetting, overrides: Lines) -> str:
    """Return a note for the plan that lists the hosts whose ceph.conf also sets this option."""
    parts = []
    for line, hosts in overrides.items():
        if line.setting == setting:
            value = option_values.display_value(setting.name, line.value)
            remark = "already" if line.agrees else "which wins"
            parts.append(f"; ceph.conf on {join_limited(hosts)} has {value}, {remark}")
    return "".join(parts)
