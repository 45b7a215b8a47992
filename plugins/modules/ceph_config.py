"""Manages the given options in the mons' configuration database. Other options do not change.

If the module's parameter `record` is true, we also keep a list of the options that we manage. In
the code, `record` is that list (`owned.OwnedConfig`). Its methods change only the list, and no
option in Ceph.
"""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_config
short_description: Manage settings in a Ceph cluster's configuration database
version_added: 0.1.0
description:
  - Sets and removes settings that differ. Settings that are not listed are not changed.
  - If a setting is listed twice, the last one counts.
  - With O(record), a config-key entry lists the settings that this module manages. Later runs can
    then distinguish them from other people's settings.
  - A setting is added to that list before it is set, and dropped from the list after it is removed.
    So the list is complete even after an interruption. Settings that Ceph refuses are dropped.
  - If the cluster refuses a setting, the others are still applied.
extends_documentation_fragment: [ceph_orchestrator.ceph.cluster, ceph_orchestrator.ceph.changing]
options:
  settings:
    description: The settings.
    type: list
    elements: dict
    required: true
    suboptions:
      section:
        description:
          - The daemons to which it applies, such as C(global), C(osd), C(osd.3) or
            C(osd/class:hdd).
        type: str
        required: true
      name:
        description: The option.
        type: str
        required: true
      value:
        description: The value. It is required if O(settings[].state) is V(present).
        type: raw
      state:
        description:
          - Whether the setting must exist.
          - V(released) stops managing the setting, and leaves its value.
        type: str
        choices: [present, absent, released]
        default: present
      owned:
        description:
          - Whether to add the setting, with its former value, to the list of managed settings.
          - If this is V(false), the setting is dropped from that list.
        type: bool
        default: true
      secret:
        description:
          - Whether the value is a secret. Then results and messages don't show it, and the list of
            managed settings has only its digest. Use it with C(no_log).
        type: bool
        default: false
  record:
    description: Whether to maintain the list of managed settings in the config-key store.
    type: bool
    default: false
attributes:
  diff_mode:
    description: Shows the settings that differ.
    support: full
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Set and unset
  ceph_orchestrator.ceph.ceph_config:
    settings:
      - {section: mon, name: auth_allow_insecure_global_id_reclaim, value: false}
      - {section: osd, name: osd_max_backfills, state: absent}
"""

RETURN = r"""
failures:
  description: What has failed, each with C(object), C(code) and C(message).
  returned: if Ceph has refused options
  type: list
  elements: dict
  sample: [{object: config osd/osd_max_scrubs, code: Failed, message: not a number}]
set:
  description: Settings that were set. A secret is shown as "(new secret)".
  returned: always
  type: list
  elements: dict
  sample: [{section: mon, name: auth_allow_insecure_global_id_reclaim, value: "false"}]
removed:
  description: Settings that were removed.
  returned: always
  type: list
  elements: dict
  sample: [{section: osd, name: osd_max_backfills}]
"""


import errno
from typing import TYPE_CHECKING, Any, NamedTuple

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.ceph import config_dump, config_removal, owned
from ..module_utils.ceph.ceph_client import CephClient, CephError
from ..module_utils.cluster import cluster
from ..module_utils.common.failure import ANY_ERROR, Failure
from ..module_utils.shared import config_value, redact

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping, Sequence


class Setting(NamedTuple):
    section: str
    name: str


class Wanted(NamedTuple):
    """The desired state of one Ceph option.

    - `value`: the desired value, or None to remove the option
    - `owned`: whether the option goes into our list of managed options
    - `released`: stop managing the option, and leave its value as it is
    - `secret`: the task marks the value as secret, so our list stores only its digest
    - `hidden`: the option's name suggests a secret, or we set it as a secret earlier

    The output does not show a value that is secret or hidden.
    """

    value: str | None
    owned: bool = True
    secret: bool = False
    released: bool = False
    hidden: bool = False

    def printable(self, value: str | None, instead: str = "(new secret)") -> str | None:
        return instead if (self.secret or self.hidden) and value is not None else value


Changes = dict[Setting, Wanted]
Failures = dict[Setting, CephError]


def observe(client: CephClient) -> dict[Setting, str]:
    return {
        Setting(_section(entry), str(entry["name"])): str(entry["value"])
        for entry in config_dump.read_options(client)
    }


def _section(entry: Mapping[str, Any]) -> str:
    """Return a config entry's section and mask for `config set`, such as `osd/class:ssd`."""
    mask = str(entry.get("mask") or "")
    return f"{entry['section']}/{mask}" if mask else str(entry["section"])


