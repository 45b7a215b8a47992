"""The Kubernetes `metadata` fields that we use. Other fields are ignored."""

import re
from typing import Annotated

from pydantic import ConfigDict, Field

from orchestrator.model import addon_requests, adoption, confirmations, new_fields, terms
from orchestrator.model.daemons import upgrade
from orchestrator.model.disks import pace
from orchestrator.model.manifest.mistakes.problems import ABSENT, Finding
from orchestrator.model.spec.base import Int64, Section, StringMap
from orchestrator.shared import kube_names

# A manifest without a namespace gets this namespace, as with kubectl.
DEFAULT_NAMESPACE = "default"

_CEPH_NAME = re.compile(r"[A-Za-z0-9][A-Za-z0-9_.-]*")
_MAX_NAME_LENGTH = 253
_MAX_NAMESPACE_LENGTH = 63


class Metadata(Section):
    model_config = ConfigDict(extra="ignore")

    annotations: StringMap = Field(default_factory=dict)
    deletion_timestamp: str = ""
    generation: Annotated[Int64, Field(ge=0)] = 1
    labels: StringMap = Field(default_factory=dict)
    name: str = ""
    namespace: str = ""
    uid: str = ""


def check_names(metadata: Metadata) -> tuple[Finding, ...]:
    """Check that a resource's name and namespace are valid DNS-1123 names.

    They must be valid because they become part of other names.
    """
    return (*_check_name(metadata.name), *_check_namespace(metadata.namespace))


def is_name_for_ceph_only(name: str) -> bool:
    """Return whether a name is invalid in Kubernetes, but safe in Ceph and on hosts."""
    safe = len(name) <= _MAX_NAME_LENGTH and _CEPH_NAME.fullmatch(name)
    return bool(safe) and not kube_names.VALID.fullmatch(name)


def keeps_ceph_name(metadata: Metadata) -> bool:
    """Return whether an annotation lets the resource have a name such as `my_pool`.

    Kubernetes would refuse such a name, but something that is adopted may have it in Ceph.
    """
    allowed = metadata.annotations.get(adoption.KEEP_NAME) == "true"
    return allowed and is_name_for_ceph_only(metadata.name)


def check_annotations(metadata: Metadata) -> tuple[Finding, ...]:
    """Check our annotations: for the upgrade pause, add-ons, backfill pace and other fsids."""
    annotations = metadata.annotations
    findings = list(_check_pause(metadata))
    for module in (addon_requests, confirmations, new_fields, pace, terms):
        for name, message, remedy in module.mistakes(annotations):
            path = ("metadata", "annotations", name)
            findings.append(Finding(path, message, remedy, annotations[name]))
    # This annotation lists the fsids of other clusters on the hosts, to allow a new one there.
    path = ("metadata", "annotations", confirmations.NEW_CLUSTER_DESPITE)
    remedy = "write its fsid; the message that refuses the new cluster shows it"
    message = "must be the fsid of another Ceph cluster"
    findings += [
        Finding(path, message, remedy, fsid) for fsid in confirmations.invalid_fsids(annotations)
    ]
    return tuple(findings)


def _check_pause(metadata: Metadata) -> tuple[Finding, ...]:
    value = metadata.annotations.get(upgrade.PAUSE_ANNOTATION, "false")
    if value in upgrade.PAUSE_VALUES:
        return ()
    path = ("metadata", "annotations", upgrade.PAUSE_ANNOTATION)
    message = f"must be one of {', '.join(upgrade.PAUSE_VALUES)}"
    return (Finding(path, message, 'write "true" to pause the upgrade now', value),)


def _check_name(name: str) -> tuple[Finding, ...]:
    path = ("metadata", "name")
    if not name:
        return (Finding(path, "is required", "add metadata.name", ABSENT),)
    if len(name) > _MAX_NAME_LENGTH or not kube_names.VALID.fullmatch(name):
        message = "must be a DNS name of lower-case letters, digits, dashes and dots"
        return (Finding(path, message, "begin and end it with a letter or a digit", name),)
    return ()


def _check_namespace(namespace: str) -> tuple[Finding, ...]:
    valid = len(namespace) <= _MAX_NAMESPACE_LENGTH and re.fullmatch(kube_names.PART, namespace)
    if namespace and not valid:
        message = "must be at most 63 lower-case letters, digits and dashes"
        remedy = "begin and end it with a letter or a digit"
        return (Finding(("metadata", "namespace"), message, remedy, namespace),)
    return ()
