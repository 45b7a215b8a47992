"""Files as people keep them are read, or get a remedy that leads to what they meant."""

import json

import pytest
import yaml

from orchestrator.kinds.table import CHILDREN
from orchestrator.model.manifest import SpecError, parse_files


def resource_yaml(kind, spec, name="a", namespace="ceph"):
    """Return the YAML of a Rook resource. `spec` is the inside of a flow mapping."""
    return (
        f"apiVersion: ceph.rook.io/v1\nkind: {kind}\n"
        f"metadata: {{name: {name}, namespace: {namespace}}}\nspec: {{{spec}}}\n"
    )


def cluster_yaml(more=""):
    """Return the YAML of a valid CephCluster, with the spec fields in `more` added."""
    return resource_yaml(
        "CephCluster", f"storage: {{useAllNodes: true, useAllDevices: true}}, {more}"
    )


def store_yaml(gateway=""):
    """Return the YAML of a CephObjectStore, with these gateway fields added."""
    return resource_yaml("CephObjectStore", f"gateway: {{port: 80, {gateway}}}")


def parse_texts(**files):
    """Parse several files together. The argument `a=TEXT` is the file a.yaml."""
    named = {f"{name}.yaml": text for name, text in files.items()}
    return parse_files(named, source="all", kinds=CHILDREN)


def only_error(**files):
    """Return the message of the only error for which these files are refused."""
    with pytest.raises(SpecError) as caught:
        parse_texts(**files)
    (problem,) = caught.value.problems
    return str(problem)


def only_warning(**files):
    """Return the message of the only warning about these files."""
    (problem,) = parse_texts(**files).warnings
    return str(problem)


POOL = resource_yaml("CephBlockPool", "replicated: {size: 3}")
ALERT = "kind: PrometheusRule\nsummary: The disk of {{ $labels.ceph_daemon }} is gone\n"
TOPIC = resource_yaml(
    "CephBucketTopic",
    "objectStoreName: a, objectStoreNamespace: ceph, endpoint: {http: {uri: 'http://a'}}",
    name="uploads.raw",
)


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (POOL, "must be given together with its CephCluster; remedy: add the file"),
        ("resources: [a.yaml]", "remedy: give the output of `kustomize build`"),
        # "CephCluster" in fullwidth letters.
        ("kind: " + "".join(chr(ord(sign) + 0xFEE0) for sign in "CephCluster"), "did you mean"),
        ("cephBlockPools: []", "remedy: give the output of `helm template`"),
        (
            "service_type: rgw",
            "cephadm, which only `adopt -f` reads; remedy: write it as a CephObjectStore",
        ),
        ("service_type: ingress", "has no counterpart here"),
        (cluster_yaml() + POOL, "a.yaml:5: another object begins here, and the line --- before it"),
        (f"{ALERT}---\n{cluster_yaml('mon: {}, mon: {}')}", "a.yaml:7: has the key 'mon' a second"),
        (f"{ALERT}other: 1\n\tmore: 2\n", "a.yaml:4: is indented with a tab"),
        ("a: " + "[" * 1000 + "]" * 1000, "is nested more than 64 levels deep"),
    ],
    ids=lambda text: text[:20],
)
def test_a_file_alone(text, expected):
    assert expected in only_error(a=text)


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("service_type: osd", "remedy: write it as spec.storage"),
        (resource_yaml("CephFileSystem", ""), "remedy: did you mean CephFilesystem?"),
        (POOL.replace("kind:", "Kind:"), "kind: is required"),
        (POOL.replace("ceph.rook.io/", ""), "write apiVersion: ceph.rook.io/v1"),
        (POOL.replace("ceph.rook", "rook"), "write apiVersion: ceph.rook.io/v1"),
        ("resources: []\npatches: [{path: disks.yaml}]", "changes objects (patches)"),
        ("resources: []\nnamespace: other", "changes objects (namespace)"),
        ("kind: List\nitems: [pool.yaml]", "b.yaml:2: is not a Kubernetes object"),
        (cluster_yaml(), "is one of 2 CephClusters: ceph/a (a.yaml:1), ceph/a (line 1)"),
        (TOPIC, 'or set rgw_relaxed_topic_names: "true"'),
    ],
)
def test_what_is_refused_beside_a_cluster(text, expected):
    message = only_error(a=cluster_yaml(), b=text)

    assert message.startswith("b.yaml:")
    assert expected in message


