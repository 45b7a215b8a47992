"""Builds the message about full OSDs and possible remedies, for the plan and the status."""

from orchestrator.model.facts import Cluster
from orchestrator.shared import wording

NAMED = 6
WAYS_OUT = "Add disks, delete data, or raise spec.storage.fullRatio a little to gain time"


def describe(cluster: Cluster | None) -> str:
    """Describe the full OSDs, or return "". As in Ceph, only OSDs that are up and in count."""
    full = [osd for osd in cluster.osds if osd.full and osd.up and osd.in_] if cluster else []
    if not (cluster and full):
        return ""
    names = wording.join_limited([f"osd.{osd.id} on {osd.host}" for osd in full], NAMED)
    ratio = f" (it is {cluster.full_ratios['full']:g} in Ceph)" if cluster.full_ratios else ""
    return f"no capacity is left in {names}, so the pools there take no writes. {WAYS_OUT}{ratio}"
