"""Describes all that the admin's files say: the CephCluster, its resources, Secrets and hosts.

A description maps the fields of an object to their digests. The mons store the descriptions
that were last applied, so that a run with outdated files does not undo another admin's edits.
"""

from collections.abc import Iterator, Mapping
from typing import Any

from orchestrator.kinds import known
from orchestrator.kinds.table import CHILDREN
from orchestrator.model import certificates, descriptions
from orchestrator.model.descriptions import CLUSTER, INVENTORY, Applied, Fields, digest, label
from orchestrator.model.facts import Facts
from orchestrator.model.objects import Child, Children, Objects
from orchestrator.model.plan import Reason
from orchestrator.planning.hosts import cluster_hosts
from orchestrator.shared.wording import join_limited

_KINDS = {kind.name: kind for kind in CHILDREN}


def of_files(objects: Objects, facts: Facts) -> dict[str, Fields]:
    """Return the description of each object, by its label."""
    cluster = objects.cluster
    fields_by_label: dict[str, Fields] = {
        CLUSTER: descriptions.of_spec(cluster.spec) | _of_annotations(cluster.annotations),
        INVENTORY: dict.fromkeys(_ceph_hosts(facts), "listed"),
    }
    for child in objects.children:
        fields = descriptions.of_spec(child.spec) | _of_annotations(child.annotations)
        fields_by_label[label(child.key)] = fields
    for name, values in known.secrets(facts).items():
        digests = {key: digest(value) for key, value in values.items()}
        fields_by_label[descriptions.secret_label(name)] = digests
    return fields_by_label


def _of_annotations(annotations: Mapping[str, str]) -> dict[str, str]:
    our_annotations = (name for name in annotations if name.startswith("ceph-orchestrator/"))
    return {f"annotation {name}": digest(annotations[name]) for name in our_annotations}


def _ceph_hosts(facts: Facts) -> Iterator[str]:
    """Yield the hosts that have had Ceph's daemons. Writers may differ in their other hosts."""
    recorded = facts.requests.applied.get(INVENTORY, Applied()).fields
    for host in cluster_hosts.drop_unrelated_hosts(facts).hosts.values():
        if host.daemons or host.name in recorded:
            yield host.name


def versions(objects: Objects, facts: Facts, deleted: Children = ()) -> dict[str, str]:
    """Return what an approval is tied to, by label: each spec, with the Secrets that it names.

    Annotations are left out, because some of them steer the work on an approved plan.
    """
    secrets = known.secrets(facts)
    cluster = objects.cluster

    def version(child: Child[Any]) -> str:
        names = sorted(_KINDS[child.key.kind].needed_secrets(child))
        digests = [secrets.get(name) for name in names]
        return digest([descriptions.of_spec(child.spec), child.uid, child.deleting, digests])

    dashboard = secrets.get(certificates.dashboard_secret_name(cluster.spec))
    return {
        CLUSTER: digest([descriptions.of_spec(cluster.spec), dashboard]),
        **{label(child.key): version(child) for child in (*objects.children, *deleted)},
    }


def conflicts(
    objects: Objects, facts: Facts, last_seen: Mapping[str, Applied]
) -> dict[str, Reason]:
    """Return, by label, why an object must be left as another writer has made it.

    `last_seen` has the applied descriptions as this writer last saw them.
    An outdated Secret or inventory holds back what uses it: a resource, or else the CephCluster.
    """
    direct_conflicts = {}
    for name, local_fields in of_files(objects, facts).items():
        applied = facts.requests.applied
        if undone := descriptions.undone_fields(
            local_fields, last_seen.get(name), applied.get(name)
        ):
            direct_conflicts[name] = _conflict(
                name, local_fields, last_seen[name], applied[name], undone
            )
    if not direct_conflicts:
        return {}
    used_by_no_resource = {
        name for name in direct_conflicts if name == INVENTORY or name.startswith("Secret/")
    }
    of_resources = {}
    for child in objects.children:
        secret_names = _KINDS[child.key.kind].needed_secrets(child)
        secret_labels = {descriptions.secret_label(name) for name in secret_names}
        for name in direct_conflicts.keys() & secret_labels:
            of_resources[label(child.key)] = direct_conflicts[name]
            used_by_no_resource.discard(name)
    of_cluster = (
        {CLUSTER: direct_conflicts[min(used_by_no_resource)]} if used_by_no_resource else {}
    )
    return {**of_cluster, **of_resources, **direct_conflicts}


def _conflict(
    name: str, local_fields: Fields, last_seen: Applied, current: Applied, undone: list[str]
) -> Reason:
    what = f"changed {join_limited(undone)} of" if current.fields else "deleted"
    files = (
        "are older"
        if local_fields == last_seen.fields
        else "have edits of their own, but would undo that"
    )
    text = (
        f"{current.by} has {what} the {name} at {current.at}. These files {files}, so it is left "
        "as it is. Get the newer files, or make these count with `orchestrator run --overwrite`"
    )
    return Reason(code="NewerFilesApplied", message=text)
