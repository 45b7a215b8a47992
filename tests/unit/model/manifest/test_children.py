"""Test the objects in a manifest other than the CephCluster.

The tests cover which cluster an object belongs to, and when a mistake causes a refusal.

`CLUSTER_HEADER` has the three lines of the CephCluster default/my-cluster before its spec.
"""

import pytest

from orchestrator.kinds import pools
from tests.fakes.manifests import CLUSTER_HEADER, error_messages, parse_text

CLUSTER = f"{CLUSTER_HEADER}spec: {{storage: {{useAllNodes: true}}}}\n"
KINDS = [pools.BLOCK_POOL]


def pool_yaml(metadata, spec="{replicated: {size: 3}}", version="ceph.rook.io/v1"):
    """Return the YAML document of a CephBlockPool."""
    return f"---\napiVersion: {version}\nkind: CephBlockPool\nmetadata: {metadata}\nspec: {spec}\n"


def parse_with_cluster(*objects, **choice):
    """Parse `CLUSTER` and these documents. Return the keys of its resources, and the warnings."""
    parsed = parse_text("".join((CLUSTER, *objects)), kinds=KINDS, **choice)
    return [str(child.key) for child in parsed.children], [
        str(warning) for warning in parsed.warnings
    ]


def test_objects_in_the_clusters_namespace_belong_to_it_in_their_order():
    keys, warnings = parse_with_cluster(
        pool_yaml("{name: b}"), pool_yaml("{name: a, namespace: default}")
    )

    assert keys == ["CephBlockPool default/b", "CephBlockPool default/a"]
    assert warnings == []


def test_an_object_in_another_namespace_causes_a_warning():
    keys, (warning,) = parse_with_cluster(pool_yaml("{name: a, namespace: other}"))

    assert keys == []
    assert warning == (
        'f.yaml:8: metadata.namespace: "other": is not the namespace of a CephCluster: this '
        "CephBlockPool is ignored; remedy: write namespace: default"
    )


def test_an_object_of_another_cluster_in_the_file_belongs_to_that_one():
    other = CLUSTER.replace("my-cluster", "c, namespace: other")
    objects = (f"---\n{other}", pool_yaml("{name: a, namespace: other}"), pool_yaml("{name: b}"))

    assert parse_with_cluster(*objects, name="my-cluster") == (["CephBlockPool default/b"], [])
    assert parse_with_cluster(*objects, name="other/c") == (["CephBlockPool other/a"], [])


def test_two_objects_with_one_name_are_refused():
    (problem,) = error_messages(CLUSTER + pool_yaml("{name: a}") * 2, kinds=KINDS)

    assert problem.startswith('f.yaml:13: metadata.name: "a": names a second CephBlockPool')


def test_a_kind_with_the_same_name_in_another_api_group_is_ignored():
    keys, (warning,) = parse_with_cluster(pool_yaml("{name: a}", version="other.example/v1"))

    assert keys == []
    assert "objects of other kinds are ignored: CephBlockPool (line 6)" in warning


def test_another_version_of_our_api_group_is_a_mistake():
    (problem,) = error_messages(
        CLUSTER + pool_yaml("{name: a}", version="ceph.rook.io/v2"), kinds=KINDS
    )

    assert problem.startswith('f.yaml:6: apiVersion: "ceph.rook.io/v2": must be ceph.rook.io/v1')


@pytest.mark.parametrize(
    ("metadata", "spec", "problem"),
    [
        ("{name: A}", "{replicated: {size: 3}}", 'f.yaml:8: metadata.name: "A": must be a DNS'),
        ("{name: a}", "{replicated: {size: x}}", 'f.yaml:9: spec.replicated.size: "x": must be'),
        ("{name: a}", "text", 'f.yaml:9: spec: "text": must be a mapping of fields'),
    ],
)
def test_a_mistake_refuses_the_manifest(metadata, spec, problem):
    (refusal,) = error_messages(CLUSTER + pool_yaml(metadata, spec), kinds=KINDS)

    assert refusal.startswith(problem)
