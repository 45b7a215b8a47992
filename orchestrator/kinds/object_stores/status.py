"""The fields of a CephObjectStore's status, as Rook defines them.

The status schema in the CRD is generated from these models.
"""

from collections.abc import Mapping

from pydantic import Field

from orchestrator.model.crd.status import Condition, Key
from orchestrator.model.spec.base import Int32, Int64, Section


class Cephx(Section):
    daemon: Key = Key()


class Endpoints(Section):
    insecure: tuple[str, ...] = ()
    secure: tuple[str, ...] = ()


class ObjectStoreStatus(Section):
    cephx: Cephx = Cephx()
    conditions: tuple[Condition, ...] = ()
    endpoints: Endpoints = Endpoints()
    info: Mapping[str, str] = Field(default_factory=dict)
    message: str = ""
    observed_generation: Int64 = 0
    phase: str = ""
    replicas: Int32 = 0
    selector: str = ""


class SeenKey(Section):
    """A reference to a Secret that holds an S3 key of the user."""

    name: str = ""
    namespace: str = ""
    resource_version: str = ""
    uid: str = ""


class ObjectStoreUserStatus(Section):
    info: Mapping[str, str] = Field(default_factory=dict)
    keys: tuple[SeenKey, ...] = ()
    observed_generation: Int64 = 0
    phase: str = ""
