"""Decides which options are set, changed and unset in the mons' config database.

The options in `cephConfig` always get the values in the manifest.

Rook's defaults are set only in a new cluster. For example, if an admin later turns off
`mon_allow_pool_delete`, the option stays off.

When an option is removed from the manifest, the first matching rule applies:

1. If somebody else has changed the option, their value stays.
2. If the option had a value before we set it, that value is restored.
3. Otherwise the option is unset.

`Owned` is what we have stored in the cluster about our options: the values that we set, and the
values that they replaced. A setting with `owned=False` is set once, and not managed afterwards.
"""

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from types import MappingProxyType

from orchestrator.model.deltas import Delta
from orchestrator.model.disks import pace
from orchestrator.model.facts import Cluster, DaemonType, Owned
from orchestrator.model.phases import Phase
from orchestrator.model.plan import (
    Action,
    Change,
    ConfigOption,
    ConfigSetting,
    ConfigStep,
    PlacedMon,
    Reason,
)
from orchestrator.model.spec import CephClusterSpec
from orchestrator.model.subjects import Noun, Subject
from orchestrator.planning.config import (
    limited_options,
    mclock,
    moved_options,
    osd_faults,
    overruled,
    secrets,
)
from orchestrator.planning.context import Context
from orchestrator.planning.daemons import mon_release
from orchestrator.planning.handover import as_found
from orchestrator.planning.network import network_options, osd_networks
from orchestrator.planning.options import (
    full_ratios,
    mgr_ports,
    module_options,
    mutes,
    option_values,
)
from orchestrator.planning.options.option_names import option_key
from orchestrator.planning.osds import osd_updates
from orchestrator.planning.services import host_services
from orchestrator.planning.upgrades import autoscaler, osd_release
from orchestrator.planning.users import caps, csi_users
from orchestrator.shared import redact

Key = tuple[str, str]
"""An option's section and name, such as `("global", "mon_allow_pool_delete")`."""
Current = Mapping[Key, str]
"""The values that are in the config database now."""

NO_MGRS: mgr_ports.Places = MappingProxyType({})

NEW_CLUSTER_DEFAULTS: Mapping[str, str] = {
    "mon_allow_pool_delete": "true",
    "mon_allow_pool_size_one": "true",
    "auth_allow_insecure_global_id_reclaim": "false",
}
"""Options that every new cluster gets.

The first two are Rook's defaults. The last one closes the security hole CVE-2021-20288.
"""


def manifest_settings(context: Context) -> tuple[ConfigSetting, ...]:
    """Return all Ceph options that the manifest sets, except those that come from a Secret."""
    return _sort_settings(
        limited_options.within_limit(_settings_for_all_hosts(context), context.view)
    )


def _settings_for_all_hosts(context: Context) -> tuple[ConfigSetting, ...]:
    unsupported_options = mon_release.unknown_options(context)
    return settings_from_spec(context.spec, context.mons, context.mgrs, unsupported_options)


def settings_from_spec(
    spec: CephClusterSpec,
    mons: Sequence[PlacedMon] = (),
    mgrs: mgr_ports.Places = NO_MGRS,
    unsupported_options: Collection[str] = (),
) -> tuple[ConfigSetting, ...]:
    """Return the Ceph options that the manifest asks for, sorted by section and name.

    Some options are written in `cephConfig`. Others are derived from fields such as
    `spec.network`. In a conflict, `cephConfig` wins.

    `unsupported_options` lists the options that need a newer Ceph version on the mons. They are
    not derived from `spec.network`. The user can still set them in `cephConfig`.
    """
    derived = network_options.settings(spec, mons).items()
    values: dict[Key, str] = {
        (section, name): value
        for (section, name), value in derived
        if name not in unsupported_options
    }
    values |= host_services.crash_retention_options(spec)
    values |= module_options.options_from_spec(spec) | mgr_ports.port_options(spec, mgrs)
    for section, options in spec.ceph_config.items():
        for name, value in options.items():
            values[option_key(section, name)] = value
    values |= _mon_backup_folder({name for _, name in values})
    return _sort_settings(_setting(key, value) for key, value in values.items())


