"""The fields of a CephClient's status, as Rook defines them.

The status schema in the CRD is generated from these models.
"""

from collections.abc import Mapping

from pydantic import Field

from orchestrator.model.crd.status import Condition, Key
from orchestrator.model.spec.base import Int64, Section


class ClientStatus(Section):
    cephx: Key = Key()
    conditions: tuple[Condition, ...] = ()
    info: Mapping[str, str] = Field(default_factory=dict)
    observed_generation: Int64 = 0
    phase: str = ""
