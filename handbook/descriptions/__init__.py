"""The descriptions of fields, for `kubectl explain` and for the pages of the manual.

The YAML files in this folder have one text for each field, below the name of the model that
declares it. A text says what the field means. Whether the field has an effect is not written there,
but taken from the tables that the warnings use.
"""

from functools import cache
from pathlib import Path

import yaml
from pydantic import BaseModel


@cache
def by_model() -> dict[str, dict[str, str]]:
    """All descriptions, by the model's name below `orchestrator` and the field's name in YAML."""
    return {
        model: texts
        for path in sorted(Path(__file__).parent.glob("*.yaml"))
        for model, texts in yaml.safe_load(path.read_text(encoding="utf-8")).items()
    }


def describe(model: type[BaseModel], field: str) -> str:
    """The description of a field, which the model may inherit. Empty if there is none."""
    for owner in model.__mro__:
        name = f"{owner.__module__}.{owner.__name__}".removeprefix("orchestrator.")
        if text := by_model().get(name, {}).get(field):
            return text
    return ""
