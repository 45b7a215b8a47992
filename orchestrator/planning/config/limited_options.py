"""Applies changed OSD options only to the hosts in the annotation `limit-to` (`terms.limit`).

Such an option is set with Ceph's masks, such as `osd/rack:a`. When the annotation is removed, the
option is set for all OSDs, and the masked entries are unset like any option that is not wanted.
"""

from collections.abc import Iterable, Iterator
from dataclasses import replace

from orchestrator.model.plan import ConfigSetting, Reason
from orchestrator.model.view import View
from orchestrator.planning import gate
from orchestrator.planning.options import option_values
from orchestrator.shared import redact

_OSD_SECTION = "osd"


def within_limit(settings: Iterable[ConfigSetting], view: View) -> Iterator[ConfigSetting]:
    """Yield the settings. Outside the limit, a changed option keeps the value that it has."""
    limit = view.terms.limit
    present = _present_values(view)
    for setting in settings:
        if not (limit and _is_changed(setting, view)):
            yield setting
            continue
        yield from (replace(setting, section=f"{_OSD_SECTION}/{mask}") for mask in limit.masks)
        if setting.name in present:
            yield replace(setting, value=present[setting.name])


def reasons(settings: Iterable[ConfigSetting], view: View) -> Iterator[Reason]:
    if limit := view.terms.limit:
        names = [setting.name for setting in settings if _is_changed(setting, view)]
        if names:
            yield gate.delay_reason([f"{name} on the other OSDs" for name in names], limit.reason)


def _is_changed(setting: ConfigSetting, view: View) -> bool:
    if setting.section != _OSD_SECTION or redact.is_secret(setting.name):
        return False
    present = _present_values(view).get(setting.name)
    return present is None or not option_values.are_equivalent(present, setting.value)


def _present_values(view: View) -> dict[str, str]:
    config = view.cluster.config if view.cluster and view.terms.limit else ()
    return {option.name: option.value for option in config if option.who == _OSD_SECTION}
