"""The extra queries that the cluster may get while facts are gathered."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence


@dataclass(frozen=True)
class ExtraQueries:
    """What to ask Ceph beyond the usual facts.

    - `osds`: the OSDs that wait for a restart, to check with `ok-to-stop`
    - `max_osds`: how many OSDs may restart at the same time
    - `grown`: whether to also find OSDs that are larger than their CRUSH weight
    - `thorough`: whether to read long lists completely, instead of a sample
    - `claimed`: store, bucket and user of each ObjectBucketClaim in Kubernetes
    - `only_claims`: the claims whose users and buckets are read; None for all
    - `question`: a what-if query about data placement; see the module ceph_host_info
    """

    osds: Sequence[int] = ()
    max_osds: int = 1
    grown: bool = False
    thorough: bool = False
    claimed: Sequence[tuple[str, str, str]] = ()
    question: Mapping[str, Any] | None = None
    only_claims: Sequence[str] | None = None


NO_EXTRA_QUERIES = ExtraQueries()
