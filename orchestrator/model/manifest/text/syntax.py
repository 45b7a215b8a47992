"""Explains YAML syntax errors. If a common mistake is the cause, the message says which one."""

import re
from collections.abc import Iterable

import yaml

from orchestrator.model.manifest.mistakes.problems import Problem
from orchestrator.model.manifest.text import traces, unfilled

_UNPRINTABLE = yaml.reader.Reader.NON_PRINTABLE
_TAB_INDENT = re.compile(r"[ ]*\t")
MAX_DEPTH = 64
TOO_DEEP = (f"is nested more than {MAX_DEPTH} levels deep", "nest it less")
_TAB_MISTAKE = ("is indented with a tab, which YAML does not allow", "indent with spaces")


def illegal_character_error(text: str, source: str) -> Problem | None:
    """Return an error for the first character that YAML does not allow, or None."""
    match = _UNPRINTABLE.search(text)
    if match is None:
        return None
    before = text[: match.start()]
    return Problem(
        source=source,
        line=before.count("\n") + 1,
        column=match.start() - before.rfind("\n"),
        message=f"holds a character that YAML does not allow: U+{ord(match.group()):04X}",
        remedy="save the file as plain UTF-8 text",
    )


def unrendered_template_error(text: str, source: str, error_lines: Iterable[int]) -> Problem | None:
    """Return an error if one of the `error_lines` has a template, such as a Helm chart's.

    The caller then reports only this error, because it causes all other errors. On other lines,
    `{{` is valid text, as in an alert rule of Prometheus.
    """
    lines = dict(enumerate(text.splitlines(), start=1))
    message, remedy = unfilled.IS_TEMPLATE
    for line in sorted(set(error_lines)):
        if position := unfilled.find_template_position(lines.get(line, "")):
            _, column = position
            return Problem(source=source, line=line, column=column, message=message, remedy=remedy)
    return None


def explain_yaml_error(error: yaml.YAMLError, text: str, source: str) -> Problem:
    """Return the parser's error as a `Problem`, or else the common mistake that caused it."""
    mark = getattr(error, "problem_mark", None) or getattr(error, "context_mark", None)
    line, column = (mark.line + 1, mark.column + 1) if mark else (0, 0)
    if mistake := _find_common_mistake(text.splitlines(), line):
        mistake_line, message, remedy = mistake
        if mistake_line != line:
            line, column = mistake_line, 0  # the parser's column belongs to another line
    else:
        message, remedy = _parser_error_message(error)
    return Problem(source=source, line=line, column=column, message=message, remedy=remedy)


def _find_common_mistake(lines: list[str], line: int) -> tuple[int, str, str] | None:
    """Return (line, message, remedy) if a common mistake explains a YAML syntax error."""
    if not 0 < line <= len(lines):
        return None
    if _TAB_INDENT.match(lines[line - 1]):
        return line, *_TAB_MISTAKE
    if _depth_of_brackets(lines[line - 1]) > MAX_DEPTH:  # the parser has a limit of its own
        return line, *TOO_DEEP
    if placeholder := unfilled.find_placeholder(lines[line - 1]):
        return line, *placeholder
    return traces.find_syntax_error_cause(lines, line)  # pasted characters or a Markdown fence


def _depth_of_brackets(line: str) -> int:
    depth = deepest = 0
    for character in line:
        if character in "[{":
            depth += 1
        elif character in "]}":
            depth -= 1
        deepest = max(deepest, depth)
    return deepest


def _parser_error_message(error: yaml.YAMLError) -> tuple[str, str]:
    mark = getattr(error, "problem_mark", None) or getattr(error, "context_mark", None)
    reason = getattr(error, "problem", None) or getattr(error, "reason", None) or str(error)
    context = getattr(error, "context", None)
    start = getattr(error, "context_mark", None)
    if context:
        since = f" that starts on line {start.line + 1}" if start and start is not mark else ""
        reason = f"{reason} {context}{since}"
    return f"is not valid YAML: {reason}", "correct the indentation or the quotes there"
