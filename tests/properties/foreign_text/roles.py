"""Works out which modules a playbook calls, with which arguments, from the real roles and filters.

Ansible needs seconds for a run, and the tests need thousands. This reader has Ansible's rule for
text: every string is a template unless it is marked as unsafe. No module runs, so a task that needs
a module's result is left out unless `_RESULTS` has that result.
"""

import re
from collections import ChainMap
from collections.abc import Callable, Iterator, Mapping
from contextlib import suppress
from functools import cache, wraps
from typing import Any

import jinja2
import yaml
from ansible.plugins.filter import core, mathstuff
from ansible_collections.ceph_orchestrator.ceph.plugins.filter import ceph
from jinja2 import meta

from orchestrator.ansible.arguments.unsafe import Unsafe
from tests.collection import ROOT
from tests.fakes import facts

Call = tuple[str, dict[str, Any]]
_OURS, _BUILTIN = "ceph_orchestrator.ceph.", "ansible.builtin."
_OMIT = "omit this argument"
_EXPRESSION = re.compile(r"\{\{((?:(?!\{\{).)*)\}\}\s*", re.DOTALL)
_OSD = {"id": 0, "uuid": facts.osd_uuid(0), "path": "/dev/sdb", "mode": "raw", "encrypted": False}
_OSD |= {"new": True, "running": False, "device_class": "hdd", "device_type": "hdd"}
_OSD |= dict.fromkeys(("metadata_device", "wal_device", "initial_weight", "primary_affinity"), "")
_SECRETS = {"some": dict.fromkeys(("some", "token", "cert", "key", "tls.crt", "tls.key"), "secret")}
# Variables that Ansible or an earlier task would have set.
_RESULTS = {
    "ceph_secrets": _SECRETS,
    "_mon_identity": {"fsid": facts.OUR_FSID, "new": True, "mon_key": "k", "admin_key": "k"},
    "_osd_result": {"osds": [_OSD], "refused": []},
    "ansible_check_mode": False,
    "omit": _OMIT,
}


class _Undefined(jinja2.ChainableUndefined, jinja2.StrictUndefined):
    __slots__ = ()


def _defined(value: Any) -> Any:
    """Return the value, with an iterator as a list. Raise if it is undefined."""
    if isinstance(value, jinja2.Undefined):
        raise jinja2.UndefinedError
    return list(value) if isinstance(value, Iterator) else value


def _strict(function: Callable[..., Any]) -> Callable[..., Any]:
    """Wrap a filter so that it raises for an undefined positional argument or result."""
    return wraps(function)(
        lambda *given, **named: _defined(function(*map(_defined, given), **named))
    )


_JINJA = jinja2.Environment(undefined=_Undefined, keep_trailing_newline=True)  # noqa: S701 - no HTML
_ANSIBLE = core.FilterModule().filters() | mathstuff.FilterModule().filters()
_JINJA.filters |= {name: _strict(f) for name, f in _ANSIBLE.items() if name not in _JINJA.filters}
_JINJA.filters |= {name: _strict(_JINJA.filters[name]) for name in ("map", "select", "selectattr")}
_JINJA.filters |= {_OURS + name: _strict(f) for name, f in ceph.FilterModule().filters().items()}
_JINJA.tests["failed"] = lambda result: _defined(result).get("failed")
_JINJA.globals["lookup"] = lambda name, *_, **__: _SECRETS if "secrets" in name else "a program"


@cache
def _compiled(text: str) -> tuple[Callable[..., Any], set[str]]:
    """Return a function that renders the template, and the variables that it uses.

    A template that is a single expression keeps the type of its value, as in Ansible.
    """
    whole = _EXPRESSION.fullmatch(text)
    names = meta.find_undeclared_variables(_JINJA.parse(text))
    if whole:
        return _JINJA.compile_expression(whole[1], undefined_to_none=False), names
    return _JINJA.from_string(text).render, names


@cache
def _read(path: str) -> Any:
    return yaml.load((ROOT / path).read_text(), yaml.CSafeLoader)


@cache
def _of_roles(folder: str) -> dict[str, Any]:
    """Return the variables of all roles in this folder, which is `vars` or `defaults`."""
    files = sorted(ROOT.glob(f"roles/*/{folder}/main.yml"))
    return {name: value for file in files for name, value in (_read(str(file)) or {}).items()}


