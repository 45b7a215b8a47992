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
"""A mistake in these fields matters on hosts too, although they have no effect there.

An external cluster is refused on hosts. If this field were ignored, a new cluster would be created.
"""
_SETTINGS = "config"
"""The name of the maps with settings of OSDs.

A mistake in such a map always matters: an unknown key may be a misplaced field that selects disks.
"""


def matters(finding: Finding, platform: Platform) -> bool:
    """Whether the mistake could change anything on this platform."""
    if platform is Platform.KUBERNETES or finding.path[:1] != ("spec",):
        return True
    return _acted_on(finding.path[1:], support.EFFECTS[platform] | _ALWAYS)


def told(finding: Finding) -> Finding:
    return replace(finding, message=f"{finding.message}{WITHOUT}")


def _acted_on(path: Path, table: frozenset[str]) -> bool:
    """Whether the field at the path has an effect. `table` lists the fields with an effect.

    This is also true if a field above or below it is in the table, or if the field is unknown.
    """
    pattern = ""
    for depth, part in enumerate(path):
        known = fields.names_at(CephClusterSpec, path[:depth])
        if part == _SETTINGS or (known and part not in known):
            return True
        pattern = _next(pattern, part, table)
        if pattern in table:
            return True
        if not any(one.startswith((f"{pattern}.", f"{pattern}[")) for one in table):
            return False
    return True


def _next(pattern: str, part: str | int, table: frozenset[str]) -> str:
    """The path `pattern` with `part` added, in the form that `table` uses.

    In the table, `[]` stands for every index. A key is written as it is, or as `*` where the table
    has the same entry for every key.
    """
    if isinstance(part, int):
        return f"{pattern}[]"
    exact = f"{pattern}.{part}".lstrip(".")
    any_key = f"{pattern}.*"
    return any_key if any(one.startswith(any_key) for one in table) else exact
