"""Decides which pools export per-image RBD statistics to Prometheus, as Rook does."""

import re
from collections.abc import Iterator

from orchestrator.kinds.pools.spec import PoolSpec
from orchestrator.model.facts import Cluster
from orchestrator.model.plan import Action, Change
from orchestrator.model.subjects import Noun, Subject
from orchestrator.shared.stored import RBD_STATS_OPTION

SECTION = "mgr"


def state_to_set(name: str, spec: PoolSpec, cluster: Cluster | None) -> bool | None:
    """Return True to turn the pool's RBD statistics on, False for off, or None for no change.

    Always None if the CephCluster sets `rbd_stats_pools` in `cephConfig`.
    """
    if cluster and RBD_STATS_OPTION in cluster.owned.settings.get(SECTION, {}):
        return None
    pool_lists = (
        option.value
        for option in (cluster.config if cluster else ())
        if (option.section, option.name) == (SECTION, RBD_STATS_OPTION)
    )
    enabled_pools = re.split("[;, ]", next(pool_lists, ""))
    is_enabled = name in enabled_pools
    return None if spec.enable_rbd_stats == is_enabled else spec.enable_rbd_stats


def changes(name: str, enabled: bool | None) -> Iterator[Change]:  # noqa: FBT001 - three values
    """Yield the change that turns a pool's RBD statistics on or off.

    `enabled` is the new state. None means that there is no change.
    """
    if enabled is not None:
        reason = f"Prometheus gets {'those of each image' if enabled else 'none'}; no data moves"
        subject = Subject(Noun.POOL, name).part("statistics")
        yield Change(action=Action.SET, subject=subject, reason=reason)
