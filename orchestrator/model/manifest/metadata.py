"""The part of an object's metadata that a pass needs. Other fields are ignored."""

import re
from typing import Annotated

from pydantic import ConfigDict, Field

from orchestrator.model import consent
from orchestrator.model.manifest.problems import ABSENT, Finding
from orchestrator.model.spec.base import Int64, Section, StringMap

# kubectl uses it if a manifest names none.
DEFAULT_NAMESPACE = "default"

_LABEL = r"[a-z0-9]([-a-z0-9]*[a-z0-9])?"
_SUBDOMAIN = re.compile(rf"{_LABEL}(\.{_LABEL})*")
_NAME_LENGTH = 253
_NAMESPACE_LENGTH = 63


class Metadata(Section):
    model_config = ConfigDict(extra="ignore")

    annotations: StringMap = Field(default_factory=dict)
    deletion_timestamp: str = ""
    generation: Annotated[Int64, Field(ge=0)] = 1
    labels: StringMap = Field(default_factory=dict)
    name: str = ""
    namespace: str = ""
    uid: str = ""


def names(metadata: Metadata) -> tuple[Finding, ...]:
    """Checks the names as Kubernetes does (DNS-1123), because they become parts of other names."""
    return (*_name(metadata.name), *_namespace(metadata.namespace))


def words(metadata: Metadata) -> tuple[Finding, ...]:
    """Checks the annotation that names other clusters: each word must be an fsid."""
    path = ("metadata", "annotations", consent.DESPITE)
    remedy = "write its fsid; the message that refuses the new cluster shows it"
    return tuple(
        Finding(path, "must be the fsid of another Ceph cluster", remedy, word)
        for word in consent.misspelt(metadata.annotations)
    )


def _name(name: str) -> tuple[Finding, ...]:
    path = ("metadata", "name")
    if not name:
        return (Finding(path, "is required", "add metadata.name", ABSENT),)
    if len(name) > _NAME_LENGTH or not _SUBDOMAIN.fullmatch(name):
        message = "must be a DNS name of lower-case letters, digits, dashes and dots"
        return (Finding(path, message, "begin and end it with a letter or a digit", name),)
    return ()


def _namespace(namespace: str) -> tuple[Finding, ...]:
    valid = len(namespace) <= _NAMESPACE_LENGTH and re.fullmatch(_LABEL, namespace)
    if namespace and not valid:
        message = "must be at most 63 lower-case letters, digits and dashes"
        remedy = "begin and end it with a letter or a digit"
        return (Finding(("metadata", "namespace"), message, remedy, namespace),)
    return ()
