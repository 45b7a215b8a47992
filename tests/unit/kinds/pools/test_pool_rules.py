"""Test the validation of CephBlockPools: defaults, errors and warnings.

In the manifest `f.yaml`, the CephCluster ends by line 5, and the pool's spec is on line 9.
"""

import pytest

from orchestrator.kinds import pools
from orchestrator.model import manifest
from tests.fakes.manifests import CLUSTER_HEADER

CLUSTER = f"{CLUSTER_HEADER}spec: {{storage: {{useAllNodes: true}}}}\n"
STRETCH = CLUSTER.replace(
    "spec: {",
    "spec: {mon: {count: 5, stretchCluster: {zones: [{name: a, arbiter: true}, {name: b}, "
    "{name: c}]}}, ",
)


def parse_pool(spec, cluster=CLUSTER):
    """Parse a manifest with this CephCluster and a CephBlockPool whose spec is this YAML text."""
    text = (
        f"{cluster}---\napiVersion: ceph.rook.io/v1\nkind: CephBlockPool\n"
        f"metadata: {{name: images}}\nspec: {spec}\n"
    )
    return manifest.parse_manifest(text, source="f.yaml", kinds=[pools.BLOCK_POOL])


def errors_or_warnings(spec, cluster=CLUSTER):
    """Return the mistakes in the pool, or else the warnings about it."""
    try:
        problems = parse_pool(spec, cluster).warnings
    except manifest.SpecError as error:
        problems = error.problems
    return [str(problem) for problem in problems if problem.line > 5]


def test_what_is_left_out_has_rooks_defaults():
    (pool,) = parse_pool("{replicated: {size: 3}}").children
    spec = pool.spec

    assert str(pool.key) == "CephBlockPool default/images"
    assert (spec.failure_domain, spec.crush_root, spec.device_class) == ("host", "", "")
    assert (spec.is_replicated, spec.is_erasure_coded) == (True, False)
    assert spec.replicated.sub_failure_domain == "host"
    assert spec.status_check.mirror.interval == "60s"
    assert (spec.name, spec.application, spec.quotas.max_size) == (None, "", None)


def test_empty_values_as_rook_stores_them_are_defaults():
    spec = (
        "{application: '', failureDomain: '', crushRoot: '', mirroring: {}, quotas: {}, "
        "erasureCoded: {codingChunks: 0, dataChunks: 0}, replicated: {size: 3}, "
        "statusCheck: {mirror: {}}}"
    )

    assert errors_or_warnings(spec) == []
    (pool,) = parse_pool(spec).children
    assert (pool.spec.failure_domain, pool.spec.crush_root) == ("host", "")


ERASURE_CODED = "erasureCoded: {dataChunks: 2, codingChunks: 1}"
REFUSED = [
    ("{}", "spec: says neither how many replicas nor how many chunks there are"),
    (
        "{replicated: {size: 0}}",
        "spec: says neither how many replicas nor how many chunks there are",
    ),
    (
        f"{{replicated: {{size: 3}}, {ERASURE_CODED}}}",
        "spec.erasureCoded: cannot stand beside replicated",
    ),
    ("{replicated: {size: -1}}", "spec.replicated.size: -1: must be at least 0"),
    ("{replicated: {}}", "spec.replicated.size: is required"),
    (
        "{replicated: {size: 1, requireSafeReplicaSize: true}}",
        "spec.replicated.size: 1: is not safe, and requireSafeReplicaSize is true",
    ),
    (
        "{failureDomain: zone, replicated: {size: 3, replicasPerFailureDomain: 2}}",
        (
            "spec.replicated.replicasPerFailureDomain: 2: must be smaller than replicated.size, "
            "which is 3, and divide it"
        ),
    ),
    (
        "{failureDomain: zone, replicated: {size: 2, replicasPerFailureDomain: 2}}",
        (
            "spec.replicated.replicasPerFailureDomain: 2: must be smaller than replicated.size, "
            "which is 2, and divide it"
        ),
    ),
    (
        "{replicated: {size: 4, replicasPerFailureDomain: 2}}",
        'spec.replicated.subFailureDomain: "host": must differ from failureDomain',
    ),
    (
        "{failureDomain: rack, replicated: {size: 3, subFailureDomain: rack}}",
        'spec.replicated.subFailureDomain: "rack": must differ from failureDomain',
    ),
    (
        "{replicated: {size: 3, hybridStorage: {primaryDeviceClass: ssd}}}",
        "spec.replicated.hybridStorage.secondaryDeviceClass: is required",
    ),
    (
        "{erasureCoded: {dataChunks: 1, codingChunks: 1}}",
        "spec.erasureCoded.dataChunks: 1: must be at least 2",
    ),
    (
        "{erasureCoded: {dataChunks: 2, codingChunks: 0}}",
        "spec.erasureCoded.codingChunks: 0: must be at least 1",
    ),
    (
        "{erasureCoded: {dataChunks: 2, codingChunks: 1, crushNumFailureDomains: 3}}",
        "spec.erasureCoded.crushOSDsPerFailureDomain: is required beside crushNumFailureDomains",
    ),
    (
        "{erasureCoded: {dataChunks: 2, codingChunks: 1, algorithm: lrc}}",
        "spec.erasureCoded.algorithm: \"lrc\": must be one of 'isa' or 'jerasure'",
    ),
    (
        "{erasureCoded: {dataChunks: 2, codingChunks: 1, stripeUnit: 8Ki}}",
        'spec.erasureCoded.stripeUnit: "8Ki": must be one of 4Ki, 16Ki, 64Ki, 256Ki, 1Mi',
    ),
    (f"{{name: .mgr, {ERASURE_CODED}}}", 'spec.name: ".mgr": is a pool of Ceph\'s own'),
    (
        "{name: images, replicated: {size: 3}}",
        "spec.name: \"images\": must be one of '.rgw.root', '.nfs', '.mgr'",
    ),
    (
        "{replicated: {size: 3}, parameters: {compression_mode: much}}",
        'spec.parameters.compression_mode: "much": must be one of none, passive, aggressive, force',
    ),
    (
        "{replicated: {size: 3}, mirroring: {enabled: true}}",
        "spec.mirroring.mode: is required when mirroring is enabled",
    ),
    (
        (
            "{replicated: {size: 3}, mirroring: {enabled: true, mode: image, "
            "snapshotSchedules: [{startTime: '14:00'}]}}"
        ),
        "spec.mirroring.snapshotSchedules[0].interval: is required beside startTime",
    ),
    (
        (
            "{replicated: {size: 3}, mirroring: {enabled: true, mode: image, "
            "snapshotSchedules: [{interval: 24h, startTime: noon}]}}"
        ),
        'spec.mirroring.snapshotSchedules[0].startTime: "noon": must be a time',
    ),
    (
        (
            "{replicated: {size: 3}, mirroring: {enabled: true, mode: image, "
            "snapshotSchedules: [{interval: daily}]}}"
        ),
        'spec.mirroring.snapshotSchedules[0].interval: "daily": must be a number of minutes',
    ),
    (
        "{replicated: {size: 3}, quotas: {maxSize: 10 GB}}",
        'spec.quotas.maxSize: "10 GB": must be a size',
    ),
    (
        "{replicated: {size: 3}, quotas: {maxObjects: -1}}",
        "spec.quotas.maxObjects: -1: must be at least 0",
    ),
    (
        "{replicated: {size: 3}, parameters: {pg_num: many}}",
        'spec.parameters.pg_num: "many": must be a whole number',
    ),
    (
        "{replicated: {size: 3}, parameters: {target_size_ratio: '50%'}}",
        'spec.parameters.target_size_ratio: "50%": must be a number',
    ),
]


