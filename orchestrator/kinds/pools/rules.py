"""Finds invalid combinations of a pool's fields, such as replication with erasure coding.

Rook refuses these combinations too. This module does not check that the failure domain and the
CRUSH root exist in the cluster.

A `Finding` has the path of a field, the message, the remedy and optionally the wrong value.
A `Rule` has a check and the fields that it reads, where `**` stands for all nested fields. The
check is skipped if one of these fields is invalid.
"""

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from typing import Any

from orchestrator.kinds.pools.spec import (
    COMPRESSION,
    BlockPoolSpec,
    PoolSpec,
    SnapshotSchedule,
    StatusCheck,
)
from orchestrator.model.formats.numbers import is_whole
from orchestrator.model.manifest.checks.rule import Rule
from orchestrator.model.manifest.mistakes.problems import Finding, Path
from orchestrator.model.spec import CephClusterSpec

_MIN_DATA_CHUNKS = 2
_MIN_CODING_CHUNKS = 1
_STRETCH_SIZE = 4
_INTEGER_PARAMETERS = frozenset({"min_size", "pg_num", "pg_num_max", "pg_num_min"})
_RATIO = re.compile(r"\+?([0-9]{1,20}(\.[0-9]{0,30})?|\.[0-9]{1,30})([eE][+-]?[0-9]{1,2})?")
_REDUNDANT_SIZES = tuple(map(str, range(2, 11)))


def _check_pool_type(spec: PoolSpec) -> Iterator[Finding]:
    """Require that a pool is either replicated or erasure coded, but not both."""
    has_erasure_fields = spec.is_erasure_coded or spec.erasure_coded.algorithm
    has_replica_fields = spec.is_replicated or spec.replicated.target_size_ratio > 0
    if has_erasure_fields and has_replica_fields:
        remedy = "keep one of them"
        yield Finding(("erasureCoded",), "cannot stand beside replicated", remedy)
    elif not spec.is_replicated and not spec.is_erasure_coded:
        remedy = "add replicated: {size: 3}, or erasureCoded"
        yield Finding((), "says neither how many replicas nor how many chunks there are", remedy)


def _check_chunk_counts(spec: PoolSpec) -> Iterator[Finding]:
    if not spec.is_erasure_coded:
        return
    coded = spec.erasure_coded
    for name, value, minimum in (
        ("dataChunks", coded.data_chunks, _MIN_DATA_CHUNKS),
        ("codingChunks", coded.coding_chunks, _MIN_CODING_CHUNKS),
    ):
        if value < minimum:
            path = ("erasureCoded", name)
            yield Finding(path, f"must be at least {minimum}", f"use {minimum} or more", value)


def _check_crush_field_pair(spec: PoolSpec) -> Iterator[Finding]:
    coded = spec.erasure_coded
    pair = {
        "crushNumFailureDomains": coded.crush_num_failure_domains,
        "crushOSDsPerFailureDomain": coded.crush_osds_per_failure_domain,
    }
    missing = [name for name, value in pair.items() if value is None]
    if len(missing) == 1:
        other = next(name for name in pair if name not in missing)
        path = ("erasureCoded", missing[0])
        yield Finding(path, f"is required beside {other}", f"add it, or remove {other}")


def _check_safe_size(spec: PoolSpec) -> Iterator[Finding]:
    if spec.replicated.size == 1 and spec.replicated.require_safe_replica_size:
        yield Finding(
            ("replicated", "size"),
            "is not safe, and requireSafeReplicaSize is true",
            "use 3, or set requireSafeReplicaSize to false to keep a single replica",
            1,
        )


def _check_size_parameter(spec: PoolSpec) -> Iterator[Finding]:
    """Require `parameters.size` to be from 2 to 10, or equal to `replicated.size`.

    So this parameter cannot bypass `requireSafeReplicaSize`.
    """
    size = spec.parameters.get("size")
    if spec.is_replicated and size not in {None, str(spec.replicated.size), *_REDUNDANT_SIZES}:
        remedy = "remove it, and use replicated.size"
        yield Finding(("parameters", "size"), "must be a number from 2 to 10", remedy, size)


