"""The fields of a CephNFS's status, as Rook defines them."""

from orchestrator.model.crd.status import Condition, Key
from orchestrator.model.spec.base import Int64, Section


class Cephx(Section):
    daemon: Key = Key()


class NfsStatus(Section):
    cephx: Cephx = Cephx()
    conditions: tuple[Condition, ...] = ()
    observed_generation: Int64 = 0
    phase: str = ""
