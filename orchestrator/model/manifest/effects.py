"""Decides which mistakes matter on the platform where the cluster will run.

The same manifests are used in Kubernetes and on bare hosts. If a wrong field has no effect on
hosts, the mistake does no harm there, so it only causes a warning.
"""

from dataclasses import replace

from orchestrator.model.manifest import fields, support
from orchestrator.model.manifest.problems import Finding, Path
from orchestrator.model.manifest.support import Platform
from orchestrator.model.spec import CephClusterSpec

WITHOUT = ": it has no effect on hosts"
_ALWAYS = frozenset({"external.enable"})
"""Fields that are not supported on hosts, but where an invalid value is still an error.

For example, a user who mistypes the value of `external.enable` wants an external cluster.
If we ignored the mistake, we would create a new cluster instead.
"""
_SETTINGS = "config"
"""The field name of the maps that hold OSD settings.

A mistake in such a map is never ignored. An unknown key there may be a wrongly indented
field that selects disks.
"""


def matters(finding: Finding, platform: Platform) -> bool:
    """Return whether a validation error is about a field that may take effect on the platform."""
    if platform is Platform.KUBERNETES or finding.path[:1] != ("spec",):
        return True
    return _has_effect(finding.path[1:], support.EFFECTS[platform] | _ALWAYS)


def add_no_effect_note(finding: Finding) -> Finding:
    return replace(finding, message=f"{finding.message}{WITHOUT}")


def _has_effect(path: Path, supported_fields: frozenset[str]) -> bool:
    """Return whether the field at this path can have an effect.

    The result is true if the table of supported fields lists the field, or a parent or
    child of the field. It is also true for an unknown field.
    """
    pattern = ""
    for depth, part in enumerate(path):
        known = fields.names_at(CephClusterSpec, path[:depth])
        if part == _SETTINGS or (known and part not in known):
            return True
        pattern = _extend_pattern(pattern, part, supported_fields)
        if pattern in supported_fields:
            return True
        if not any(one.startswith((f"{pattern}.", f"{pattern}[")) for one in supported_fields):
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
    return any_key if any(one.startswith(any_key) for one in supported_fields) else exact
