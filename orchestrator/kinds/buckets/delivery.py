"""Plans how applications get the address, the name and the keys of a claim's bucket.

Applications get these values as seven variables. In Kubernetes, a Secret and a
ConfigMap hold the variables. On hosts, a file holds them.

A `Binding` is what we have stored about the claim: its store, bucket, S3 user and address. Its
`file` is the digest that the file on hosts should have. `granted` means that the bucket existed
before the claim, and `own_user` is false if the claim names its S3 user in `bucketOwner`.

`context_of(claim)` has what was read from Kubernetes for the claim: its StorageClass, ConfigMap and
ObjectBucket, and whether its Secret has keys.
"""

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from typing import Any

from orchestrator.kinds.buckets import additional_config, names
from orchestrator.kinds.buckets.bindings import Binding, Claim, context_of
from orchestrator.model.daemons.daemon_types import DaemonType
from orchestrator.model.facts import Facts
from orchestrator.model.names import HostName
from orchestrator.model.plan import Action, Change, Reason
from orchestrator.model.subjects import Noun, Subject

HOSTS = "ceph-orchestrator/credentials-hosts"
"""The annotation of a claim that lists the hosts that get its file."""
FOLDER = "/etc/ceph/buckets"


@dataclass(frozen=True, slots=True, kw_only=True)
class Delivery:
    """The plan that gives applications the address, name and keys of one claim's bucket.

    - `objects`: in Kubernetes, the data for writing the Secret, ConfigMap and ObjectBucket
    - `files`: outside Kubernetes, the address, name and keys go into a file on hosts. Each host
      maps to True (write the file) or False (remove the file).
    """

    changes: tuple[Change, ...] = ()
    blocked: tuple[Reason, ...] = ()
    objects: Mapping[str, Any] | None = None
    files: Mapping[HostName, bool] = field(default_factory=dict)


def variables(binding: Binding) -> dict[str, str]:
    """Return the five `BUCKET_*` variables for applications. These variables are not secret."""
    return {
        "BUCKET_HOST": binding.host,
        "BUCKET_NAME": binding.bucket,
        "BUCKET_PORT": binding.port,
        "BUCKET_REGION": binding.region,
        "BUCKET_SUBREGION": "",
    }


def plan(
    claim: Claim, binding: Binding, facts: Facts, *, is_changing: bool, new_keys: bool = False
) -> Delivery:
    """Plan the Secret and ConfigMap of a claim in Kubernetes, or its file on hosts.

    `is_changing` is true if this run changes the bucket, the user or the endpoint.
    """
    if facts.platform.has_secrets:
        return _plan_objects(claim, binding, facts, is_changing=is_changing, new_keys=new_keys)
    return _plan_files(claim, binding, facts, is_changing=is_changing)


def plan_removal(claim: Claim, facts: Facts) -> Delivery:
    return _file_removals(claim, facts, wanted_hosts=())


def left_file_notices(claim: Claim, facts: Facts) -> tuple[Reason, ...]:
    """Name the hosts from which the file of a deleted claim cannot be removed.

    Any unreachable host may have it: nothing records which hosts the claim has asked for.
    """
    if facts.platform.has_secrets:
        return ()
    text = f"it is unreachable; if it has {_file_subject(claim)}, remove that file yourself"
    return tuple(
        Reason(code="BucketFileNotWritten", host=host.name, message=text)
        for host in facts.hosts.values()
        if not host.reachable
    )


def _plan_objects(
    claim: Claim, binding: Binding, facts: Facts, *, is_changing: bool, new_keys: bool
) -> Delivery:
    outdated = list(_outdated_kinds(claim, binding, new_keys=new_keys))
    changes = tuple(
        Change(
            action=Action.UPDATE if binding.ready else Action.CREATE,
            subject=names.subject(claim).part(kind),
            reason="it does not describe the bucket yet",
        )
        for kind in outdated
    )
    must_write = is_changing or bool(outdated)
    return Delivery(
        changes=changes,
        objects=_object_input(claim, binding, facts, outdated) if must_write else None,
    )


def _outdated_kinds(claim: Claim, binding: Binding, *, new_keys: bool) -> Iterator[str]:
    """Yield the kinds of the objects to write. "spec" is the claim's own `objectBucketName`."""
    context = context_of(claim)
    if new_keys or not context.has_keys:
        yield "Secret"
    wanted = variables(binding)
    if any(context.config_map.get(name) != wanted[name] for name in _COMPARED_VARIABLES):
        yield "ConfigMap"
    object_bucket = context.object_bucket
    if (
        not object_bucket
        or (object_bucket.host, object_bucket.port) != (binding.host, binding.port)
        or object_bucket.config != dict(claim.spec.additional_config)
        or object_bucket.phase != "Bound"
    ):
        yield "ObjectBucket"
    elif not claim.spec.object_bucket_name:
        yield "spec"


