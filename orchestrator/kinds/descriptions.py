"""Describes all that the admin's files say: the CephCluster, its resources, Secrets and hosts."""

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
    return {
        CLUSTER: descriptions.of_spec(cluster.spec) | _of_annotations(cluster.annotations),
        INVENTORY: dict.fromkeys(_ceph_hosts(facts), "listed"),
        **{
            label(child.key): descriptions.of_spec(child.spec) | _of_annotations(child.annotations)
            for child in objects.children
        },
        **{
            descriptions.secret_label(name): {key: digest(value) for key, value in keys.items()}
            for name, keys in known.secrets(facts).items()
        },
    }


def _of_annotations(annotations: Mapping[str, str]) -> dict[str, str]:
    ours = (name for name in annotations if name.startswith("ceph-orchestrator/"))
    return {f"annotation {name}": digest(annotations[name]) for name in ours}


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
    secrets, cluster = known.secrets(facts), objects.cluster

    def version(child: Child[Any]) -> str:
        names = sorted(_KINDS[child.key.kind].needed_secrets(child))
        digests = [secrets.get(name) for name in names]
        return digest([descriptions.of_spec(child.spec), child.uid, child.deleting, digests])

    dashboard = secrets.get(certificates.dashboard_secret_name(cluster.spec))
    return {
        CLUSTER: digest([descriptions.of_spec(cluster.spec), dashboard]),
        **{label(child.key): version(child) for child in (*objects.children, *deleted)},
    }


def conflicts(objects: Objects, facts: Facts, seen: Mapping[str, Applied]) -> dict[str, Reason]:
    """Return, by label, why an object must be left as another writer has made it.

    An outdated Secret or inventory holds back what uses it: a resource, or else the CephCluster.
    """
    by_label = {
        name: _conflict(name, own, seen[name], facts.requests.applied[name], undone)
        for name, own in of_files(objects, facts).items()
        if (
            undone := descriptions.undone_fields(
                own, seen.get(name), facts.requests.applied.get(name)
            )
        )
    }
    unused = {name for name in by_label if name == INVENTORY or name.startswith("Secret/")}
    users = {}
    for child in objects.children if by_label else ():
        needed = map(descriptions.secret_label, _KINDS[child.key.kind].needed_secrets(child))
        for name in by_label.keys() & {*needed}:
            users[label(child.key)] = by_label[name]
            unused.discard(name)
    of_cluster = {CLUSTER: by_label[min(unused)]} if unused else {}
    return {**of_cluster, **users, **by_label}


def _conflict(name: str, own: Fields, seen: Applied, current: Applied, undone: list[str]) -> Reason:
    what = f"changed {join_limited(undone)} of" if current.fields else "deleted"
    files = "are older" if own == seen.fields else "have edits of their own, but would undo that"
    text = (
        f"{current.by} has {what} the {name} at {current.at}. These files {files}, so it is left "
        "as it is. Get the newer files, or make these count with `orchestrator run --overwrite`"
    )
    return Reason(code="NewerFilesApplied", message=text)
