"""Does once in Ansible's main process what each of its workers would repeat.

Ansible forks a worker for each task and host. The worker loads plugins and compiles the task's
templates, and all that is lost when it ends. Templates are only compiled here, never rendered. So
no lookup runs and no secret is read. The code stays in memory.
"""

import importlib
from collections.abc import Iterator, Mapping
from contextlib import suppress
from types import CodeType
from typing import Any

KNOWN_RELEASES = ("2.19.",)
"""Compiled templates need private parts of Ansible. Other releases compile in each worker."""

_PLUGINS = (
    ("action", "ansible.legacy.normal"),
    ("become", "sudo"),
    ("connection", "ssh"),
    ("shell", "sh"),
    ("shell", "ceph_orchestrator.ceph.quick_sh"),
)
_MODULES = (
    "ansible.module_utils._internal._json._profiles._module_legacy_c2m",
    "ansible.module_utils._internal._json._profiles._module_legacy_m2c",
)
_OWN_SYNTAX = "#jinja2:"


def load_plugins() -> None:
    """Load what nearly every worker needs. If that fails, the worker loads it or reports it."""
    from ansible.plugins import loader  # noqa: PLC0415 - only Ansible's process has it ready

    for kind, name in _PLUGINS:
        with suppress(Exception):
            getattr(loader, f"{kind}_loader").get(name, class_only=True)
    with suppress(Exception):
        loader.filter_loader.get("ceph_orchestrator.ceph.digests")
    with suppress(ImportError):  # before Ansible 2.19
        for name in _MODULES:
            importlib.import_module(name)


def precompile() -> "Templates | None":
    """Return None if the workers of this Ansible have to compile their templates themselves."""
    from ansible import release  # noqa: PLC0415

    with suppress(ImportError, AttributeError):
        return Templates() if release.__version__.startswith(KNOWN_RELEASES) else None
    return None


class Templates:
    """Compiles templates ahead, and makes Ansible use that code."""

    def __init__(self) -> None:
        from ansible._internal._templating import _engine  # noqa: PLC0415 - may be missing

        self._is_trusted = _engine.TrustedAsTemplate.is_tagged_on
        self._context = _engine._TemplateCompileContext  # noqa: SLF001
        self._environment = _engine.TemplateEngine().environment
        self._code: dict[str, CodeType | None] = {}
        self._task: object = None
        usual = _engine.TemplateEngine._compile_template  # noqa: SLF001

        def compile_template(engine: Any, text: str, options: Any) -> Any:  # noqa: ANN401
            code, plain = self._code.get(text), _engine.TemplateOptions.DEFAULT
            same = options.overrides == plain.overrides and options.escape_backslashes
            if code is None or not same:
                return usual(engine, text, options)
            found = engine.environment
            return found.template_class.from_code(found, code, found.make_globals(None))

        _engine.TemplateEngine._compile_template = compile_template  # noqa: SLF001

    def prepare(self, task: Any, variables: Mapping[str, Any]) -> None:  # noqa: ANN401
        """Compile the templates of a task, and those that describe the connection."""
        if task is self._task:
            return
        self._task = task
        connection = [value for name, value in variables.items() if name.startswith("ansible_")]
        plain = [value for value in connection if isinstance(value, str)]
        for text in templates_in([task.args, plain]):
            if text not in self._code:
                self._code[text] = self._compile(text)

    def _compile(self, text: str) -> CodeType | None:
        """Return None for a text with a mistake. The worker then reports it, as usual."""
        if not self._is_trusted(text):
            return None
        with suppress(Exception), self._context(escape_backslashes=True):
            code: CodeType = self._environment.compile(text)
            return code
        return None


def templates_in(value: object) -> Iterator[str]:
    """Yield all texts in `value` that are templates in the usual syntax."""
    if isinstance(value, str):
        if "{{" in value and not value.startswith(_OWN_SYNTAX):
            yield value
    elif isinstance(value, dict | list):
        for one in value.values() if isinstance(value, dict) else value:
            yield from templates_in(one)
