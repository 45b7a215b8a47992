"""The facts of Rook's API: the names of its kinds, and the type and bounds of each field.

`python -m tests.rook_fields ROOK/deploy/examples/crds.yaml` records them for another release.
"""

import re
import sys
from functools import cache
from pathlib import Path
from typing import Any

import yaml

TABLE = Path(__file__).parent / "fakes" / "rook_fields.yaml"
BOUNDS = ("minimum", "maximum", "minLength", "maxLength", "minItems", "maxItems")
_FLAGS = ("nullable", "x-kubernetes-int-or-string", "x-kubernetes-preserve-unknown-fields")
_FACTS = ("type", "format", "enum", "required", *BOUNDS, *_FLAGS)
_SAMPLES = ("a", "1", "daily", "/var/lib/rook", "192.0.2.0/24", "", "aes")


@cache
def recorded_kinds() -> dict[str, Any]:
    """Return the recorded `outline`, `spec` and `status` of each kind."""
    return dict(yaml.load(TABLE.read_text(), Loader=yaml.CSafeLoader))


def outline(crd: Any) -> dict[str, Any]:
    """Return what kubectl shows of a kind: its names, scope and columns."""
    columns = crd["spec"]["versions"][0].get("additionalPrinterColumns", ())
    keys = ("name", "type", "jsonPath", "priority")
    return {
        "name": crd["metadata"]["name"],
        "names": crd["spec"]["names"],
        "scope": crd["spec"]["scope"],
        "columns": [[column.get(key, 0) for key in keys] for column in columns],
    }


def _field(schema: Any, sections: dict[str, Any]) -> Any:
    """Reduce the schema of a field to the facts that are recorded.

    A pattern becomes `takes`, a sample text that matches it. The validation rules become `rules`,
    their number. `sections` has the sections seen so far: equal ones become one object, which YAML
    writes only once.
    """
    facts = {key: schema[key] for key in _FACTS if key in schema}
    if pattern := schema.get("pattern"):
        facts["takes"] = next((text for text in _SAMPLES if re.search(pattern, text)), None)
    if rules := schema.get("x-kubernetes-validations"):
        facts["rules"] = len(rules)
    for key in ("items", "additionalProperties"):
        if isinstance(schema.get(key), dict):
            facts[key] = _field(schema[key], sections)
    if properties := schema.get("properties"):
        section = {name: _field(child, sections) for name, child in properties.items()}
        facts["properties"] = sections.setdefault(repr(section), section)
    return facts


def _record(crds: Path) -> None:
    """Write `TABLE` from a file with Rook's CRDs."""
    table, sections = {}, dict[str, Any]()
    for crd in filter(None, yaml.load_all(crds.read_text(), Loader=yaml.CSafeLoader)):
        schemas = crd["spec"]["versions"][0]["schema"]["openAPIV3Schema"]["properties"]
        fields = {name: _field(schemas.get(name, {}), sections) for name in ("spec", "status")}
        table[crd["spec"]["names"]["kind"]] = {"outline": outline(crd), **fields}
    text = yaml.safe_dump(table, default_flow_style=None, sort_keys=False, width=200)
    TABLE.write_text(f"# Made by tests/rook_fields.py from the CRDs of Rook (Apache-2.0).\n{text}")


if __name__ == "__main__":
    _record(Path(sys.argv[1]))