def _option_name(name: str) -> str:
    """Replace the spaces and dashes in a Ceph option's name with underscores.

    Only the part after the last slash changes. For example, `mgr/dashboard/node-1/server-port`
    becomes `mgr/dashboard/node-1/server_port`.
    """
    scope, slash, option = name.rpartition("/")
    return scope + slash + option.replace(" ", "_").replace("-", "_")


def parse_settings(entries: Sequence[Mapping[str, Any]]) -> Changes:
    return {
        Setting(entry["section"], _option_name(entry["name"])): Wanted(
            config_value.format_value(entry["value"]) if entry["state"] == "present" else None,
            owned=entry["owned"],
            secret=entry["secret"],
            released=entry["state"] == "released",
        )
        for entry in entries
    }


def mark_secrets_hidden(settings: Mapping[Setting, Wanted], record: owned.OwnedConfig) -> Changes:
    """Return the settings, with each secret option marked as hidden in the output.

    An option is secret if its name suggests so, or if we set it as a secret earlier.
    """
    names = record.secret_names()
    return {
        setting: desired._replace(hidden=redact.is_secret(setting.name) or setting in names)
        for setting, desired in settings.items()
    }


def difference(current: Mapping[Setting, str], settings: Mapping[Setting, Wanted]) -> Changes:
    return {
        setting: desired
        for setting, desired in settings.items()
        if not desired.released and not _is_same(current.get(setting), desired.value)
    }


def _is_same(current: str | None, value: str | None) -> bool:
    if current is None or value is None:
        return current is value
    return config_value.are_equivalent(current, value)


def apply(client: CephClient, changes: Mapping[Setting, Wanted]) -> Failures:
    """Try to make all changes. Return the error of each change that failed."""
    failures: Failures = {}
    for setting, desired in changes.items():
        if failure := _try_apply_setting(client, setting, desired):
            failures[setting] = failure
    return failures


def _try_apply_setting(client: CephClient, setting: Setting, desired: Wanted) -> CephError | None:
    try:
        _apply_setting(client, setting, desired)
    except CephError as error:
        return error
    except ANY_ERROR as error:  # report only the error's name: its text may quote a secret
        return CephError(errno.EIO, f"{setting.name} of {setting.section}: {type(error).__name__}")
    return None


def _apply_setting(client: CephClient, setting: Setting, desired: Wanted) -> None:
    try:
        if desired.value is None:
            config_removal.remove(client, setting.section, setting.name)
        else:
            _set(client, setting, desired.value)
    except CephError as error:
        text = error.message
        if (desired.secret or desired.hidden) and desired.value:
            text = text.replace(desired.value, redact.HIDDEN)
        place = f"{setting.name} of {setting.section}"
        raise CephError(error.errno, f"{place}: {text}") from None


def _set(client: CephClient, setting: Setting, value: str) -> None:
    """Set one Ceph option with `config set`.

    Ceph knows the options of a mgr module only after a mgr has started. Until then, such
    an option is set with the flag `force`.
    """
    arguments: dict[str, Any] = {"who": setting.section, "name": setting.name, "value": value}
    try:
        client.command("config set", **arguments)
    except CephError as error:
        if not setting.name.startswith("mgr/") or "unrecognized config option" not in error.message:
            raise
        client.command("config set", **arguments, force=True)


def record_planned_changes(
    record: owned.OwnedConfig,
    settings: Mapping[Setting, Wanted],
    changes: Changes,
    current: Mapping[Setting, str],
) -> None:
    """Add the Ceph options that we are about to set to our list of managed options (`record`).

    The list also stores their old values, except for secrets. Secret options are added even when
    unchanged, so that a later run can detect a new value.
    """
    for setting, desired in settings.items():
        if desired.value is None or not desired.owned:
            continue
        if desired.secret:
            record.add_secret(*setting, given=desired.value, stored=desired.value)
        elif setting in changes:
            record.add_setting(
                *setting, desired.value, None if desired.hidden else current.get(setting)
            )


def record_applied_changes(
    record: owned.OwnedConfig,
    settings: Mapping[Setting, Wanted],
    stored_values: Mapping[Setting, str],
) -> None:
    """Update our list of managed Ceph options after the changes were applied.

    Drop each option that was removed or is no longer managed by us. For each secret option, store
    a digest of its current value in Ceph.
    """
    for setting, desired in settings.items():
        is_unmanaged = desired.value is not None and not desired.owned
        is_removed = desired.value is None and setting not in stored_values
        if desired.released or is_unmanaged or is_removed:
            record.forget(*setting)
        elif desired.secret and desired.value is not None and setting in stored_values:
            record.add_secret(*setting, given=desired.value, stored=stored_values[setting])


