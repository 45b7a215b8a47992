"""Finds what is left of an upgrade, for `orchestrator status` and `orchestrator upgrade status`.

After the daemons comes the last stage: `require-osd-release` is raised, and the autoscaler gets
its flag back. No pause holds that stage.
"""

from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass, field, replace

from orchestrator.model.daemons.upgrade import Upgrade
from orchestrator.model.facts import Cluster, Facts
from orchestrator.model.spec import CephClusterSpec
from orchestrator.model.view import View
from orchestrator.planning.upgrades import autoscaler, directives, osd_release, releases
from orchestrator.planning.upgrades.releases import Version
from orchestrator.shared.wording import join_limited


@dataclass(frozen=True, slots=True, kw_only=True)
class Remainder:
    """What is left of an upgrade.

    - `running`: the number of daemons of each version
    - `upgrade`: the upgrade of the daemons, if it is planned or has begun
    - `last_stage`: what that stage has yet to do; empty until the daemons are done
    """

    running: Counter[Version] = field(default_factory=Counter)
    upgrade: Upgrade | None = None
    holds_autoscaler: bool = False
    last_stage: tuple[str, ...] = ()

    @property
    def is_mixed(self) -> bool:
        return len(self.running) > 1

    @property
    def is_unfinished(self) -> bool:
        return bool(self.upgrade or self.is_mixed or self.last_stage)


def find(spec: CephClusterSpec, facts: Facts) -> Remainder:
    view = View.of(facts)
    left = Remainder(
        running=releases.count_daemons_by_version(view.cluster, "overall"),
        upgrade=view.upgrade,
        holds_autoscaler=autoscaler.is_paused_by_us(view.cluster),
    )
    release = osd_release.pending_release(view.cluster)
    has_begun = left.is_mixed or left.holds_autoscaler
    if left.upgrade or not (has_begun or release):
        return left
    # The status is written from a view that no plan has marked.
    upgrade = directives.mark_daemons_for_upgrade(spec, view).upgrade
    if upgrade or left.is_mixed:
        return replace(left, upgrade=upgrade) if has_begun else left
    last_stage = [f"require-osd-release {release}"] if release else []
    if left.holds_autoscaler:
        last_stage.append(f"unset {autoscaler.FLAG}")
    return replace(left, last_stage=tuple(last_stage))


def last_stage_waits(view: View) -> Iterator[str]:
    """Say for each part of the last stage what it waits for."""
    if release := osd_release.pending_release(view.cluster):
        down = [f"osd.{osd.id}" for osd in osd_release.awaited_osds(view.cluster)]
        verb = "is" if len(down) == 1 else "are"
        state = f"waits until {join_limited(down)} {verb} up or out" if down else "is set next"
        yield f"require-osd-release {release} {state}"
    if autoscaler.is_paused_by_us(view.cluster):
        is_due = any(autoscaler.release_changes(view))
        state = "is unset next" if is_due else "stays until the versions of Ceph are known"
        yield f"{autoscaler.FLAG} {state}"


def is_ours(left: Remainder, cluster: Cluster) -> bool:
    """Return whether we have brought the daemons to their version. Another tool may have."""
    recorded = {
        releases.parse_version(name.partition("/")[0]) for name in cluster.requests.upgrade_times
    }
    return left.holds_autoscaler or any(version in recorded for version in left.running)