def _mon_backup_folder(option_names: Collection[str]) -> dict[Key, str]:
    """Return the option that puts the backups of Ceph 21's mons into their data directory.

    Ceph's default is in /var/backups. A mon may not write there, and a container would lose it.
    """
    is_needed = "mon_backup_interval" in option_names and "mon_backup_path" not in option_names
    return {("mon", "mon_backup_path"): "$mon_data/backups"} if is_needed else {}


def for_new_cluster(
    spec: CephClusterSpec,
    mons: Sequence[PlacedMon] = (),
    mgrs: mgr_ports.Places = NO_MGRS,
    unsupported_options: Collection[str] = (),
) -> tuple[ConfigSetting, ...]:
    """Return the options of a new cluster: all options in the manifest, and some defaults of Rook.

    If somebody later changes one of these defaults, the new value stays. Secret values are left out
    here; a later step sets them.
    """
    from_manifest = [
        setting
        for setting in settings_from_spec(spec, mons, mgrs, unsupported_options)
        if not redact.is_secret(setting.name)
    ]
    manifest_keys = {_key(setting) for setting in from_manifest}
    defaults = (
        ConfigSetting(section="global", name=name, value=value, owned=False)
        for name, value in NEW_CLUSTER_DEFAULTS.items()
        if ("global", name) not in manifest_keys
    )
    return _sort_settings((*defaults, *from_manifest))


def _setting(key: Key, value: str) -> ConfigSetting:
    section, name = key
    return ConfigSetting(section=section, name=name, value=value)


def _sort_settings(settings: Iterable[ConfigSetting]) -> tuple[ConfigSetting, ...]:
    return tuple(sorted(settings, key=_key))


def _key(setting: ConfigSetting | ConfigOption) -> Key:
    return setting.section, setting.name


def steps(context: Context) -> Iterator[ConfigStep]:
    """Yield one step that corrects all settings in the mons.

    Besides options, the step corrects health mutes, full ratios, `require-osd-release`, the flag
    `noautoscale`, the device classes and weights of OSDs, and the caps of Ceph users. There is no
    step if nothing differs, or if Ceph did not answer the query for its options.
    """
    cluster = context.view.cluster
    if cluster and "config" in cluster.failed_queries:
        return
    owned = cluster.owned if cluster else Owned()
    current = _current_values(cluster)
    differing = tuple(_differing_settings(context, current, owned))
    conf_overrides = overruled.find_overrides(context, differing)
    # "Released" options and ratios are those that we stop managing.
    dropped, released = _dropped_options(context, current, owned)
    restored = tuple(_settings_to_restore(dropped, owned))
    restored_keys = {_key(setting) for setting in restored}
    removed = tuple(option for option in dropped if _key(option) not in restored_keys)
    # For a new cluster, the step that creates the mons also mutes the health warnings.
    expected_warnings = csi_users.warnings_to_mute(context.spec, context.view)
    muting = (
        mutes.plan_mutes(context.spec, cluster, expected_warnings) if cluster else mutes.NO_MUTES
    )
    collects_crashes = not context.spec.crash_collector.disable
    caps_repairs = tuple(caps.plan_repairs(context.view, crashes=collects_crashes))
    changed = {setting.name for setting in differing} | {option.name for option in dropped}
    restarts = _modules_to_restart(context, changed)
    ratios = full_ratios.ratios_to_set(context.spec, cluster) if cluster else {}
    dropped_ratios = full_ratios.dropped(context.spec, cluster)
    required_release = "" if context.view.upgrade else osd_release.release_to_require(cluster)
    autoscaler_resumption = tuple(autoscaler.release_changes(context.view))
    class_and_weight_updates = osd_updates.Updates(context=context)
    changes = (
        *(_set_change(setting, current, conf_overrides) for setting in differing),
        *(_restore_change(setting, current) for setting in restored),
        *(_unset_change(option, current) for option in removed),
        *(_release_change(option, current) for option in released),
        *(_restart_change(name) for name in restarts),
        *muting.changes,
        *full_ratios.changes(ratios, cluster, dropped_ratios),
        *osd_release.changes(required_release, cluster),
        *autoscaler_resumption,
        *class_and_weight_updates.changes,
        *(change for change, _ in caps_repairs),
    )
    if changes:
        yield ConfigStep(
            phase=Phase.SETTINGS,
            changes=changes,
            fsid=context.fsid,
            mons=context.mons,
            admin_host=context.admin_host,
            settings=(*differing, *restored),
            removed=removed,
            released=released,
            restarts=restarts,
            mutes=muting.to_mute,
            unmutes=muting.to_unmute,
            full_ratios=ratios,
            released_ratios=full_ratios.released(dropped_ratios, ratios),
            osd_release=required_release,
            autoscaler="released" if autoscaler_resumption else "",
            device_classes=class_and_weight_updates.classes,
            weights=class_and_weight_updates.weights,
            users=tuple(user for _, user in caps_repairs),
        )


