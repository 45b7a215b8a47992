"""Test which document of a manifest is the cluster, and errors in the other documents.

`UP_TO_SPEC` has the first four lines of a CephCluster, up to `spec:`. `CLUSTER_HEADER` is
`UP_TO_SPEC` without the line `spec:`.
"""

import textwrap

import pytest

from tests.fakes.manifests import (
    CLUSTER_HEADER,
    UP_TO_SPEC,
    error_messages,
    parse_text,
    warning_messages,
)

METADATA = [
    ("{}", "metadata.name: is required"),
    ("{name: 7}", "metadata.name: 7: must be a string"),
    ("{name: My_Cluster}", 'metadata.name: "My_Cluster": must be a DNS name'),
    ("{name: " + "a" * 254 + "}", "metadata.name: "),
    ("{name: a, namespace: a.b}", 'metadata.namespace: "a.b": must be at most 63'),
    ("{name: a, annotations: {x: 1}}", "metadata.annotations.x: 1: must be a string"),
    (
        "{name: a, annotations: {ceph-orchestrator/new-cluster-despite: all}}",
        'metadata.annotations["ceph-orchestrator/new-cluster-despite"]: "all": must be the fsid',
    ),
    ("{name: a, generation: x}", 'metadata.generation: "x": must be an integer'),
    ("text", 'metadata: "text": must be a mapping of fields'),
]


@pytest.mark.parametrize(("metadata", "problem"), METADATA)
def test_wrong_metadata_is_refused(metadata, problem):
    text = f"apiVersion: ceph.rook.io/v1\nkind: CephCluster\nmetadata: {metadata}\nspec: {{}}\n"

    (refusal,) = error_messages(text)
    assert refusal.startswith(f"f.yaml:3: {problem}")
    assert "; remedy: " in refusal


DOCUMENTS = [
    ("", "f.yaml: holds no object: the file is empty"),
    ("# only a comment\n---\n---\n", "f.yaml: holds no object: the file is empty"),
    ("- a\n", "f.yaml:1: is not a Kubernetes object"),
    ("just text\n", "f.yaml:1: is not a Kubernetes object"),
    ("a: 1\n", "f.yaml:1: kind: is required"),
    ("kind: [x]\n", "f.yaml:1: kind: is required"),
    ("apiVersion: v1\nkind: Pod\n", 'f.yaml:2: kind: "Pod": is not a CephCluster'),
    (
        CLUSTER_HEADER.replace("CephCluster", "CephClutser") + "spec: {}\n",
        'f.yaml:2: kind: "CephClutser": is not a CephCluster; remedy: did you mean CephCluster?',
    ),
    (
        CLUSTER_HEADER.replace("io/v1", "io/v1beta1") + "spec: {}\n",
        (
            'f.yaml:1: apiVersion: "ceph.rook.io/v1beta1": must be ceph.rook.io/v1; '
            "remedy: write apiVersion: ceph.rook.io/v1"
        ),
    ),
    (CLUSTER_HEADER, "f.yaml:1: spec: is required; remedy: add spec"),
    (CLUSTER_HEADER + "spec: text\n", 'f.yaml:4: spec: "text": must be a mapping of fields'),
    (
        f"{CLUSTER_HEADER}spec: {{}}\n---\n{CLUSTER_HEADER.replace('my-', 'your-')}spec: {{}}\n",
        (
            "f.yaml:6: holds 2 CephClusters: default/my-cluster (line 1), default/your-cluster "
            "(line 6); remedy: choose one with --name"
        ),
    ),
    (
        f"{CLUSTER_HEADER}spec: {{}}\n---\n{CLUSTER_HEADER}spec: {{}}\n",
        (
            "f.yaml:6: holds 2 CephClusters: default/my-cluster (line 1), default/my-cluster "
            "(line 6); remedy: keep one of them"
        ),
    ),
    ("spec:\n\tmon: 3\n", "f.yaml:2: is indented with a tab"),
    (UP_TO_SPEC + "  mon: {count: 1, count: 2}\n", "f.yaml:5: has the key 'count' a second time"),
]


@pytest.mark.parametrize(("text", "problem"), DOCUMENTS)
def test_a_text_without_exactly_one_cluster_is_refused(text, problem):
    (refusal,) = error_messages(text)

    assert refusal.startswith(problem)
    assert "; remedy: " in refusal


TWO_CLUSTERS = (
    f"{CLUSTER_HEADER}spec: {{mon: {{count: 5}}}}\n---\n"
    f"{CLUSTER_HEADER.replace('my-', 'your-')}spec: {{mon: 1}}\n"
)


@pytest.mark.parametrize("name", ["my-cluster", "default/my-cluster"])
def test_one_of_several_clusters_is_selected_by_name_and_mistakes_in_others_do_not_matter(name):
    assert parse_text(TWO_CLUSTERS, name=name).cluster.spec.mon.count == 5


def test_a_name_that_no_cluster_has_is_refused():
    (refusal,) = error_messages(TWO_CLUSTERS, name="their-cluster")

    assert refusal.startswith(
        "f.yaml: holds no CephCluster named their-cluster; remedy: choose one of:"
    )


def test_objects_of_other_kinds_are_named_once():
    pool = "apiVersion: ceph.rook.io/v1\nkind: CephBlockPool\n"
    text = f"{pool}---\n{CLUSTER_HEADER}spec: {{storage: {{useAllNodes: true}}}}\n---\n{pool}"

    assert warning_messages(text) == [
        (
            "f.yaml:1: objects of other kinds are ignored: "
            "CephBlockPool (line 1), CephBlockPool (line 9)"
        )
    ]


def test_a_list_as_kubectl_writes_it_is_opened():
    text = "apiVersion: v1\nkind: List\nitems:\n" + textwrap.indent(
        UP_TO_SPEC + "  mon: {count: 5}\n", "  "
    ).replace("  api", "- api", 1)

    assert parse_text(text).cluster.spec.mon.count == 5
    (refusal,) = error_messages(text.replace("count: 5", "count: 12"))
    assert refusal.startswith("f.yaml:8: spec.mon.count: 12: must be at most 9")
