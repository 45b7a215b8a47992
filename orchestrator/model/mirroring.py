"""The facts about the mirroring of a pool, a RADOS namespace or a filesystem."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any


@dataclass(frozen=True, slots=True, kw_only=True)
class Mirrored:
    """What Ceph says about one mirroring that we have set up.

    - `checked`: when Ceph was asked
    - `token`: a digest of the token for peers; empty if its user is missing
    - `error`: why the other fields are unknown
    - `drifted`: what Ceph lacks, compared with our record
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
        """How many images are mirrored. 0 if that is unknown."""
        return sum((self.summary.get("states") or {}).values())
