"""The facts about a COSI driver or an NVMe-oF gateway in Kubernetes."""

from collections.abc import Mapping
from dataclasses import dataclass, field

from orchestrator.model.daemons.configured import Configured


@dataclass(frozen=True, slots=True, kw_only=True)
class Workload(Configured):
    """A Deployment that runs a program other than a Ceph daemon, such as the COSI driver.

    - `kind`, `owner`: the kind and the name of the resource that owns the Deployment
    - `record`: a hash of the settings that we last applied; `described` has them as texts
    - `held`: whether the Deployment has the label `do-not-reconcile`
    - `drifted`: the parts that are missing or were edited by hand
    - `problem`: why the pod is not ready; empty if the pod is ready
    """

    name: str
    kind: str
    owner: str
    record: str = ""
    described: Mapping[str, str] = field(default_factory=dict, hash=False)
    held: bool = False
    drifted: tuple[str, ...] = ()
    problem: str = ""

    @property
    def has_do_not_reconcile_label(self) -> bool:
        """Whether it has Rook's label `do-not-reconcile`, so that we must not change it."""
        return self.held