def blocking_reasons(context: Context) -> Iterator[Reason]:
    """Report the problems that prevent the manifest's Ceph options from being applied.

    - A ceph.conf overrides an option.
    - A secret is missing.
    - The full ratios are in the wrong order.
    """
    yield from overruled.reasons(overruled.find_overrides(context, _required_settings(context)))
    # These report running daemons that take another value from ceph.conf (the source "file").
    yield from moved_options.unapplied_reasons(context, "file")
    yield from secrets.resolve_options(context).reasons(context.view)
    yield from limited_options.reasons(_settings_for_all_hosts(context), context.view)
    yield from full_ratios.blocking_reasons(context.spec, context.view.cluster)


def notices(context: Context) -> Iterator[Reason]:
    """Report each option in the manifest that has no effect, with the reason."""
    yield from moved_options.unapplied_reasons(context, "cmdline", "env", "override")
    yield from moved_options.still_active_notices(context)
    yield from mon_release.notices(context)
    cluster = context.view.cluster
    wanted_values = {_key(setting): setting.value for setting in manifest_settings(context)}
    yield from osd_networks.restart_notices(
        context.view, {**_current_values(cluster), **wanted_values}
    )
    settings = _required_settings(context) if cluster else manifest_settings(context)
    yield from mclock.notices(
        mclock.settings_removed_by_osds(settings, context.view, _current_values(cluster))
    )


def _differing_settings(
    context: Context, current: Current, owned: Owned
) -> Iterator[ConfigSetting]:
    """Yield the required options whose value in the config database is missing or wrong.

    Options that mClock would remove again are skipped. So are, in an adopted cluster, options that
    only repeat Ceph's defaults or would needlessly change the clients. `as_found` knows how the
    cluster was when we adopted it.
    """
    required = _required_settings(context)
    removed_by_mclock = mclock.settings_removed_by_osds(required, context.view, current)
    if as_found.is_adopted(context.view):
        required = tuple(
            setting for setting in required if not _would_change_clients(context, setting, current)
        )
        mgr_defaults = {("mgr", name): value for name, value in as_found.DEFAULTS.items()}
        current = {**mgr_defaults, **current}
    for setting in required:
        if setting in removed_by_mclock:
            continue
        if not _has_wanted_value(current.get(_key(setting)), setting, owned):
            yield setting


def _would_change_clients(context: Context, setting: ConfigSetting, current: Current) -> bool:
    """Return whether `setting` would add an unnecessary `rbd_default_map_options`.

    Normally we derive this option from `spec.network`. It is unnecessary in an adopted cluster
    whose mons already had only v2 addresses: the clients there already work without it.

    Return False if the option is already in `cephConfig` or in the config database.
    """
    manifest_keys = {
        option_key("global", name) for name in context.spec.ceph_config.get("global", {})
    }
    return (
        _key(setting) == ("global", network_options.MAP_OPTIONS)
        and _key(setting) not in {*current, *manifest_keys}
        and as_found.had_only_v2(context.view.cluster)
    )


