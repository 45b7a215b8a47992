"""Suggests corrections for unknown fields, and decides which unknown fields are dangerous.

Most unknown fields cause only a warning, because a default applies. A field is dangerous if it
was probably meant to limit the disks or hosts, like a misspelt `deviceFilter`. Ignoring it would
give Ceph more disks than the user intended, so it causes an error.
"""

from collections.abc import Container, Iterator, Mapping
from dataclasses import replace

from pydantic import BaseModel

from orchestrator.model.manifest.mistakes import fields, wording
from orchestrator.model.manifest.mistakes.problems import Finding, Path, path_text, value_text
from orchestrator.model.spec import CephClusterSpec

_STORAGE = "storage"
_DISK_SELECTION_FIELDS = (
    "config",
    "deviceFilter",
    "devicePathFilter",
    "devices",
    "nodes",
    "useAllDevices",
    "useAllNodes",
)
"""The fields of `spec.storage` that select nodes and disks."""
_OSD_PLACEMENT_KEYS = ("all", "osd", "prepareosd")
"""The keys of `spec.placement` that decide which hosts get OSDs."""
_NODE_AFFINITY = "nodeAffinity"
_PLACEMENT = "placement"
_DROPPED_FIELD_ADVICE = "remove it: Rook has dropped this field"
_KNOWN_MISTAKES: Mapping[Path, str] = {
    ("gateway", "allNodes"): _DROPPED_FIELD_ADVICE,
    ("gateway", "type"): _DROPPED_FIELD_ADVICE,
    ("healthCheck", "bucket"): _DROPPED_FIELD_ADVICE,
    ("mon", "preferredCount"): _DROPPED_FIELD_ADVICE,
    ("monitoring", "rulesNamespace"): _DROPPED_FIELD_ADVICE,
    ("rbdMirroring",): "write a CephRBDMirror in its place",
}
"""Advice for fields that Rook has removed, by the last parts of their path."""
_POOL_PARAMETERS = {"minsize": "min_size", "pgnum": "pg_num", "pgnummin": "pg_num_min"}
"""Settings of a pool that people expect to be fields, in lower case and without underscores."""


def suggest_fix(
    model: type[BaseModel], loc: Path, value: object, sibling_names: Container[str]
) -> str:
    """Suggest a fix for an unknown field.

    `loc` is the field's path in `model`, and `sibling_names` has the other fields of its mapping.
    """
    name, parent_path = str(loc[-1]), loc[:-1]
    return (
        _KNOWN_MISTAKES.get(loc[-2:])
        or _suggest_pool_parameter(model, loc, value)
        or _suggest_outer_section(model, loc, value)
        or _suggest_inner_section(model, parent_path, name, value)
        or fields.suggest_name(name, fields.names_at(model, parent_path), sibling_names)
        or "remove it, or correct its name"
    )


def _suggest_pool_parameter(model: type[BaseModel], loc: Path, value: object) -> str:
    """Return the advice to write a field such as `minSize` under a pool's `parameters`, or ""."""
    parameter = _POOL_PARAMETERS.get(str(loc[-1]).lower().replace("_", ""))
    if not parameter:
        return ""
    # The field may be directly in the pool, or in one of its sections, such as `replicated`.
    for pool in (loc[:-1], loc[:-2]):
        if "parameters" in fields.names_at(model, pool):
            setting = f"parameters: {{{parameter}: {value_text(str(value))}}}"
            return f"write {setting} under {path_text(('spec', *pool))}"
    return ""


def _suggest_outer_section(model: type[BaseModel], loc: Path, value: object) -> str:
    """Return the advice to indent an unknown field less, or "".

    The advice is given if the field is valid in an outer section. For example,
    `spec.mon.dataDirHostPath` belongs directly in `spec`.
    """
    for depth in reversed(range(len(loc) - 1)):
        if fields.accepts(model, loc[:depth], str(loc[-1]), value):
            return wording.indentation_advice(str(loc[-1]), loc[:depth])
    return ""


def _suggest_inner_section(
    model: type[BaseModel], parent_path: Path, name: str, value: object
) -> str:
    """Return the advice to indent an unknown field further, or "".

    The advice is given if the field is valid inside a section next to it. For example,
    `spec.useAllNodes` belongs in `spec.storage`. There is no advice if more than three sections
    fit; three is the number of placement keys for OSDs.
    """
    sections = tuple(_sections_with_field(model, parent_path, name, value))
    return (
        wording.indentation_advice(name, *sections)
        if 0 < len(sections) <= len(_OSD_PLACEMENT_KEYS)
        else ""
    )


def _sections_with_field(
    model: type[BaseModel], parent_path: Path, name: str, value: object
) -> Iterator[Path]:
    """Yield the neighbouring sections in which the field `name` with this value would be valid.

    A section may be a map with free keys, such as `placement`. It counts if the value has fields
    that an entry of this map has.
    """
    for section in fields.names_at(model, parent_path):
        path = (*parent_path, section)
        has_free_keys = not fields.names_at(model, path)
        entry_fields = fields.names_at(model, (*path, name)) if has_free_keys else ()
        is_valid_field = fields.accepts(model, path, name, value)
        if is_valid_field or (isinstance(value, Mapping) and set(value) & set(entry_fields)):
            yield path


def unknown_top_level_field(key: str, value: object, kind: str, spec: type[BaseModel]) -> Finding:
    """Report an unknown top-level field of a resource, and suggest a fix."""
    finding = Finding((key,), f"is not a field of {kind}", value=value)
    if key in fields.names_at(spec, ()):
        return replace(finding, remedy=wording.indentation_advice(key, ()))
    return replace(finding, remedy=_suggest_inner_section(spec, (), key, value) or "remove it")


def seems_to_limit_osds(finding: Finding) -> bool:
    """Return whether an unknown field was probably meant to limit the disks or hosts for OSDs."""
    path = finding.path[1:] if finding.path[0] == "spec" else finding.path
    if path[0] == _STORAGE:
        return True
    if path[0] == _PLACEMENT and len(path) > 1:
        return path[1] in _OSD_PLACEMENT_KEYS and _is_node_affinity_path(path[2:])
    if len(path) > 1:
        return False
    name = str(path[0])
    known = (*fields.names_at(CephClusterSpec, ()), *_DISK_SELECTION_FIELDS)
    resembles_disk_selection = fields.closest_match(name, known) in _DISK_SELECTION_FIELDS
    return resembles_disk_selection or _sets_osd_node_affinity(name, finding.value)


def _is_node_affinity_path(path: Path) -> bool:
    """Return whether an element of `path` is `nodeAffinity` or a misspelling of it."""
    # `podAffinity` is a candidate too, so that it is not taken for a misspelt `nodeAffinity`.
    return any(
        fields.closest_match(str(part), (_NODE_AFFINITY, "podAffinity")) == _NODE_AFFINITY
        for part in path
    )


def _sets_osd_node_affinity(name: str, value: object) -> bool:
    """Return whether a field sets a `nodeAffinity` for OSDs, directly or inside `placement`."""
    if not isinstance(value, Mapping):
        return False
    if fields.closest_match(name, (_PLACEMENT,)):
        return any(_sets_osd_node_affinity(str(key), inner) for key, inner in value.items())
    return name in _OSD_PLACEMENT_KEYS and _NODE_AFFINITY in value
