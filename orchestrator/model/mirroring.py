"""The facts about the mirroring of a pool, a RADOS namespace or a filesystem."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any


@dataclass(frozen=True, slots=True, kw_only=True)
class Mirrored:
    """The mirroring state of one pool, RADOS namespace or filesystem, as Ceph reports it.

    This covers only mirroring that the orchestrator has set up.

    - `checked`: when Ceph was asked
    - `token`: a digest of the token for peers; empty if its user is missing
    - `error`: why the other fields are unknown
    - `drifted`: the parts of our stored mirroring settings that are missing in Ceph
    - `lost_peers`: the Secrets whose peers Ceph no longer has
    - `info`, `summary`, `schedules`, `daemons`: as Ceph printed them, for the status
    """

    checked: str = ""
    token: str = ""
    error: str = ""
    drifted: tuple[str, ...] = ()
    lost_peers: tuple[str, ...] = ()
    info: Mapping[str, Any] = field(default_factory=dict)
    summary: Mapping[str, Any] = field(default_factory=dict)
    schedules: tuple[Mapping[str, Any], ...] = ()
    daemons: tuple[Mapping[str, Any], ...] = ()

    @property
    def images(self) -> int:
        """The number of mirrored images, or 0 if the number is unknown."""
        return sum((self.summary.get("states") or {}).values())
