"""Chooses the CRUSH root of pools that name none, from the cluster's `storage.config.crushRoot`."""

from orchestrator.model.applications import redundancy
from orchestrator.model.facts import Cluster, Pool
from orchestrator.model.objects import Objects
from orchestrator.model.plan import Action, Change, ObjectPlan
from orchestrator.model.subjects import Noun, Subject
from orchestrator.planning.crush import topology
from orchestrator.shared.stored import DEFAULT_RULE

DEFAULT = topology.ROOT


def of_cluster(wanted: Objects) -> str:
    return topology.root(wanted.cluster.spec)


def of_pool(cluster_root: str, existing: Pool | None, cluster: Cluster | None) -> str:
    """Return the root of a pool whose manifest names none.

    Only the pool's own manifest moves its data, so the cluster's root is for new pools alone.
    Hosts do not follow a root that was named after they got their OSDs, and then pools do not.
    """
    if cluster is None or cluster_root == DEFAULT:
        return cluster_root
    if existing and (rule := redundancy.find_rule(existing.rule, cluster)):
        return rule.root
    return DEFAULT if _with_osds(cluster) == {DEFAULT} else cluster_root


def plan_cephs_rule(cluster_root: str, cluster: Cluster | None) -> ObjectPlan:
    """Point Ceph's own rule to the cluster's root, if it points to one without OSDs.

    Pools that no manifest describes, such as `.mgr` and `.nfs`, use this rule. Their placement
    groups would never become active.
    """
    if cluster is None or cluster.pools is None or "pools" not in cluster.df:
        return ObjectPlan()
    rule, roots = redundancy.find_rule(DEFAULT_RULE, cluster), _with_osds(cluster)
    if rule is None or rule.root != DEFAULT or DEFAULT in roots or cluster_root not in roots:
        return ObjectPlan()
    if any(
        pool.rule == DEFAULT_RULE and redundancy.has_data(pool, cluster) for pool in cluster.pools
    ):
        return ObjectPlan()
    reason = f"{cluster_root} instead of {DEFAULT}, which has no OSDs for pools such as .mgr"
    subject = Subject(Noun.CRUSH_RULE, DEFAULT_RULE).part("root")
    change = Change(action=Action.SET, subject=subject, reason=reason)
    roles = {"pools": {"pools_rule_roots": {DEFAULT_RULE: cluster_root}}}
    return ObjectPlan(changes=(change,), roles=roles)


def _with_osds(cluster: Cluster) -> set[str]:
    return {cluster.crush_hosts.get(osd.host, {}).get("root", "") for osd in cluster.osds} - {""}
