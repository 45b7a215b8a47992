"""The fields of pools. Filesystems and object stores describe their pools with the same fields."""

import re
from collections.abc import Callable
from datetime import datetime, time
from typing import Annotated, Literal

from pydantic import AfterValidator, Field, WithJsonSchema

from orchestrator.model.spec.base import (
    Int32,
    Int64,
    Section,
    StringMap,
    limit_digits,
    matching,
    refuse,
    zero_means,
)
from orchestrator.model.spec.health import DaemonCheck

HOST = "host"
STRIPE_UNITS = ("4Ki", "16Ki", "64Ki", "256Ki", "1Mi")
COMPRESSION = ("none", "passive", "aggressive", "force")
_INTERVAL = re.compile("0*[1-9][0-9]*[dhm]?")


def _check_stripe_unit(value: str) -> str:
    if value not in STRIPE_UNITS:
        raise refuse(f"must be one of {', '.join(STRIPE_UNITS)}", "use one of them, or remove it")
    return value


def _check_not_negative(value: int) -> int:
    if value < 0:
        raise refuse("must be at least 0", "use 0 for no limit")
    return value


def _check_interval(value: str) -> str:
    if value and not _INTERVAL.fullmatch(value):
        raise refuse("must be a number of minutes, hours or days", "write 30m, 24h or 7d")
    return value


def _check_start_time(value: str) -> str:
    if value and not any(
        _is_parsable(value, parse) for parse in (time.fromisoformat, _time_of_timestamp)
    ):
        raise refuse("must be a time in the form of ISO 8601", "write it as 14:00:00-05:00")
    return value


def _time_of_timestamp(value: str) -> time:
    return datetime.fromisoformat(value).timetz()


def _is_parsable(value: str, parse: Callable[[str], time]) -> bool:
    try:
        parse(value)
    except ValueError:
        return False
    return True


StripeUnit = Annotated[
    str,
    AfterValidator(_check_stripe_unit),
    WithJsonSchema(
        {
            "anyOf": [{"type": "integer"}, {"type": "string"}],
            "enum": list(STRIPE_UNITS),
            "x-kubernetes-int-or-string": True,
        }
    ),
]
Amount = Annotated[Int64, AfterValidator(_check_not_negative)]
Chunks = Annotated[int, Field(ge=0)]
PositiveOrNone = Annotated[Int32, Field(ge=1)] | None


class HybridStorage(Section):
    """Puts the first copy on disks of one class, and all other copies on disks of another class."""

    primary_device_class: Annotated[str, Field(min_length=1)]
    secondary_device_class: Annotated[str, Field(min_length=1)]


class Replicated(Section):
    """The settings of a replicated pool. If `size` is 0, the section has no effect."""

    size: Annotated[int, Field(ge=0)]
    hybrid_storage: HybridStorage | None = None
    replicas_per_failure_domain: Annotated[int, Field(ge=1)] | None = None
    require_safe_replica_size: bool = False
    sub_failure_domain: Annotated[str, zero_means(HOST)] = HOST
    target_size_ratio: Annotated[float, Field(ge=0)] = 0.0


class ErasureCoded(Section):
    """How many data chunks and coding chunks there are.

    If both are 0, the section has no effect.
    """

    coding_chunks: Chunks
    data_chunks: Chunks
    algorithm: Literal["isa", "jerasure"] | None = None
    crush_num_failure_domains: PositiveOrNone = None
    crush_osds_per_failure_domain: PositiveOrNone = Field(
        default=None, alias="crushOSDsPerFailureDomain"
    )
    stripe_unit: StripeUnit | None = None


def _check_secret_name(value: str) -> str:
    if not re.fullmatch("[a-z0-9]([-.a-z0-9]*[a-z0-9])?", value):
        raise refuse("must be the name of a Secret", "use small letters, digits, - and .")
    return value


class Peers(Section):
    secret_names: tuple[Annotated[str, AfterValidator(_check_secret_name)], ...] = ()


class SnapshotSchedule(Section):
    interval: Annotated[str, AfterValidator(_check_interval)] = ""
    path: str = ""
    start_time: Annotated[str, AfterValidator(_check_start_time)] = ""


class Mirroring(Section):
    enabled: bool = False
    mode: Literal["pool", "image", "init-only"] | None = None
    peers: Peers = Peers()
    snapshot_schedules: tuple[SnapshotSchedule, ...] = ()


class Quotas(Section):
    """Limits for the data in a pool.

    If a field is missing, the pool keeps its present limit. The value 0 removes the limit.
    """

    max_bytes: Amount | None = None
    max_objects: Amount | None = None
    max_size: (
        Annotated[
            str,
            matching(
                r"[0-9]+(\.[0-9]*)?([KMGTPE]i|[kMGTPE])?",
                "must be a size",
                "write a number with an optional unit, such as 10Gi",
            ),
            AfterValidator(limit_digits),
        ]
        | None
    ) = None


class StatusCheck(Section):
    mirror: DaemonCheck = DaemonCheck()


class PoolSpec(Section):
    """The settings of any pool: replication or erasure coding, CRUSH placement, quotas and more."""

    application: str = ""
    compression_mode: Literal["none", "passive", "aggressive", "force", ""] = ""
    crush_root: str = ""
    device_class: str = ""
    enable_crush_updates: bool = False
    enable_rbd_stats: bool = Field(default=False, alias="enableRBDStats")
    erasure_coded: ErasureCoded = ErasureCoded(coding_chunks=0, data_chunks=0)
    failure_domain: Annotated[str, zero_means(HOST)] = HOST
    mirroring: Mirroring = Mirroring()
    parameters: StringMap = Field(default_factory=dict)
    quotas: Quotas = Quotas()
    replicated: Replicated = Replicated(size=0)
    status_check: StatusCheck = StatusCheck()

    @property
    def is_replicated(self) -> bool:
        return self.replicated.size > 0

    @property
    def is_erasure_coded(self) -> bool:
        return self.erasure_coded.data_chunks > 0 or self.erasure_coded.coding_chunks > 0


class BlockPoolSpec(PoolSpec):
    """The fields of a CephBlockPool.

    `name` is only for Ceph's built-in pools, such as `.mgr`. They need this field because
    Kubernetes does not allow a leading dot in `metadata.name`.
    """

    name: Literal[".rgw.root", ".nfs", ".mgr", ".nvmeof"] | None = None
