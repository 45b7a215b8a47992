"""Decides whether a mistake in the manifest is an error or only a warning.

The same manifests are used in Kubernetes and on bare hosts, but some fields have no effect on
hosts. A mistake in such a field does no harm there, so it only causes a warning.
"""

from dataclasses import replace

from orchestrator.model.manifest import support
from orchestrator.model.manifest.mistakes import fields
from orchestrator.model.manifest.mistakes.problems import Finding, Path
from orchestrator.model.platform import Platform
from orchestrator.model.spec import CephClusterSpec

NO_EFFECT_NOTE = ": it has no effect on hosts"
_ALWAYS_CHECKED_FIELDS = frozenset({"external.enable"})
"""Fields that are unsupported on bare hosts, but whose invalid values are still errors.

For example, a user who mistypes the value of `external.enable` wants an external cluster.
If we ignored the mistake, we would create a new cluster instead.
"""
_OSD_CONFIG_KEY = "config"
"""The name of the manifest sections with OSD settings, such as `storage.config`.

A mistake in such a section is never ignored. For example, an unknown key there may be a
`deviceFilter` with the wrong indentation, and that field decides which disks are used.
"""


def matters(finding: Finding, platform: Platform) -> bool:
    """Return whether a validation error is in a field that this platform may use."""
    if platform is Platform.KUBERNETES or finding.path[:1] != ("spec",):
        return True
    return _has_effect(finding.path[1:], support.EFFECTS[platform] | _ALWAYS_CHECKED_FIELDS)


def add_no_effect_note(finding: Finding) -> Finding:
    return replace(finding, message=f"{finding.message}{NO_EFFECT_NOTE}")


def _has_effect(path: Path, supported_fields: frozenset[str]) -> bool:
    """Return whether the field at this path can have an effect.

    True if `supported_fields` has the field itself, one of its parents, or one of its children.
    Also true if the field is not in the schema.
    """
    pattern = ""
    for depth, part in enumerate(path):
        valid_names = fields.names_at(CephClusterSpec, path[:depth])
        if part == _OSD_CONFIG_KEY or (valid_names and part not in valid_names):
            return True
        pattern = _extend_pattern(pattern, part, supported_fields)
        if pattern in supported_fields:
            return True
        if not any(field.startswith((f"{pattern}.", f"{pattern}[")) for field in supported_fields):
            return False
    return True


def _extend_pattern(pattern: str, part: str | int, supported_fields: frozenset[str]) -> str:
    """Append a key or a list index to a field pattern such as `storage.nodes[]`.

    A list index becomes `[]`. A key becomes `*` if the table of supported fields has a wildcard at
    this position.
    """
    if isinstance(part, int):
        return f"{pattern}[]"
    exact = f"{pattern}.{part}".lstrip(".")
    any_key = f"{pattern}.*"
    return any_key if any(field.startswith(any_key) for field in supported_fields) else exact
