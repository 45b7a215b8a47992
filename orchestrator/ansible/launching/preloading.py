"""Loads plugins and compiles templates in Ansible's main process, to save time.

Ansible forks a new worker for each task and host. Without this module, every worker
would repeat this work.

Templates are only compiled here, never rendered, so no lookup runs and no secret is
read. The compiled code stays in memory.
"""

import importlib
import re
from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from types import CodeType
from typing import Any

_PLUGINS = (
    ("action", "ansible.legacy.normal"),
    ("become", "sudo"),
    ("connection", "ssh"),
    ("lookup", "ceph_orchestrator.ceph.secrets"),
    ("shell", "sh"),
    ("shell", "ceph_orchestrator.ceph.quick_sh"),
)
_MODULES = (
    "ansible.module_utils._internal._json._profiles._module_legacy_c2m",
    "ansible.module_utils._internal._json._profiles._module_legacy_m2c",
)
_IN_PROCESS = "ceph_orchestrator.ceph.in_process"
_SYNTAX_OVERRIDE = "#jinja2:"
_NAME = re.compile(r"[A-Za-z_]\w*")


def load_plugins() -> None:
    """Load the plugins and Python modules that nearly every Ansible worker needs.

    If a plugin fails to load here, the worker tries again and reports any error.
    """
    from ansible.plugins import loader  # noqa: PLC0415 - only Ansible's process has it ready

    for kind, name in _PLUGINS:
        with suppress(Exception):
            getattr(loader, f"{kind}_loader").get(name, class_only=True)
    with suppress(Exception):
        loader.filter_loader.get("ceph_orchestrator.ceph.digests")
    with suppress(ImportError):
        for name in _MODULES:
            importlib.import_module(name)


def load_module(name: str) -> None:
    """If `meta/runtime.yml` routes the module to our in-process action, preload action and module.

    Ansible itself loads an action plugin before the fork only if it has the same name as the
    module.
    """
    from ansible.plugins import loader  # noqa: PLC0415 - only Ansible's process has it ready

    with suppress(Exception):
        if loader.module_loader.find_plugin_with_context(name).action_plugin == _IN_PROCESS:
            loader.action_loader.get(_IN_PROCESS, class_only=True).load(name)


def precompile() -> "Templates | None":
    """Turn on the compiling of templates in advance, and return the `Templates` object.

    Returns None if Ansible lacks the names that this needs. Each worker
    then compiles its own templates.
    """
    with suppress(ImportError, AttributeError):
        return Templates()
    return None


class Templates:
    """Compiles Jinja templates in advance, and makes Ansible use the compiled code."""

    def __init__(self) -> None:
        from ansible._internal._templating import _engine  # noqa: PLC0415 - may be missing

        self._is_trusted = _engine.TrustedAsTemplate.is_tagged_on
        self._context = _engine._TemplateCompileContext  # noqa: SLF001
        self._environment = _engine.TemplateEngine().environment
        self._code_by_template: dict[str, CodeType | None] = {}
        self._last_task: object = None
        original = _engine.TemplateEngine._compile_template  # noqa: SLF001

        def compile_template(engine: Any, text: str, options: Any) -> Any:  # noqa: ANN401
            code = self._code_by_template.get(text)
            default_overrides = _engine.TemplateOptions.DEFAULT.overrides
            has_usual_options = (
                options.overrides == default_overrides and options.escape_backslashes
            )
            if code is None or not has_usual_options:
                return original(engine, text, options)
            environment = engine.environment
            return environment.template_class.from_code(
                environment, code, environment.make_globals(None)
            )

        _engine.TemplateEngine._compile_template = compile_template  # noqa: SLF001

    def prepare(self, task: Any, variables: Mapping[str, Any]) -> None:  # noqa: ANN401
        """Compile the templates that a task may need.

        These are in its arguments, in the `ansible_*` variables, and in each variable that the task
        uses. Ansible would compile a variable's template again each time the variable is read.
        """
        if task is self._last_task:  # Ansible queues the same task once for each host
            return
        self._last_task = task
        connection_values = [
            value for name, value in variables.items() if name.startswith("ansible_")
        ]
        connection_strings = [value for value in connection_values if isinstance(value, str)]
        task_templates = list(templates_in([task.args, task.delegate_to, connection_strings]))
        conditions = [task.when, task.args.get("that")]
        texts_with_variables = [*task_templates, *_strings_in(conditions)]
        for text in [
            *task_templates,
            *templates_of_used_variables(texts_with_variables, variables),
        ]:
            if text not in self._code_by_template:
                self._code_by_template[text] = self._compile(text)

    def _compile(self, text: str) -> CodeType | None:
        """Compile one template. Returns None if the template is untrusted or invalid.

        Ansible's worker then handles the template as usual, and reports any error.
        """
        if not self._is_trusted(text):
            return None
        with suppress(Exception), self._context(escape_backslashes=True):
            code: CodeType = self._environment.compile(text)
            return code
        return None


def templates_of_used_variables(
    texts: Iterable[str], variables: Mapping[str, Any]
) -> Iterator[str]:
    """Yield the templates in the variables that `texts` use, directly or through other variables.

    Each word counts as a possible variable name. So the result may include unused templates.
    """
    pending_texts = list(texts)
    visited_names: set[str] = set()
    while pending_texts:
        names = set(_NAME.findall(pending_texts.pop())) - visited_names
        visited_names |= names
        templates = list(templates_in([variables.get(name) for name in names]))
        pending_texts += templates
        yield from templates


def templates_in(value: object) -> Iterator[str]:
    """Search nested dicts and lists, and yield each string that contains `{{`.

    Strings that start with `#jinja2:` are skipped, because they set their own syntax.
    """
    return (
        text
        for text in _strings_in(value)
        if "{{" in text and not text.startswith(_SYNTAX_OVERRIDE)
    )


def _strings_in(value: object) -> Iterator[str]:
    if isinstance(value, str):
        yield value
    elif isinstance(value, dict | list):
        for element in value.values() if isinstance(value, dict) else value:
            yield from _strings_in(element)
