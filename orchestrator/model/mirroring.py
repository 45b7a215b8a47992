"""The facts about the mirroring of a pool, a RADOS namespace or a filesystem."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any


@dataclass(frozen=True, slots=True, kw_only=True)
class Mirrored:
    """The mirroring state of one pool, RADOS namespace or filesystem, as Ceph reports it.

    This covers only mirroring that the orchestrator has set up.

    - `checked`: when Ceph was asked
    - `token`: a digest of the bootstrap token for peers; empty if the token's Ceph user is missing
    - `error`: why the state could not be read; the other fields are then unknown
    - `drifted`: mirroring settings that we applied earlier, but that are now missing in Ceph
    - `lost_peers`: for each peer that is now missing in Ceph, the name of the peer's Secret
    - `info`, `summary`, `schedules`, `daemons`: Ceph's output, for the resource's status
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
