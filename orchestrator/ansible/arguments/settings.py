"""Builds the Ansible variables for the Ceph settings, mgr modules and dashboard of a step.

If a step has no value for a variable, the role's default is used.

The value of a Ceph option may come from a Secret. Usually the variables contain only the
Secret's name. Only tasks that hide their output read the Secret's content.

This module does no I/O.
"""

from collections.abc import Mapping
from dataclasses import asdict
from typing import Any

from orchestrator.model.plan import ConfigSetting, ConfigStep, MgrStep, ModuleSetting, MonStep
from orchestrator.shared import redact


def new_cluster_variables(step: MonStep) -> dict[str, Any]:
    """Return the variables with the settings for a new cluster.

    A setting is `owned` if we remove it from Ceph when it is removed from the manifest. Settings
    with `owned=False` are only initial values. Users may change them later.
    """
    return {
        "mon_initial_settings": [
            _plain_setting(setting) for setting in step.settings if not setting.owned
        ],
        "config_settings": [_setting(setting) for setting in step.settings if setting.owned],
        **_drop_empty(
            {"config_muted": list(step.mutes), "config_full_ratios": dict(step.full_ratios)}
        ),
    }


def config_variables(step: ConfigStep) -> dict[str, Any]:
    """Return the variables for the role `config`.

    A `removed` option is unset in Ceph. A `released` option or full ratio keeps its value, but we
    no longer manage it. `osd_release` is unrelated: it is the value for `require-osd-release`.
    """
    secret_settings = [setting for setting in step.settings if _is_secret_setting(setting)]
    optional = {
        "config_secret_settings": [_setting(setting) for setting in secret_settings],
        "config_removed": [asdict(option) for option in step.removed],
        "config_released": [asdict(option) for option in step.released],
        "config_muted": list(step.mutes),
        "config_unmuted": list(step.unmutes),
        "config_full_ratios": dict(step.full_ratios),
        "config_released_ratios": list(step.released_ratios),
        "config_osd_release": step.osd_release,
        "config_autoscaler": step.autoscaler,
        "config_osd_classes": [
            {"id": int(osd), "device_class": name} for osd, name in step.device_classes.items()
        ],
        "config_osd_weights": [
            {"id": int(osd), "weight": f"{weight:g}"} for osd, weight in step.weights.items()
        ],
        "config_users": [{"entity": user.entity, "caps": dict(user.caps)} for user in step.users],
        "config_restarted_modules": list(step.restarts),
    }
    return {
        "config_settings": [
            _setting(setting) for setting in step.settings if not _is_secret_setting(setting)
        ],
        "config_removed_users": list(step.removed_users),
        **_drop_empty(optional),
    }


def mgr_variables(step: MgrStep) -> dict[str, Any]:
    dashboard = asdict(step.dashboard) if step.dashboard else {}
    return {
        "mgr_modules": [_module(module) for module in step.modules],
        "mgr_active_timeout": 0,
        **_drop_empty({"mgr_dashboard": _drop_empty_keep_false(dashboard)}),
        **({"ceph_metrics_port": step.metrics_port} if step.metrics_port else {}),
    }


def _is_secret_setting(setting: ConfigSetting) -> bool:
    return setting.secret is not None or redact.is_secret(setting.name)


def _setting(setting: ConfigSetting) -> dict[str, Any]:
    """Describe an option for the role `config`: with its value, or with a Secret's reference."""
    if setting.secret:
        return {"section": setting.section, "name": setting.name, "secret": asdict(setting.secret)}
    entry = _plain_setting(setting)
    if not setting.owned:
        entry["owned"] = False
    return entry


def _plain_setting(setting: ConfigSetting) -> dict[str, Any]:
    return {"section": setting.section, "name": setting.name, "value": setting.value}


def _module(module: ModuleSetting) -> dict[str, Any]:
    entry: dict[str, Any] = {"name": module.name, "enabled": module.enabled}
    if module.serves:  # where the mgr module listens
        entry["serves"] = _drop_empty_keep_false(asdict(module.serves))
    if module.released:  # the manifest no longer manages this module
        entry["released"] = True
    if module.force:
        entry["force"] = True
    return entry


def _drop_empty_keep_false(values: Mapping[str, Any]) -> dict[str, Any]:
    """Remove the empty values from a mapping. The value `False` is kept."""
    return {name: value for name, value in values.items() if value is False or value}


def _drop_empty(values: Mapping[str, Any]) -> dict[str, Any]:
    return {name: value for name, value in values.items() if value}
