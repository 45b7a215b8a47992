"""The facts about a COSI driver or an NVMe-oF gateway in Kubernetes."""

from dataclasses import dataclass


@dataclass(frozen=True, slots=True, kw_only=True)
class Workload:
    """A Deployment that runs a program other than a Ceph daemon, such as the COSI driver.

    - `kind`, `owner`: the kind and the name of the resource that it belongs to
    - `record`: a hash of the description that we last applied
    - `held`: whether it has the label `do-not-reconcile`
    - `drifted`: what is missing, or was edited by hand
    - `problem`: why its pod is not ready; empty if it is ready
    """

    name: str
    kind: str
    owner: str
    record: str = ""
    held: bool = False
    drifted: tuple[str, ...] = ()
    problem: str = ""
