"""The fields of an ObjectBucketClaim and of its ObjectBucket."""

from typing import Annotated

from pydantic import Field, WithJsonSchema

from orchestrator.model.crd.status import Condition
from orchestrator.model.spec.base import Int32, Int64, Section, StringMap

FreeMap = Annotated[StringMap, WithJsonSchema({"type": "object"})]
"""A map of strings.

In the generated CRD, the map's values may have any type. Rook's CRDs allow that too.
"""


class ClaimSpec(Section):
    additional_config: FreeMap = Field(default_factory=dict)
    bucket_name: str = ""
    generate_bucket_name: str = ""
    object_bucket_name: str = ""
    storage_class_name: str = ""


class ClaimStatus(Section):
    conditions: tuple[Condition, ...] = ()
    observed_generation: Int64 = 0
    phase: str = ""


class Endpoint(Section):
    additional_config: FreeMap = Field(default_factory=dict)
    bucket_host: str = ""
    bucket_name: str = ""
    bucket_port: Int32 = 0
    region: str = ""
    sub_region: str = ""


class ObjectBucketSpec(Section):
    additional_state: FreeMap = Field(default_factory=dict)
    claim_ref: FreeMap = Field(default_factory=dict)
    endpoint: Endpoint = Endpoint()
    reclaim_policy: str = ""
    storage_class_name: str = ""
