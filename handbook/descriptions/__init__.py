"""The descriptions of fields, for `kubectl explain` and for the pages of the manual.

The YAML files in this folder have one text for each field, below the name of the model
that declares the field. The text says what the field means. It does not say whether the
field has an effect. That information comes from the same tables as the warnings.
"""

from functools import cache
from pathlib import Path

import yaml
from pydantic import BaseModel


@cache
def by_model() -> dict[str, dict[str, str]]:
    """Return all descriptions, by model name and then by the field's name in YAML.

    A model name is the model's import path without `orchestrator.`.
    """
    return {
        model: texts
        for path in sorted(Path(__file__).parent.glob("*.yaml"))
        for model, texts in yaml.safe_load(path.read_text(encoding="utf-8")).items()
    }


def describe(model: type[BaseModel], field: str) -> str:
    """Return the description of a field, also of an inherited field. Return "" if it has none."""
    for owner in model.__mro__:
        name = f"{owner.__module__}.{owner.__name__}".removeprefix("orchestrator.")
        if text := by_model().get(name, {}).get(field):
            return text
    return ""