def _check_numeric_parameters(spec: PoolSpec) -> Iterator[Finding]:
    """Require numbers for the parameters that we use to plan and create the pool."""
    for name, value in spec.parameters.items():
        path = ("parameters", name)
        text = value.strip()
        if name in _INTEGER_PARAMETERS and not is_whole(text):
            yield Finding(path, "must be a whole number", "write only digits", value)
        elif name == "target_size_ratio" and not _RATIO.fullmatch(text):
            yield Finding(path, "must be a number", 'write one such as "0.5"', value)


def _check_replicas_per_domain(spec: PoolSpec) -> Iterator[Finding]:
    size = spec.replicated.size
    per_domain = spec.replicated.replicas_per_failure_domain
    if size and per_domain and (size <= per_domain or size % per_domain):
        yield Finding(
            ("replicated", "replicasPerFailureDomain"),
            f"must be smaller than replicated.size, which is {size}, and divide it",
            "use 2 with a size of 4, or remove the field",
            per_domain,
        )


def _check_sub_failure_domain(spec: PoolSpec) -> Iterator[Finding]:
    """Refuse a `subFailureDomain` that is the same as `failureDomain`.

    Both fields default to `host`, and the defaults must stay valid. So the check runs in only
    two cases:

    - The manifest sets both fields.
    - `replicasPerFailureDomain` is above 1.
    """
    replicated = spec.replicated
    sub_domain = spec.replicated.sub_failure_domain
    has_several_per_domain = (replicated.replicas_per_failure_domain or 1) > 1
    both_are_set = (
        "sub_failure_domain" in replicated.model_fields_set
        and "failure_domain" in spec.model_fields_set
    )
    if sub_domain == spec.failure_domain and (has_several_per_domain or both_are_set):
        yield Finding(
            ("replicated", "subFailureDomain"),
            "must differ from failureDomain",
            "name a wider failureDomain, such as zone, or a narrower subFailureDomain",
            sub_domain,
        )


def _check_compression(spec: PoolSpec) -> Iterator[Finding]:
    mode = spec.parameters.get("compression_mode", "")
    if mode and mode not in COMPRESSION:
        path = ("parameters", "compression_mode")
        yield Finding(path, f"must be one of {', '.join(COMPRESSION)}", "use one of them", mode)


def _check_mirroring(spec: PoolSpec) -> Iterator[Finding]:
    mirroring = spec.mirroring
    if mirroring.enabled and mirroring.mode is None:
        path = ("mirroring", "mode")
        yield Finding(path, "is required when mirroring is enabled", "add mode: image")
    yield from check_schedules(mirroring.snapshot_schedules)


def check_schedules(schedules: Sequence[SnapshotSchedule]) -> Iterator[Finding]:
    for index, schedule in enumerate(schedules):
        if schedule.start_time and not schedule.interval:
            yield Finding(
                ("mirroring", "snapshotSchedules", index, "interval"),
                "is required beside startTime",
                "add interval: 24h",
            )


def _check_builtin_pool(spec: BlockPoolSpec) -> Iterator[Finding]:
    """Refuse erasure coding for a built-in pool such as `.mgr`. Only these set `spec.name`."""
    if spec.name and spec.is_erasure_coded:
        message = "is a pool of Ceph's own, which cannot be erasure coded"
        yield Finding(("name",), message, "use replicated instead of erasureCoded", spec.name)


def check_against_cluster(spec: PoolSpec, cluster: CephClusterSpec) -> Iterator[Finding]:
    """In a stretch cluster, require that a pool has 4 replicas (two in each data zone)."""
    if cluster.mon.stretch_cluster is None:
        return
    if spec.is_erasure_coded:
        message = "is not possible in a stretch cluster"
        yield Finding(("erasureCoded",), message, f"use replicated: {{size: {_STRETCH_SIZE}}}")
    elif spec.replicated.size != _STRETCH_SIZE:
        message = f"must be {_STRETCH_SIZE} in a stretch cluster"
        size = spec.replicated.size
        yield Finding(("replicated", "size"), message, f"use {_STRETCH_SIZE}", size)


