"""Converts adopted resources to YAML, and parses that YAML like a user's manifest."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

import yaml

from orchestrator.kinds.table import CHILDREN
from orchestrator.model.adoption import DAEMONS, KEEP_NAME
from orchestrator.model.manifest import Manifest, metadata, parse_manifest

NAMESPACE = "rook-ceph"
Fields = dict[str, Any]


@dataclass(frozen=True, slots=True, kw_only=True)
class Document:
    """The manifest of one adopted resource.

    `daemons` has the names of the resource's MDS daemons or gateways, such as `mds.ceph-1`.
    """

    kind: str
    name: str
    spec: Mapping[str, Any]
    daemons: tuple[str, ...] = ()
    annotations: Mapping[str, str] = field(default_factory=dict)


def as_yaml(*documents: Document) -> str:
    return yaml.safe_dump_all(map(_resource, documents), sort_keys=False, explicit_start=True)


def parse(*documents: Document) -> Manifest:
    return parse_manifest(as_yaml(*documents), source="", kinds=CHILDREN)


def without_empty(**fields: object) -> Fields:
    """Return the fields that are not empty, zero or false."""
    return {name: value for name, value in fields.items() if value}


def _resource(document: Document) -> Fields:
    """Return the manifest as a Kubernetes object.

    Annotations list its adopted daemons, and allow a Ceph name that Kubernetes would refuse.
    """
    ids = ", ".join(name.partition(".")[2] for name in document.daemons)
    annotations = {
        **document.annotations,
        DAEMONS: ids,
        KEEP_NAME: "true" if metadata.is_name_for_ceph_only(document.name) else "",
    }
    return {
        "apiVersion": "ceph.rook.io/v1",
        "kind": document.kind,
        "metadata": without_empty(
            name=document.name, namespace=NAMESPACE, annotations=without_empty(**annotations)
        ),
        "spec": document.spec,
    }
