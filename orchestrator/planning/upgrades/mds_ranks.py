"""Decides whether the number of active MDS may change while an MDS has a health warning.

Ceph then requires a confirmation flag, even if the warning is muted or is about another filesystem.
We always confirm an increase, because after an upgrade the single MDS may warn merely from being
the only one. A decrease puts more load on an MDS that may be in trouble, so the user must first
accept the warning.
"""

from collections.abc import Iterator
from dataclasses import dataclass

from orchestrator.model.daemons.upgrade import Part, UpgradeBlocker
from orchestrator.model.facts import Cluster, DaemonType
from orchestrator.model.plan import Reason
from orchestrator.model.spec import CephClusterSpec
from orchestrator.planning.upgrades import health_checks, known_versions, releases


@dataclass(frozen=True, slots=True, kw_only=True)
class RankChange:
    """The present and the wanted `max_mds` of a filesystem.

    `accepted` is true if the manifest accepts all warnings. `increase_waits_for` says
    until when no rank may be added, such as "its new MDS serve"; it is empty if one may.
    """

    filesystem: str
    present: int
    wanted: int
    cluster: Cluster | None
    accepted: bool = False
    increase_waits_for: str = ""

    @property
    def is_postponed(self) -> bool:
        """Whether this is an increase that could give a rank to the wrong MDS."""
        return self.wanted > self.present and bool(self.increase_waits_for)

    @property
    def must_wait(self) -> bool:
        """Whether this is a decrease that must wait until the warnings end or are accepted.

        It waits only if a mon has a version that requires the confirmation flag.
        """
        if self.wanted >= self.present or not self._warnings:
            return False
        mons = releases.count_daemons_by_version(self.cluster, DaemonType.MON)
        return any(version in known_versions.GUARDED_MAX_MDS for version in mons)

    @property
    def needs_confirmation_flag(self) -> bool:
        """Whether `max_mds` changes now, so that we pass the confirmation flag."""
        return self.wanted != self.present and not (self.must_wait or self.is_postponed)

    def blocking_reasons(self) -> Iterator[Reason]:
        if self.must_wait:
            text = (
                f"filesystem {self.filesystem} does not go {self._description}; repair that, or "
                "accept it with `ceph health mute CODE`"
            )
            yield Reason(code="MdsUnhealthy", message=text, transient=True)

    def notices(self) -> Iterator[Reason]:
        if self.needs_confirmation_flag and self._warnings:
            text = f"filesystem {self.filesystem} goes {self._description}; moving metadata "
            yield Reason(code="MdsUnhealthy", message=f"{text}between ranks adds load for a while")

    @property
    def _warnings(self) -> list[str]:
        if self.accepted or self.cluster is None:
            return []
        return health_checks.mds_warnings(self.cluster)

    @property
    def _description(self) -> str:
        warnings = ", ".join(self._warnings)
        return f"from {self.present} to {self.wanted} active MDS while Ceph reports {warnings}"


def health_blockers(
    spec: CephClusterSpec, cluster: Cluster, part: Part
) -> Iterator[UpgradeBlocker]:
    """Yield a blocker while a filesystem may not go down to one rank, as an upgrade needs.

    `part.waiting` names the MDS daemons that still have the old version. Only filesystems in which
    one of them is active are checked.
    """
    for filesystem in cluster.filesystems or ():
        if any(f"mds.{name}" in part.waiting for name in filesystem.active):
            change = RankChange(
                filesystem=filesystem.name,
                present=filesystem.max_mds,
                wanted=1,
                cluster=cluster,
                accepted=health_checks.are_accepted(spec),
            )
            for reason in change.blocking_reasons():
                yield UpgradeBlocker(
                    code=reason.code, message=f"the upgrade waits: {reason.message}"
                )
