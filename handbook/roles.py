"""Makes each role's defaults, and its README up to the example, from its argument spec."""

import json
import re
import textwrap
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any

import yaml

ROLES = Path(__file__).resolve().parents[1] / "roles"
_HEAD = "Made from meta/argument_specs.yml by `make reference`"
_EXAMPLE = "```yaml\n"
_MARKUP = re.compile(r"\b([BCIMOV])\(([^()]{1,200})\)")
_WIDTH = 120


def made() -> dict[str, str]:
    """Return the text of each file, by its path below roles/."""
    texts = {}
    for path in sorted(ROLES.glob("*/meta/argument_specs.yml")):
        role, specs = path.parents[1], yaml.safe_load(path.read_text("utf-8"))["argument_specs"]
        if "main" not in specs:  # it only holds variables for other roles
            continue
        texts[f"{role.name}/README.md"] = _readme(role, specs["main"])
        texts[f"{role.name}/defaults/main.yml"] = "\n".join(_defaults(specs))
    return texts


def _readme(role: Path, main: Mapping[str, Any]) -> str:
    rest = (role / "README.md").read_text("utf-8").partition(_EXAMPLE)[2]
    head = (f"# {role.name}", f"<!-- {_HEAD}, up to the example. -->")
    return "\n\n".join((*head, *_paragraphs(main, ""), _EXAMPLE + rest))


def _defaults(specs: Mapping[str, Any]) -> Iterator[str]:
    options: dict[str, Any] = {}
    for entry in specs.values():
        for name, option in entry.get("options", {}).items():
            options.setdefault(name, option)
    yield f"---\n# {_HEAD}.\n"
    for name, option in options.items():
        if "default" in option:
            yield from _paragraphs(option, "# ")
            yield f"{name}:{_value(option['default'])}\n"


def _value(default: object) -> str:
    if default and isinstance(default, list):
        return "".join(f"\n  - {json.dumps(item)}" for item in default)
    return f" {json.dumps(default)}"


def _paragraphs(described: Mapping[str, Any], indent: str) -> Iterator[str]:
    texts = described["description"]
    for text in [texts] if isinstance(texts, str) else texts:
        yield textwrap.fill(
            _MARKUP.sub(
                lambda found: ("**{}**" if found[1] == "B" else "`{}`").format(found[2]), text
            ),
            _WIDTH,
            initial_indent=indent,
            subsequent_indent=indent,
            break_on_hyphens=False,
        )