class _Scope:
    """The variables of a task. Each is rendered when it is first used."""

    def __init__(self, templates: ChainMap, results: dict[str, Any]) -> None:
        self._templates, self._results = templates, results
        self._rendered: dict[str, Any] = {}

    def with_variables(self, templates: Mapping[str, Any], **results: Any) -> "_Scope":
        """Return an inner scope. `templates` are rendered on use; `results` are final values."""
        if not templates and not results:
            return self
        return _Scope(self._templates.new_child(dict(templates)), self._results | results)

    def render(self, value: Any) -> Any:
        if isinstance(value, Unsafe):
            return str(value)
        if isinstance(value, str) and "{" in value:
            template, names = _compiled(value)
            return _defined(template(self._values(names)))
        if isinstance(value, Mapping):
            pairs = ((str(key), self.render(inner)) for key, inner in value.items())
            return {key: inner for key, inner in pairs if inner != _OMIT}
        return [self.render(inner) for inner in value] if isinstance(value, list) else value

    def _values(self, names: set[str]) -> dict[str, Any]:
        for name in names - self._rendered.keys():
            self._rendered[name] = _Undefined(name=name)
            if name in self._results:
                self._rendered[name] = self._results[name]
            elif name in self._templates:
                with suppress(jinja2.UndefinedError):
                    self._rendered[name] = self.render(self._templates[name])
        return {name: self._rendered[name] for name in names}


def module_calls(playbook: str, host: str, variables: Mapping[str, Any]) -> Iterator[Call]:
    """Yield the calls of our modules on one host. `variables` are as Ansible gets them."""
    names = {"inventory_hostname": host, "inventory_hostname_short": host, "groups": {}}
    names |= {"ansible_play_hosts": [host], "hostvars": {host: {}}}
    templates = ChainMap(dict(variables), _of_roles("vars"), _of_roles("defaults"))
    scope = _Scope(templates, _RESULTS | names)
    for play in _read(f"playbooks/{playbook}"):
        if play.get(f"{_BUILTIN}import_playbook") == "services.yml":
            yield from module_calls("services.yml", host, variables)
        for role in play.get("roles", ()):
            yield from _role({"name": role["role"]}, scope)
        yield from _tasks(play.get("tasks", ()), "playbooks", scope)


def _role(given: Mapping[str, Any], scope: _Scope) -> Iterator[Call]:
    """Yield the module calls of a role. `given` has the arguments of `import_role`."""
    folder = f"roles/{given['name'].removeprefix(_OURS)}/tasks"
    file = given.get("tasks_from", "main").removesuffix(".yml")
    return _tasks(_read(f"{folder}/{file}.yml"), folder, scope)


def _tasks(tasks: list[dict[str, Any]], folder: str, outer: _Scope) -> Iterator[Call]:
    """Yield the module calls of the tasks. A task ends at its first undefined variable."""
    for task in tasks:
        scope = outer.with_variables(task.get("vars", {}))
        name = task.get("loop_control", {}).get("loop_var", "item")
        with suppress(jinja2.UndefinedError):
            for item in scope.render(task.get("loop", [None])):
                own = scope.with_variables({}, **{name: item}) if "loop" in task else scope
                yield from _task(task, folder, own)


def _task(task: dict[str, Any], folder: str, scope: _Scope) -> Iterator[Call]:
    conditions = task.get("when", [])
    listed = conditions if isinstance(conditions, list) else [conditions]
    if not all(scope.render(f"{{{{ {condition} }}}}") for condition in listed):
        return
    yield from _tasks(task.get("block", ()), folder, scope)
    for action, given in task.items():
        if action.startswith(_OURS):
            yield action.removeprefix(_OURS), scope.render(given or {})
        elif action in {f"{_BUILTIN}import_role", f"{_BUILTIN}include_role"}:
            yield from _role(scope.render(given), scope)
        elif action in {f"{_BUILTIN}import_tasks", f"{_BUILTIN}include_tasks"}:
            yield from _tasks(_read(f"{folder}/{scope.render(given)}"), folder, scope)
