"""Identifies the version of each object of the manifests, and finds where two writers disagree.

An object is known by a label, such as `CephBlockPool/images`. Its description has a digest of each
field, so that it can be compared without the files, and holds no value.

The mons store the description that was applied last. A workstation keeps a copy of it whenever its
files match it. With that copy as the base, it can tell its own edits from those of others.
"""

import hashlib
import json
from collections.abc import Iterator, Mapping
from dataclasses import asdict, dataclass, field
from typing import Any, Self

from pydantic import BaseModel

from orchestrator.model.formats.raw import Raw, mapping_at, number_at, text_at
from orchestrator.model.names import ObjectKey

CLUSTER, INVENTORY = "CephCluster", "inventory"
Fields = Mapping[str, str]
"""The digest of each field of an object, by its path. An object that is deleted has none."""


def digest(value: object) -> str:
    return hashlib.sha256(json.dumps(value, sort_keys=True, default=str).encode()).hexdigest()[:12]


def label(key: ObjectKey | None) -> str:
    """Return the label of a resource, or with None that of the CephCluster."""
    return f"{key.kind}/{key.namespace}/{key.name}" if key else CLUSTER


def secret_label(name: str) -> str:
    return f"Secret/{name}"


def of_spec(spec: BaseModel) -> dict[str, str]:
    dumped = spec.model_dump(mode="json", by_alias=True, exclude_defaults=True)
    return {path: digest(value) for path, value in _leaves("spec", dumped, depth=3)}


def _leaves(path: str, value: object, depth: int) -> Iterator[tuple[str, object]]:
    if depth and value and isinstance(value, Mapping):
        for name, part in value.items():
            yield from _leaves(f"{path}.{name}", part, depth - 1)
    else:
        yield path, value


@dataclass(frozen=True, slots=True, kw_only=True)
class Applied:
    """The description of an object that somebody has applied. `serial` counts its versions."""

    fields: Fields = field(default_factory=dict)
    serial: int = 0
    fsid: str = ""
    by: str = ""
    at: str = ""

    @classmethod
    def parse(cls, document: Raw) -> Self:
        return cls(
            fields={
                str(path): str(value) for path, value in mapping_at(document, "fields").items()
            },
            serial=int(number_at(document, "serial") or 0),
            fsid=text_at(document, "fsid"),
            by=text_at(document, "by"),
            at=text_at(document, "at"),
        )

    @property
    def document(self) -> dict[str, Any]:
        return asdict(self)


def undone_fields(local: Fields, base: Applied | None, current: Applied | None) -> list[str]:
    """Return the fields that another writer has changed since `base`, and that `local` would undo.

    As in a three-way merge, `base` is the version that this writer last saw in the mons. Nothing is
    reported if there is none, as in a CI job. Nor is it if the mons have an older version, because
    they may have been restored from a backup.
    """
    if not base or not current:
        return []
    if base.fsid != current.fsid or current.serial <= base.serial:
        return []
    return sorted(
        path
        for path in {*base.fields, *current.fields}
        if current.fields.get(path) not in {base.fields.get(path), local.get(path)}
    )