def _required_settings(context: Context) -> tuple[ConfigSetting, ...]:
    """Return the options that the config database must contain once the mons have a quorum.

    For a new cluster, return only the secret options. The creation of the cluster sets the rest.

    For an existing cluster, return all options in the manifest, plus workarounds for OSD bugs.
    If the cluster has neither OSDs nor mgrs, its creation may have been interrupted. In that
    case, add Rook's defaults too.
    """
    cluster = context.view.cluster
    from_manifest = manifest_settings(context)
    manifest_keys = {_key(setting) for setting in from_manifest}
    from_secrets = (
        setting
        for setting in secrets.resolve_options(context).settings
        if _key(setting) not in manifest_keys
    )
    if cluster is None:
        return _sort_settings(
            (
                *(setting for setting in from_manifest if redact.is_secret(setting.name)),
                *from_secrets,
            )
        )
    has_osds_or_mgrs = cluster.osds or context.view.daemons(DaemonType.MGR)
    unsupported_options = mon_release.unknown_options(context)
    initial_settings = (
        ()
        if has_osds_or_mgrs
        else for_new_cluster(context.spec, context.mons, context.mgrs, unsupported_options)
    )
    defaults = (setting for setting in initial_settings if not setting.owned)
    return _sort_settings(
        (*defaults, *from_manifest, *from_secrets, *osd_faults.workaround_settings(context))
    )


def _current_values(cluster: Cluster | None) -> Current:
    """Return the values in the config database.

    While we throttle a data movement, we may override an option from the manifest temporarily.
    For such an option, return the value that will be restored afterwards.
    """
    if cluster is None:
        return {}
    # The options that the throttle has overridden: `SECTION/NAME` and the value to restore.
    throttle_options = pace.stored_move(cluster).options
    values = {(entry.who, entry.name): entry.value for entry in cluster.config}
    for who, options in cluster.owned.settings.items():
        for name, value in options.items():
            if value and throttle_options.get(f"{who}/{name}") == value:
                values[who, name] = value
    return values


def _has_wanted_value(current: str | None, setting: ConfigSetting, owned: Owned) -> bool:
    """Return whether the option's `current` value in Ceph matches `setting`.

    Secrets are compared by their hashes. Ceph may reformat a secret when it stores it,
    which changes the hash. So we keep two hashes: one of the value that we sent, and one
    of the value that Ceph stored.
    """
    if current is None:
        return False
    secret_hashes = owned.secrets.get(setting.section, {}).get(setting.name)
    if secret_hashes and option_values.are_equivalent(secret_hashes.given, setting.value):
        return option_values.are_equivalent(current, secret_hashes.stored)
    return option_values.are_equivalent(current, setting.value)


def _dropped_options(
    context: Context, current: Current, owned: Owned
) -> tuple[tuple[ConfigOption, ...], tuple[ConfigOption, ...]]:
    """Return the options that we once set and that the manifest no longer has, in two groups.

    1. Options that still have our value. The caller restores their original value or unsets them.
    2. Options that somebody else has changed or unset. The caller leaves them alone.
    """
    cluster = context.view.cluster
    if cluster is None:
        return (), ()
    from_secrets = secrets.resolve_options(context)
    desired = {_key(setting) for setting in (*manifest_settings(context), *from_secrets.settings)}
    desired |= {key for key, _ in from_secrets.missing}
    dropped = {key: value for key, value in _recorded_values(owned) if key not in desired}
    unchanged = {
        key
        for key, value in dropped.items()
        if key in current and option_values.are_equivalent(current[key], value)
    }
    return _options(unchanged), _options(set(dropped) - unchanged)


def _settings_to_restore(
    dropped_options: Iterable[ConfigOption], owned: Owned
) -> Iterator[ConfigSetting]:
    """Yield the original values of options that were removed from the manifest.

    The original value is the value from before we first set the option. Options without an
    original value are skipped.
    """
    for option in dropped_options:
        before = owned.replaced.get(option.section, {}).get(option.name)
        if before is not None:
            yield ConfigSetting(section=option.section, name=option.name, value=before, owned=False)