def roll_back_refused(
    record: owned.OwnedConfig,
    old_record: owned.OwnedConfig,
    current: Mapping[Setting, str],
    failures: Failures,
) -> None:
    """Undo our bookkeeping for the option changes that Ceph refused.

    We add each change to our list of managed options (`record`) before we send it to Ceph. Only a
    clear refusal is undone. After a timeout, for example, Ceph may have applied the change.
    """
    for setting, failure in failures.items():
        if failure.is_refusal and setting in current:
            record.revert_entry(*setting, old_record)
        elif failure.is_refusal:
            record.forget(*setting)


def diff(current: Mapping[Setting, str], changes: Changes) -> dict[str, dict[str, str | None]]:
    return {
        "before": {
            " ".join(setting): desired.printable(current[setting], redact.UNSHOWN)
            for setting, desired in changes.items()
            if setting in current
        },
        "after": {
            " ".join(setting): desired.printable(desired.value)
            for setting, desired in changes.items()
            if desired.value is not None
        },
    }


def _reconcile(module: AnsibleModule) -> dict[str, Any]:
    settings = parse_settings(module.params["settings"])
    if not settings:
        return result(current={}, changes={}, record_changed=False)
    if module.check_mode and cluster.lacks_connection_files():
        settings = mark_secrets_hidden(settings, owned.OwnedConfig())
        return result(current={}, changes=difference({}, settings), record_changed=False)
    with cluster.connect(module.params) as client:
        current = observe(client)
        record = owned.read(client) if module.params["record"] else owned.OwnedConfig()
        settings = mark_secrets_hidden(settings, record)
        changes = difference(current, settings)
        if module.check_mode:
            released = any(desired.released for desired in settings.values())
            return result(current, changes, record_changed=released)
        if module.params["record"]:
            record_changed, failures = _apply_and_record(client, record, current, settings, changes)
        else:
            record_changed = False
            failures = apply(client, changes)
    if failures:
        causes = [vars(Failure(f"config {'/'.join(key)}", why)) for key, why in failures.items()]
        errors = list(failures.values())
        module.fail_json(msg="; ".join(map(str, errors)), errno=errors[0].errno, failures=causes)
    return result(current, changes, record_changed=record_changed)


def _apply_and_record(
    client: CephClient,
    old_record: owned.OwnedConfig,
    current: Mapping[Setting, str],
    settings: Mapping[Setting, Wanted],
    changes: Changes,
) -> tuple[bool, Failures]:
    """Change the Ceph options, and update our list of managed options.

    The list is saved first, and is corrected after Ceph has answered. Return two values:

    - whether the list needed a correction, for example to drop an option
    - the error for each option that could not be changed
    """
    record = owned.OwnedConfig(old_record.document())
    record_planned_changes(record, settings, changes, current)
    owned.write(client, old_record, record)
    planned_record = owned.OwnedConfig(record.document())
    failures = apply(client, changes)
    roll_back_refused(record, old_record, current, failures)
    # Failed removals are included: `record_applied_changes` checks whether the option is gone.
    settings_to_record = {
        setting: desired
        for setting, desired in settings.items()
        if desired.value is None or setting not in failures
    }
    needs_values = any(
        desired.secret or desired.value is None for desired in settings_to_record.values()
    )
    record_applied_changes(record, settings_to_record, observe(client) if needs_values else {})
    owned.write(client, planned_record, record)
    return planned_record.document() != record.document(), failures


def result(
    current: Mapping[Setting, str], changes: Changes, *, record_changed: bool
) -> dict[str, Any]:
    return {
        "changed": bool(changes) or record_changed,
        "set": _result_entries(
            (setting, desired) for setting, desired in changes.items() if desired.value is not None
        ),
        "removed": [
            setting._asdict() for setting, desired in changes.items() if desired.value is None
        ],
        "diff": diff(current, changes),
    }


def _result_entries(changes: Iterable[tuple[Setting, Wanted]]) -> list[dict[str, Any]]:
    return [
        {**setting._asdict(), "value": desired.printable(desired.value)}
        for setting, desired in changes
    ]


def main() -> None:
    setting = {
        "section": {"type": "str", "required": True},
        "name": {"type": "str", "required": True},
        "value": {"type": "raw"},
        "state": {
            "type": "str",
            "choices": ["present", "absent", "released"],
            "default": "present",
        },
        "owned": {"type": "bool", "default": True},
        "secret": {"type": "bool", "default": False},
    }
    module = AnsibleModule(
        argument_spec={
            **cluster.ARGUMENTS,
            "settings": {
                "type": "list",
                "elements": "dict",
                "required": True,
                "options": {**setting},
            },
            "record": {"type": "bool", "default": False},
        },
        supports_check_mode=True,
    )
    for entry in module.params["settings"]:
        if entry["state"] == "present" and entry["value"] is None:
            module.fail_json(msg=f"{entry['section']} {entry['name']}: a value is missing")
    cluster.run_and_exit(module, _reconcile)


if __name__ == "__main__":
    main()
