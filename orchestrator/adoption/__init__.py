"""Writes manifests that describe a running cluster, for `orchestrator adopt`.

Adopting a cluster must not change it. So this package computes a trial plan from the manifests:

- If the CephCluster manifest would cause a change, the adoption is refused.
- If another manifest would cause a change, for example to a pool, that manifest is left out.

This package does no I/O.
"""

from collections.abc import Collection
from dataclasses import dataclass

from orchestrator.adoption import addons, blockers, cluster_spec, notes, resources, trial
from orchestrator.adoption.cephadm import running
from orchestrator.adoption.documents import Document, as_yaml
from orchestrator.model.facts import Facts
from orchestrator.model.plan import Reason
from orchestrator.planning.hosts import cluster_hosts


@dataclass(frozen=True, slots=True, kw_only=True)
class Description:
    """The result of `describe`: the manifests and notes, or the reasons for a refusal."""

    manifests: str = ""
    notes: str = ""
    blockers: tuple[Reason, ...] = ()


def describe(
    gathered: Facts, *, name: str, take_options: bool = False, variables: Collection[str] = ()
) -> Description:
    """Return manifests and notes for a running cluster, or why it cannot be adopted.

    `variables` has the names of all variables in the Ansible inventory. With `take_options`,
    options from the hosts' ceph.conf are written into the CephCluster's `cephConfig`.
    """
    facts = cluster_hosts.drop_unrelated_hosts(gathered)
    cluster = gathered.cluster
    reasons = tuple(blockers.find_blockers(facts, take_options=take_options))
    if reasons or cluster is None:
        return Description(blockers=reasons)
    spec = cluster_spec.build_spec(facts, cluster, take_options=take_options)
    cluster_document = Document(
        kind="CephCluster", name=name, spec=spec, annotations=addons.cluster_annotations(facts)
    )
    others = resources.describe_resources(facts, cluster)
    if cluster.cephadm:
        cluster_document = running.with_placements(cluster_document, facts, cluster.cephadm)
        others = [running.with_placements(other, facts, cluster.cephadm) for other in others]
    if reasons := tuple(trial.cluster_blockers(cluster_document, gathered)):
        return Description(blockers=reasons)
    matching_resources, left_out = trial.keep_exact_resources(cluster_document, others, facts)
    return Description(
        manifests=as_yaml(cluster_document, *matching_resources),
        notes=notes.as_markdown(
            facts, cluster, (cluster_document, *matching_resources), left_out, variables
        ),
    )
