"""Each error in a filesystem or subvolume group must name its place in the manifest.

A kind's `error_rules` are the rules that reject a spec, and its `warnings` those that only warn.
`check_against_cluster` checks a spec against the CephCluster.
"""

import json

import pytest

from orchestrator.kinds import filesystems
from orchestrator.model.manifest import children
from orchestrator.model.manifest.checks import rule
from tests.fakes.clusters import make_ceph_cluster
from tests.unit.kinds.filesystems.test_filesystem_planning import FILESYSTEM_SPEC

ERASURE_CODED = {"erasureCoded": {"dataChunks": 2, "codingChunks": 1}}
COPIES = {"replicated": {"size": 3}}


def invalid_field_paths(kind, rules, spec):
    """Return the dotted path, below `spec`, of each field that breaks one of the rules."""
    violations = rule.apply(rules, kind.spec.model_validate_json(json.dumps(spec)), ())
    return [".".join(map(str, finding.path[1:])) for finding in violations]


@pytest.mark.parametrize(
    ("spec", "paths"),
    [
        ({}, []),
        ({"dataPools": [COPIES, {**ERASURE_CODED, "name": "wide"}]}, []),
        ({"dataPools": [ERASURE_CODED]}, ["dataPools.0.erasureCoded"]),
        ({"metadataPool": ERASURE_CODED}, ["metadataPool.erasureCoded"]),
        ({"dataPools": [{}]}, ["dataPools.0"]),
        ({"metadataPool": {}, "dataPools": []}, []),
        (
            {"dataPools": [{**COPIES, "name": "a"}, {**COPIES, "name": "a"}]},
            ["dataPools.0.name", "dataPools.1.name"],
        ),
        ({"preservePoolNames": True}, ["metadataPool.name", "dataPools.0.name"]),
    ],
    ids=["good", "wide", "first", "metadata", "nothing", "existing", "twice", "unnamed"],
)
def test_a_filesystem_that_ceph_would_refuse_is_refused(spec, paths):
    kind = filesystems.FILESYSTEM
    assert invalid_field_paths(kind, kind.error_rules, {**FILESYSTEM_SPEC, **spec}) == paths


def test_a_probe_may_run_any_command():
    probe = {"probe": {"exec": {"command": ["sh", "-c", "ask ${NAME} '{{ x }}'"]}}}
    server = {**FILESYSTEM_SPEC["metadataServer"], "livenessProbe": probe}
    raw = {
        "apiVersion": "ceph.rook.io/v1",
        "kind": "CephFilesystem",
        "metadata": {"name": "files", "namespace": "rook-ceph"},
        "spec": {**FILESYSTEM_SPEC, "metadataServer": server},
    }
    document = children.from_api_object(raw, filesystems.FILESYSTEM)
    child, problems, _ = children.parse_one(document, make_ceph_cluster())
    assert problems == ()
    assert child.spec.metadata_server.liveness_probe.probe.exec.command[2].startswith("ask ${NAME}")


def test_pools_that_are_named_by_their_place_are_told():
    """A data pool without a name is named after its index in the list, which gets a warning."""
    kind, pools = filesystems.FILESYSTEM, [{**COPIES, "name": "a"}, COPIES]
    assert invalid_field_paths(kind, kind.warnings, {**FILESYSTEM_SPEC, "dataPools": pools}) == [
        "dataPools.1.name"
    ]


def test_pools_in_a_stretch_cluster_have_four_copies():
    zones = [{"name": name, "arbiter": name == "a"} for name in "abc"]
    stretched = make_ceph_cluster(mon={"count": 5, "stretchCluster": {"zones": tuple(zones)}}).spec
    spec = filesystems.FILESYSTEM.spec.model_validate_json(json.dumps(FILESYSTEM_SPEC))
    paths = [
        finding.path for finding in filesystems.FILESYSTEM.check_against_cluster(spec, stretched)
    ]
    assert paths == [("metadataPool", "replicated", "size"), ("dataPools", 0, "replicated", "size")]


@pytest.mark.parametrize(
    ("pinning", "paths"),
    [({}, []), ({"export": 1}, []), ({"export": 1, "random": 0.5}, ["pinning"])],
    ids=["none", "one", "two"],
)
def test_a_group_is_pinned_in_one_way(pinning, paths):
    kind = filesystems.SUB_VOLUME_GROUP
    spec = {"filesystemName": "files", "pinning": pinning}
    assert invalid_field_paths(kind, kind.error_rules, spec) == paths