_COMPARED_VARIABLES = ("BUCKET_HOST", "BUCKET_NAME", "BUCKET_PORT")
"""The `BUCKET_*` variables that are compared to detect a change.

The region is left out, because different releases of Rook write different regions.
"""


def _object_input(
    claim: Claim, binding: Binding, facts: Facts, outdated: list[str]
) -> dict[str, Any]:
    """Return the input with which Ansible writes the claim's Kubernetes objects."""
    context = context_of(claim)
    default_provisioner = f"{facts.namespace}.{names.PROVISIONER}"
    provisioner = (
        context.storage_class.provisioner if context.storage_class else default_provisioner
    )
    return {
        "claim": names.qualified(claim),
        "uid": claim.uid,
        "label": provisioner.replace("/", "-")[: names.LONGEST_BUCKET].rstrip("-."),
        "outdated": outdated,
        "storage_class": binding.storage_class,
        "reclaim_policy": "Retain" if binding.retain else "Delete",
        "config": dict(claim.spec.additional_config),
        "additional_state": {
            "cephUser": binding.user,
            "objectStoreName": binding.store,
            "objectStoreNamespace": facts.namespace,
            "granted": str(binding.granted).lower(),
            **({} if binding.own_user else {additional_config.OWNER: binding.user}),
        },
    }


def _plan_files(claim: Claim, binding: Binding, facts: Facts, *, is_changing: bool) -> Delivery:
    wanted_hosts = _file_hosts(claim, facts)
    key = names.qualified(claim)
    reachable_hosts = [
        name for name in wanted_hosts if name in facts.hosts and facts.hosts[name].reachable
    ]
    file_digests = {name: facts.hosts[name].bucket_files.get(key) for name in reachable_hosts}
    outdated = [
        name for name, digest in file_digests.items() if not digest or digest != binding.file
    ]
    reason = f"applications read there how to reach bucket {binding.bucket}"
    removals = _file_removals(claim, facts, wanted_hosts)
    writes = (
        Change(
            action=Action.CREATE if file_digests[name] is None else Action.UPDATE,
            subject=_file_subject(claim),
            host=name,
            reason=reason,
        )
        for name in outdated
    )
    return Delivery(
        changes=(*writes, *removals.changes),
        blocked=tuple(
            _not_written_reason(claim, name, facts)
            for name in wanted_hosts
            if name not in reachable_hosts
        ),
        files={
            **dict.fromkeys(reachable_hosts if is_changing else outdated, True),
            **removals.files,
        },
    )


def _file_hosts(claim: Claim, facts: Facts) -> tuple[HostName, ...]:
    """Return the hosts that get the file with the bucket's address and keys.

    The default is the mon hosts, which already have the admin key.
    """
    if HOSTS in claim.annotations:
        host_names = re.split(r"[,\s]+", claim.annotations[HOSTS])
        return tuple(HostName(host_name) for host_name in dict.fromkeys(host_names) if host_name)
    mons = (host.name for host, _ in facts.daemons(DaemonType.MON) if host.reachable)
    return tuple(dict.fromkeys(mons))


def _file_removals(claim: Claim, facts: Facts, wanted_hosts: tuple[HostName, ...]) -> Delivery:
    """Plan to remove the claim's file from the reachable hosts outside `wanted_hosts`."""
    with_file = (
        host for host in facts.hosts.values() if names.qualified(claim) in host.bucket_files
    )
    hosts = [host.name for host in with_file if host.reachable and host.name not in wanted_hosts]
    reason = "the OBC does not ask for it there"
    return Delivery(
        changes=tuple(
            Change(action=Action.REMOVE, subject=_file_subject(claim), host=name, reason=reason)
            for name in hosts
        ),
        files=dict.fromkeys(hosts, False),
    )


def _not_written_reason(claim: Claim, host: HostName, facts: Facts) -> Reason:
    why = "it is unreachable" if host in facts.hosts else "the inventory has no such host"
    text = f"{_file_subject(claim)} is not written: {why}"
    return Reason(code="BucketFileNotWritten", host=host, message=text)


def _file_subject(claim: Claim) -> Subject:
    return Subject(Noun.FILE, f"{FOLDER}/{names.qualified(claim)}.env")
