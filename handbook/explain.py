"""Builds the texts for `kubectl explain`.

Each text has the description and the default of a field, and a note if the field has no
effect.
"""

from collections.abc import Iterator

from handbook.fields import Field, fields, fields_and_sections
from orchestrator.model.manifest.kind import Kind
from orchestrator.model.platform import Platform
from orchestrator.model.spec import KIND
from orchestrator.model.spec.base import Section

NOT_ACTED_ON = "This release does not act on it."
_UNSET = frozenset({"", "required", "false", "0", "0.0"})
"""Default values that the texts do not mention."""


def texts(kind: Kind) -> dict[str, str]:
    """Return the text for each field of a kind, by field path, such as `spec.mon.count`."""
    status = fields_and_sections(kind.status, "status") if kind.status else ()
    return {
        "spec": f"The desired state of the {kind.name}.",
        **dict(_spec_texts(kind, kind.spec)),
        "status": f"The state of the {kind.name} that the operator last observed.",
        **{one.path.removesuffix("[]"): one.description for one in status if one.description},
    }


def _spec_texts(kind: Kind, spec: type[Section]) -> Iterator[tuple[str, str]]:
    acted_on = [f"{one.path}." for one in fields(spec) if _has_effect(kind, one)]
    for one in fields_and_sections(spec):
        if not any(path.startswith(f"{one.path}.") for path in acted_on):
            note = f" {NOT_ACTED_ON}"
        else:
            note = "" if one.default in _UNSET else f" The default is {one.default}."
        if one.description:
            yield f"spec.{one.path.removesuffix('[]')}", one.description + note


def _has_effect(kind: Kind, field: Field) -> bool:
    if kind.name != KIND:
        return kind.supported_fields.acts_on(field.path, Platform.KUBERNETES)
    effect = field.effects[Platform.KUBERNETES]
    return effect.acted_on or bool(effect.keys)
