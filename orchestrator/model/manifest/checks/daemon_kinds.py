"""Finds misspelt daemon types in the keys of `spec.placement`, `spec.resources` and similar maps.

Rook silently ignores unknown keys there. We warn, because the entry has no effect.
"""

from collections.abc import Collection, Iterator, Mapping

from orchestrator.model.manifest.mistakes import fields
from orchestrator.model.manifest.mistakes.problems import Finding
from orchestrator.model.spec import CephClusterSpec

# The keys that Rook defines in pkg/apis/ceph.rook.io/v1/keys.go and resources.go.
_DAEMON_KEYS = (
    "all",
    "arbiter",
    "cleanup",
    "clusterMetadata",
    "cmdreporter",
    "crashcollector",
    "dashboard",
    "exporter",
    "keyrotation",
    "mds",
    "mgr",
    "mon",
    "monitoring",
    "osd",
    "prepareosd",
    "rgw",
)
_RESOURCES_KEYS = (
    "cleanup",
    "cmd-reporter",
    "crashcollector",
    "exporter",
    "fsmirror",
    "logcollector",
    "mds",
    "mgr",
    "mgr-sidecar",
    "mon",
    "osd",
    "prepareosd",
    "rbdmirror",
)
_DEVICE_CLASS_PREFIX = "osd-"


def warn_unknown_types(spec: CephClusterSpec) -> Iterator[Finding]:
    """Find keys that are not a known daemon type, in `spec.placement` and similar maps.

    In `resources`, a key may also be `osd-` with the name of a device class.
    """
    maps_by_field: tuple[tuple[str, Mapping[str, object]], ...] = (
        ("annotations", spec.annotations),
        ("labels", spec.labels),
        ("placement", spec.placement),
        ("priorityClassNames", spec.priority_class_names),
    )
    for field, values in maps_by_field:
        yield from _unknown_key_warnings(field, values, _DAEMON_KEYS)
    others = [key for key in spec.resources if not key.startswith(_DEVICE_CLASS_PREFIX)]
    yield from _unknown_key_warnings("resources", others, _RESOURCES_KEYS)


def _unknown_key_warnings(
    field: str, keys: Collection[str], valid_keys: Collection[str]
) -> Iterator[Finding]:
    for key in keys:
        if key not in valid_keys:
            suggestion = fields.suggest_name(key, valid_keys, keys)
            remedy = suggestion or f"use one of {', '.join(valid_keys)}"
            yield Finding((field, key), "is no kind of daemon: ignored", remedy, ignored=True)