def _warn_overridden_fields(spec: PoolSpec) -> Iterator[Finding]:
    """Warn about a field that is overridden by a newer field.

    For example, `maxBytes` has no effect if `maxSize` is also set.
    """
    for path, parameter, value in (
        (("compressionMode",), "compression_mode", spec.compression_mode),
        (("replicated", "targetSizeRatio"), "target_size_ratio", spec.replicated.target_size_ratio),
    ):
        if value and parameter in spec.parameters:
            message = f"has no effect beside parameters.{parameter}"
            yield Finding(path, message, "remove it", value)
    size = spec.replicated.size
    if size and spec.parameters.get("size", str(size)) != str(size):
        message = "has no effect beside parameters.size"
        yield Finding(("replicated", "size"), message, "remove parameters.size", size)
    if spec.quotas.max_size is not None and spec.quotas.max_bytes is not None:
        message = "has no effect beside quotas.maxSize"
        yield Finding(("quotas", "maxBytes"), message, "remove it", spec.quotas.max_bytes)


def _warn_ineffective_fields(spec: PoolSpec) -> Iterator[Finding]:
    mirroring = spec.mirroring
    replicated = spec.replicated
    if not mirroring.enabled and spec.status_check != StatusCheck():
        message = "has no effect, as mirroring is not enabled"
        yield Finding(("statusCheck",), message, "remove it")
    if replicated.hybrid_storage and (replicated.replicas_per_failure_domain or 1) > 1:
        path = ("replicated", "replicasPerFailureDomain")
        yield Finding(path, "has no effect beside hybridStorage", "remove one of them")
    if mirroring.enabled and spec.is_erasure_coded:
        message = "has no effect on an erasure coded pool"
        yield Finding(("mirroring",), message, "use replicated, or remove it")
    if mirroring.snapshot_schedules and not mirroring.enabled:
        message = "has no effect, as mirroring is not enabled"
        yield Finding(("mirroring", "snapshotSchedules"), message, "add enabled: true")
    if mirroring.peers.secret_names and not mirroring.enabled:
        message = "has no effect, as mirroring is not enabled"
        yield Finding(("mirroring", "peers"), message, "add enabled: true")
    elif len(mirroring.peers.secret_names) > 1:
        message = "names several peers, and a pool is mirrored only to the first"
        yield Finding(("mirroring", "peers", "secretNames"), message, "keep one")
    yield from warn_rbd_schedules(mirroring.snapshot_schedules)


def warn_rbd_schedules(schedules: Sequence[SnapshotSchedule]) -> Iterator[Finding]:
    for index, schedule in enumerate(schedules):
        if schedule.path:
            path = ("mirroring", "snapshotSchedules", index, "path")
            message = "has no effect: only a CephFilesystem has paths"
            yield Finding(path, message, "remove it", schedule.path)


def check_nested(
    pools: Iterable[tuple[Path, PoolSpec]], rules: Sequence[Rule[PoolSpec]]
) -> Iterator[Finding]:
    """Check the pools inside a filesystem or an object store.

    `pools` has pairs of a field path and a pool spec.
    """
    for path, pool in pools:
        for rule in rules:
            for finding in rule.check(pool):
                yield replace(finding, path=(*path, *finding.path))


def check_nested_against_cluster(
    pools: Iterable[tuple[Path, PoolSpec]], cluster: CephClusterSpec
) -> Iterator[Finding]:
    return check_nested(pools, (Rule(lambda pool: check_against_cluster(pool, cluster)),))


POOL_ERROR_RULES: tuple[Rule[PoolSpec], ...] = (
    Rule(_check_pool_type, ("replicated.**", "erasureCoded.**")),
    Rule(_check_chunk_counts, ("erasureCoded.**",)),
    Rule(_check_crush_field_pair, ("erasureCoded.**",)),
    Rule(_check_safe_size, ("replicated.**",)),
    Rule(_check_size_parameter, ("replicated.**", "parameters.**")),
    Rule(_check_numeric_parameters, ("parameters.**",)),
    Rule(_check_replicas_per_domain, ("replicated.**",)),
    Rule(_check_sub_failure_domain, ("replicated.**", "failureDomain")),
    Rule(_check_compression, ("parameters.**",)),
    Rule(_check_mirroring, ("mirroring.**",)),
)
"""The rules for every pool. They also apply to the pools of filesystems and object stores."""

ERROR_RULES: tuple[Rule[Any], ...] = (
    *POOL_ERROR_RULES,
    Rule(_check_builtin_pool, ("name", "erasureCoded.**")),
)
WARNINGS: tuple[Rule[PoolSpec], ...] = (
    Rule(_warn_overridden_fields),
    Rule(_warn_ineffective_fields),
)
