"""Moves options from the ceph.conf of adopted hosts to the mons' config database.

A line of ceph.conf moves if `cephConfig` has the same section, name and value.

Until a daemon restarts, it keeps the value from ceph.conf and ignores the database. So
if the manifest later changes a moved option, we also set the new value directly in the
running daemon.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass

from orchestrator.model.adoption import RunningOption
from orchestrator.model.facts import Daemon, Host
from orchestrator.model.phases import Phase
from orchestrator.model.plan import Action, AdoptedHost, AdoptionStep, Change, ConfigSetting, Reason
from orchestrator.model.subjects import Noun, Subject
from orchestrator.planning.context import Context
from orchestrator.planning.handover import as_found, file_options
from orchestrator.planning.options import option_values
from orchestrator.planning.options.option_names import option_key
from orchestrator.shared.wording import join_limited

ORIGINS = {
    "file": "a line that ceph.conf had at the start",
    "cmdline": "the command line",
    "env": "the environment",
    "override": "`ceph tell` or the daemon itself",
}


@dataclass(frozen=True, slots=True, kw_only=True)
class StaleOption:
    """An option whose value in a running daemon differs from its value in `cephConfig`.

    `moved` is True if the daemon's value is from a ceph.conf line that we moved to the database.
    """

    daemon: str
    name: str
    running: RunningOption
    wanted: str
    moved: bool


def steps(context: Context) -> Iterator[AdoptionStep]:
    """Yield the step that moves lines out of ceph.conf, and updates moved options in daemons."""
    cluster = context.view.cluster
    # The config database may be unknown.
    if not cluster or "config" in cluster.failed_queries or not as_found.is_adopted(context.view):
        return
    settings = tuple(_settings_to_move(context))
    all_hosts = (_host_changes(context, host, settings) for host in context.view.hosts.values())
    hosts = tuple(host for host in all_hosts if host.options or host.running)
    if hosts:
        yield AdoptionStep(
            phase=Phase.SETTINGS,
            changes=tuple(change for host in hosts for change in _changes(host)),
            fsid=context.fsid,
            mons=context.mons,
            admin_host=context.admin_host,
            hosts=hosts,
            settings=settings,
        )


def unapplied_reasons(context: Context, *sources: str) -> Iterator[Reason]:
    """Report running daemons that do not use the manifest's value of an option.

    A daemon is reported only if its present value comes from one of the `sources`, such as
    `file` (ceph.conf) or `env` (the environment). `ORIGINS` lists all sources.
    """
    daemons_by_option: dict[tuple[str, RunningOption, str], list[str]] = {}
    for host in context.view.hosts.values():
        for stale in _stale_options(context, host):
            if not stale.moved and stale.running.source in sources:
                key = (stale.name, stale.running, stale.wanted)
                daemons_by_option.setdefault(key, []).append(stale.daemon)
    for (name, running, wanted), daemons in daemons_by_option.items():
        text = (
            f"{join_limited(daemons)}: "
            f"{name} is {option_values.display_value(name, running.value)} instead "
            f"of the manifest's {option_values.display_value(name, wanted)}. The value comes from "
            f"{ORIGINS[running.source]}; once it is gone there, restart the daemons one at a time"
        )
        if (name, running.source) == ("osd_memory_target", "env"):
            text += ". Ceph derives this value from the memory of OSDs in spec.resources"
        yield Reason(code="OverruledInDaemon", message=text)


def still_active_notices(context: Context) -> Iterator[Reason]:
    """Report options that were removed from the manifest but are still active in daemons.

    This happens with options that we moved from ceph.conf to the config database. A running daemon
    keeps the old value from ceph.conf until it restarts.
    """
    wanted = _manifest_values_by_name(context)
    for host in context.view.hosts.values():
        # `adoption.moved` has the options that we have moved from this host's file, by section.
        moved = {name for options in host.adoption.moved.values() for name in options}
        still_active = set()
        for options in host.running_options.values():
            for name in options.keys() & moved:
                is_from_file = options[name].source == "file"
                if is_from_file and not file_options.values_by_section(host, name):
                    still_active.add(name)
        if names := ", ".join(sorted(still_active - wanted.keys())):
            text = (
                f"{names}: not in the manifest, but daemons keep the old value until they restart"
            )
            yield Reason(code="OverruledInDaemon", host=host.name, message=text)


def _manifest_values_by_name(context: Context) -> dict[str, dict[str, str]]:
    """Return the values in `cephConfig`, by name and section."""
    values: dict[str, dict[str, str]] = {}
    for raw_section, options in context.spec.ceph_config.items():
        for raw_name, value in options.items():
            section, name = option_key(raw_section, raw_name)
            values.setdefault(name, {})[section] = value
    return values


def _settings_to_move(context: Context) -> Iterator[ConfigSetting]:
    """Yield the settings of each movable option whose lines all agree with `cephConfig`."""
    wanted = _manifest_values_by_name(context)
    if not wanted:
        return
    for option in file_options.options_in_files(context.view):
        manifest_values = wanted.get(option.name, {})
        # `option.values` has its lines, by section.
        if not option.move_blocker and all(
            section in manifest_values
            and option_values.are_equivalent(value, manifest_values[section])
            for section, value in option.values.items()
        ):
            for section in option.values:
                yield ConfigSetting(
                    section=section, name=option.name, value=manifest_values[section]
                )


def _host_changes(context: Context, host: Host, moving: Sequence[ConfigSetting]) -> AdoptedHost:
    """Return the ceph.conf lines to remove (`options`), and the values to set live (`running`)."""
    options: dict[str, dict[str, str]] = {}
    running: dict[str, dict[str, str]] = {}
    # Change a host only if its adoption has begun (`recorded`: its original ceph.conf is saved), or
    # if it is still as the other tool left it.
    if host.reachable and host.daemons and (host.adoption.recorded or as_found.is_untouched(host)):
        for setting in moving:
            for section, value in file_options.values_by_section(host, setting.name).items():
                options.setdefault(section, {})[setting.name] = value
        for stale in _stale_options(context, host):
            if stale.moved:
                running.setdefault(stale.daemon, {})[stale.name] = stale.wanted
    return AdoptedHost(host=host.name, options=options, running=running)


def _stale_options(context: Context, host: Host) -> Iterator[StaleOption]:
    """Yield each option whose value in a daemon on `host` differs from `cephConfig`.

    Skip an option if ceph.conf still overrides it. overruled.py reports that case.
    """
    if not host.running_options or not (wanted := _manifest_values_by_name(context)):
        return
    moved = {name for options in host.adoption.moved.values() for name in options}
    for daemon in host.daemons:
        running = host.running_options.get(daemon.name, {})
        for name in sorted(running.keys() & wanted.keys()):
            value = _expected_value(context, daemon, name, wanted[name])
            value_in_file = file_options.value_for(
                daemon, in_file=file_options.values_by_section(host, name), in_database={}
            )
            if value is None or option_values.are_equivalent(running[name].value, value):
                continue
            if value_in_file is None or option_values.are_equivalent(value_in_file, value):
                yield StaleOption(
                    daemon=daemon.name,
                    name=name,
                    running=running[name],
                    wanted=value,
                    moved=name in moved and running[name].source == "file",
                )


def _expected_value(
    context: Context, daemon: Daemon, name: str, manifest_values: Mapping[str, str]
) -> str | None:
    """Return the value that `cephConfig` gives the daemon for the option `name`.

    `manifest_values` has the manifest's values by section. The result is None in these cases:
    - No section applies to the daemon.
    - The option is set with a mask, such as `osd/class:ssd`.
    - The value has a metavariable, such as `$host`.
    - Another entry of the config database overrides the value.
    """
    config = context.view.cluster.config if context.view.cluster else ()
    stored = {entry.who: entry.value for entry in config if entry.name == name}
    future_values = {**stored, **manifest_values}
    value = file_options.value_for(daemon, in_file={}, in_database=manifest_values)
    has_metavariable = "$" in (value or "")
    has_mask = any("/" in who for who in future_values)
    if has_metavariable or has_mask:
        return None
    effective_value = file_options.value_for(daemon, in_file={}, in_database=future_values)
    return value if value == effective_value else None


def _changes(adopted_host: AdoptedHost) -> Iterator[Change]:
    if names := sorted({name for options in adopted_host.options.values() for name in options}):
        reason = f"{', '.join(names)}: the mons have the same values; nothing restarts"
        subject = Subject(Noun.FILE, "ceph.conf").part("lines")
        yield Change(action=Action.REMOVE, subject=subject, host=adopted_host.host, reason=reason)
    for daemon, options in adopted_host.running.items():
        for name, value in options.items():
            reason = f"{value}; it was started with a line of ceph.conf that has moved since"
            subject = Subject(Noun.PART, f"{name} of {daemon}")
            yield Change(action=Action.SET, subject=subject, host=adopted_host.host, reason=reason)