@pytest.mark.parametrize(
    ("text", "end"),
    [
        ("service_type: mds", "write it as a CephFilesystem"),
        ("resources: [a.yaml]\nnamespace: ceph", "`kustomize build`"),
        (POOL.replace("3", "3, minSize: 1"), 'write parameters: {min_size: "1"} under spec'),
        (POOL.replace("3", "3, sizes: 1"), "remove it, or correct its name"),
        (store_yaml("maxInstances: 9"), "remove it, or correct its name"),
        (store_yaml("type: s3"), "remove it: Rook has dropped this field"),
        (store_yaml("zone: east"), "remove it, or correct its name"),
        (store_yaml("zone: {name: east}"), "zone belongs under spec: correct the indentation"),
        ("kind: ConfigMap\n---\n" * 100, "are ignored: ConfigMap (line 1, and 99 more)"),
    ],
    ids=lambda text: text[-20:],
)
def test_what_gets_a_warning(text, end):
    assert only_warning(a=cluster_yaml(), b=text).endswith(end)


def test_an_object_in_two_files_names_both():
    assert only_error(a=cluster_yaml(), b=POOL, c=POOL) == (
        'c.yaml:3: metadata.name: "a": names a second CephBlockPool; '
        "remedy: keep one, or rename one; the first is at b.yaml:1"
    )


def test_a_user_may_be_in_another_namespace_and_must_name_that_of_its_cluster():
    kind = "CephObjectStoreUser"
    right = resource_yaml(kind, "store: a, clusterNamespace: ceph", namespace="app")
    wrong = resource_yaml(kind, "store: a, clusterNamespace: rook", namespace="app")

    assert only_warning(a=cluster_yaml(), b=right, c=wrong).startswith(
        "c.yaml:4: spec: leads to the namespace rook, which has no CephCluster"
    )


def test_a_topic_may_have_dots_if_its_gateways_allow_them():
    on = "{rgw relaxed topic names: 'true'}"
    off = "{rgw relaxed topic names: 'false'}"
    relaxed = cluster_yaml(f"cephConfig: {{global: {on}}}")

    assert (
        len(parse_texts(a=cluster_yaml(), b=store_yaml(f"rgwConfig: {on}"), c=TOPIC).children) == 2
    )
    assert len(parse_texts(a=relaxed, b=store_yaml(), c=TOPIC).children) == 2
    assert "is refused by Ceph" in only_error(a=relaxed, b=store_yaml(f"rgwConfig: {off}"), c=TOPIC)


@pytest.mark.parametrize("between", ["", "\n"])
def test_json_objects_in_a_row_with_free_text(between):
    name = "Zoë\u00a0O\u2019Neil \U0001f469\u200d\U0001f4bb \\ud83d\\udc69"
    user = yaml.safe_load(resource_yaml("CephObjectStoreUser", "store: a"))
    user["spec"]["displayName"] = name
    text = between.join(
        json.dumps(resource, indent="\t") for resource in (yaml.safe_load(cluster_yaml()), user)
    )

    assert parse_texts(a=text).children[0].spec.display_name == name


def test_json_objects_keep_their_lines():
    objects = (cluster_yaml(), POOL.replace("3", "x"))
    text = "\n\n".join(json.dumps(yaml.safe_load(resource)) for resource in objects)

    assert only_error(a=text).startswith("a.yaml:3: spec.replicated.size")


def test_lists_may_be_nested_and_give_their_kind_to_their_items():
    item = {key: yaml.safe_load(POOL)[key] for key in ("metadata", "spec")}
    pools = {"apiVersion": "ceph.rook.io/v1", "kind": "CephBlockPoolList", "items": [item]}
    (pool,) = parse_texts(
        a=cluster_yaml(), b=json.dumps({"kind": "list", "items": [pools]})
    ).children

    assert (pool.key.kind, pool.source) == ("CephBlockPool", "b.yaml")