@pytest.mark.parametrize(("spec", "problem"), REFUSED)
def test_a_mistake_is_named_once_with_its_place_and_remedy(spec, problem):
    (message,) = errors_or_warnings(spec)

    assert message.startswith(f"f.yaml:9: {problem}")
    assert "; remedy: " in message
    with pytest.raises(manifest.SpecError):
        parse_pool(spec)


WARNING_CASES = [
    (
        "{replicated: {size: 3}, compressionMode: force, parameters: {compression_mode: none}}",
        'spec.compressionMode: "force": has no effect beside parameters.compression_mode',
    ),
    (
        "{replicated: {size: 3, targetSizeRatio: .5}, parameters: {target_size_ratio: '.2'}}",
        "spec.replicated.targetSizeRatio: 0.5: has no effect beside parameters.target_size_ratio",
    ),
    (
        "{replicated: {size: 3}, quotas: {maxSize: 10Gi, maxBytes: 5}}",
        "spec.quotas.maxBytes: 5: has no effect beside quotas.maxSize",
    ),
    (
        f"{{{ERASURE_CODED}, mirroring: {{enabled: true, mode: image}}}}",
        "spec.mirroring: has no effect on an erasure coded pool",
    ),
    (
        "{replicated: {size: 3}, mirroring: {snapshotSchedules: [{interval: 24h}]}}",
        "spec.mirroring.snapshotSchedules: has no effect, as mirroring is not enabled",
    ),
    (
        (
            "{replicated: {size: 3}, "
            "mirroring: {enabled: true, mode: pool, peers: {secretNames: [a, b]}}}"
        ),
        "spec.mirroring.peers.secretNames: names several peers",
    ),
    (
        (
            "{replicated: {size: 3}, mirroring: {enabled: true, mode: pool, "
            "snapshotSchedules: [{interval: 24h, path: /a}]}}"
        ),
        'spec.mirroring.snapshotSchedules[0].path: "/a": has no effect',
    ),
    (
        "{replicated: {size: 3}, failureDomian: osd}",
        (
            'spec.failureDomian: "osd": is not a field of CephBlockPool: ignored; '
            "remedy: did you mean failureDomain?"
        ),
    ),
]


@pytest.mark.parametrize(("spec", "warning"), WARNING_CASES)
def test_what_has_no_effect_is_told_and_the_pool_is_one(spec, warning):
    """A field without effect gets one warning, and the pool is still accepted."""
    (message,) = errors_or_warnings(spec)

    assert message.startswith(f"f.yaml:9: {warning}")
    assert len(parse_pool(spec).children) == 1


@pytest.mark.parametrize(
    ("spec", "problem"),
    [
        ("{replicated: {size: 3}}", "spec.replicated.size: 3: must be 4 in a stretch cluster"),
        (f"{{{ERASURE_CODED}}}", "spec.erasureCoded: is not possible in a stretch cluster"),
    ],
)
def test_a_stretch_cluster_wants_two_copies_in_each_zone(spec, problem):
    (message,) = errors_or_warnings(spec, STRETCH)

    assert message.startswith(f"f.yaml:9: {problem}")
    assert errors_or_warnings("{replicated: {size: 4}}", STRETCH) == []


@pytest.mark.parametrize(
    "schedule",
    [
        "{interval: 24h, startTime: '14:00:00-05:00'}",
        "{interval: 30m}",
        "{interval: 7d, startTime: 2026-01-01T00:00:00Z}",
    ],
)
def test_a_schedule_as_ceph_takes_it(schedule):
    mirroring = f"{{enabled: true, mode: image, snapshotSchedules: [{schedule}]}}"

    assert errors_or_warnings(f"{{replicated: {{size: 3}}, mirroring: {mirroring}}}") == []