def _recorded_values(owned: Owned) -> Iterator[tuple[Key, str]]:
    """Yield each option that we have set, with its value, or with its digest if it is secret."""
    for section, options in owned.settings.items():
        for name, value in options.items():
            yield (section, name), value
    for section, secret_options in owned.secrets.items():
        for name, secret in secret_options.items():
            yield (section, name), secret.stored


def _options(keys: set[Key]) -> tuple[ConfigOption, ...]:
    return tuple(ConfigOption(section=section, name=name) for section, name in sorted(keys))


def _modules_to_restart(context: Context, names: set[str]) -> tuple[str, ...]:
    """Return the mgr modules that must restart because the given options have changed.

    These modules read their options only when they start.
    """
    cluster = context.view.cluster
    if cluster is None or not cluster.mgr.available:
        return ()
    mgrs = {cluster.mgr.active, *cluster.mgr.standbys}
    changed = {module_options.module_to_restart(name, mgrs) for name in names}
    running = {name for name in module_options.SERVING if name in cluster.mgr_modules.enabled}
    running -= set(cluster.mgr_modules.failed)  # Ceph lists one that cannot load as enabled, too
    return tuple(sorted(changed & running & module_options.enabled_web_modules(context.spec)))


def _set_change(setting: ConfigSetting, current: Current, conf_lines: overruled.Lines) -> Change:
    """Return the plan entry that sets an option. `conf_lines` are its overrides in ceph.conf."""
    before = current.get(_key(setting))
    was = "nothing" if before is None else option_values.display_value(setting.name, before)
    if setting.secret and before is not None:
        was = redact.UNSHOWN
    reason = (
        f"{display_value(setting)} instead of {was}{overruled.override_note(setting, conf_lines)}"
    )
    if setting.name == osd_faults.OPTION and not setting.owned:
        reason += f": {osd_faults.REASON}"
    differs = (Delta(setting.name, display_value(setting), "" if before is None else was),)
    return Change(action=Action.SET, subject=_subject(setting), reason=reason, differs=differs)


def _restore_change(setting: ConfigSetting, current: Current) -> Change:
    was = option_values.display_value(setting.name, current[_key(setting)])
    reason = f"{display_value(setting)} again instead of {was}: the manifest no longer sets it"
    differs = (Delta(setting.name, display_value(setting), was),)
    return Change(action=Action.SET, subject=_subject(setting), reason=reason, differs=differs)


def _unset_change(option: ConfigOption, current: Current) -> Change:
    value = option_values.display_value(option.name, current[_key(option)])
    reason = f"it is {value}, and the manifest no longer sets it"
    return Change(action=Action.UNSET, subject=_subject(option), reason=reason)


def _release_change(option: ConfigOption, current: Current) -> Change:
    """Return a plan entry to tell the user that we no longer manage `option`.

    The entry changes nothing in Ceph. It is used in two cases:
    - Somebody else has set or unset the option.
    - An earlier run was interrupted before it could set the option.
    """
    value = current.get(_key(option))
    state_text = "it is not set"
    if value is not None:
        shown = option_values.display_value(option.name, value) or "empty"
        state_text = f"somebody else has set it to {shown}, and it stays so"
    reason = f"{state_text}; the orchestrator no longer manages it"
    return Change(action=Action.RELEASE, subject=_subject(option), reason=reason)


def _restart_change(module: str) -> Change:
    reason = "it reads the changed options when it starts"
    return Change(action=Action.RESTART, subject=Subject(Noun.MGR_MODULE, module), reason=reason)


def _subject(option: ConfigSetting | ConfigOption) -> Subject:
    return Subject(Noun.OPTION, f"{option.section}/{option.name}")


def display_value(setting: ConfigSetting) -> str:
    """Return the value as a plan may show it: secrets are hidden."""
    return option_values.display_value(setting.name, setting.value)
