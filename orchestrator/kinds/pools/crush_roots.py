"""Chooses the CRUSH root for pools without `crushRoot`, from `storage.config.crushRoot`."""

from orchestrator.model.applications import redundancy
from orchestrator.model.facts import Cluster, Pool
from orchestrator.model.objects import Objects
from orchestrator.model.plan import Action, Change, ObjectPlan
from orchestrator.model.subjects import Noun, Subject
from orchestrator.planning.crush import topology
from orchestrator.shared.stored import DEFAULT_RULE

DEFAULT = topology.ROOT


def root_for_cluster(wanted: Objects) -> str:
    return topology.root(wanted.cluster.spec)


def root_for_pool(cluster_root: str, existing: Pool | None, cluster: Cluster | None) -> str:
    """Return the CRUSH root for a pool whose manifest sets none.

    An existing pool keeps its root, because only the pool's own manifest may move its data. Hosts
    are not moved to a cluster root that was set after they got their OSDs. If all OSDs are
    therefore still in the default root, new pools use that root too.
    """
    if cluster is None or cluster_root == DEFAULT:
        return cluster_root
    if existing and (rule := redundancy.find_rule(existing.rule, cluster)):
        return rule.root
    return DEFAULT if _roots_with_osds(cluster) == {DEFAULT} else cluster_root


def plan_default_rule(cluster_root: str, cluster: Cluster | None) -> ObjectPlan:
    """Point Ceph's default CRUSH rule to the cluster's root, if its own root has no OSDs.

    Pools that no manifest describes, such as `.mgr` and `.nfs`, use this rule. Their placement
    groups would otherwise never become active. The rule stays if a pool that uses it has data.
    """
    # Without the pools and their usage from `ceph df`, it is unknown whether data would move.
    if cluster is None or cluster.pools is None or "pools" not in cluster.df:
        return ObjectPlan()
    rule = redundancy.find_rule(DEFAULT_RULE, cluster)
    roots = _roots_with_osds(cluster)
    uses_default_root = rule is not None and rule.root == DEFAULT
    osds_are_elsewhere = DEFAULT not in roots and cluster_root in roots
    if not (uses_default_root and osds_are_elsewhere):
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


def _roots_with_osds(cluster: Cluster) -> set[str]:
    locations = (cluster.crush_hosts.get(osd.host, {}) for osd in cluster.osds)
    return {location["root"] for location in locations if location.get("root")}
