"""`validate`, and the schema for editors.

The fixture `orchestrator` runs the command. "F" and "I" stand for the paths of the manifest and the
inventory.
"""

import json
from pathlib import Path

import jsonschema
import pytest
import yaml

from tests.fakes import new_clusters
from tests.fakes.commands import CLUSTER_MANIFEST
from tests.fakes.new_clusters import with_annotations

EXAMPLES = Path(__file__).parents[3] / "examples"


@pytest.mark.parametrize(
    ("mon", "words", "code", "text"),
    [
        ("count: 3", (), 0, "valid: CephCluster "),
        ("count: many", (), 2, 'cluster.yaml:6: spec.mon.count: "many"'),
        ("cuont: 3", (), 0, "spec.mon.cuont"),
        ("cuont: 3", ("--strict",), 2, "spec.mon.cuont"),
        ("count: 3", ("--kubernetes",), 2, "spec.cephVersion.image"),
    ],
)
def test_a_manifest_needs_no_inventory(orchestrator, tmp_path, *, mon, words, code, text):
    (tmp_path / "cluster.yaml").write_text(CLUSTER_MANIFEST.replace("count: 3", mon))
    done = orchestrator("validate", "-f", "F", *words)
    assert (done.exit_code, text in done.output) == (code, True), done.output
    assert not (tmp_path / "state").exists()


@pytest.mark.parametrize(
    ("runtime", "code", "text"),
    [("podman", 0, "0 resources, 3 hosts\n"), ("podmann", 2, "write packages, podman or docker")],
)
def test_an_inventory_is_checked_without_ssh(orchestrator, tmp_path, runtime, code, text):
    host = {"ceph_runtime": runtime, "ansible_ssh_executable": "/bin/false"}
    hosts = dict.fromkeys(("one", "two", "three"), host)
    (tmp_path / "hosts.yml").write_text(yaml.safe_dump({"all": {"hosts": hosts}}))
    done = orchestrator("validate", "-f", "F", "-i", "I")
    assert (done.exit_code, text in done.output) == (code, True), done.output


def test_the_schema_takes_the_examples_and_marks_mistakes(orchestrator):
    schema = jsonschema.Draft7Validator(json.loads(orchestrator("validate", "--schema").stdout))

    def marked(text):
        """Return the JSON paths at which the YAML text violates the schema."""
        return [
            error.json_path
            for document in yaml.safe_load_all(text)
            for error in schema.iter_errors(document)
        ]

    assert [place for path in EXAMPLES.glob("*.yaml") for place in marked(path.read_text())] == []
    assert marked(CLUSTER_MANIFEST.replace("count: 3", "count: many")) == ["$.spec.mon.count"]
    assert marked(CLUSTER_MANIFEST.replace("count: 3", "cuont: 3")) == ["$.spec.mon"]
    assert marked(CLUSTER_MANIFEST.replace("count: 3", "count: null")) == []


def test_a_node_that_the_inventory_lacks_is_named(orchestrator, tmp_path):
    cluster = yaml.safe_load(CLUSTER_MANIFEST)
    cluster["spec"] |= {"mon": {"count": 1}, "mgr": {"count": 1}}
    cluster["spec"]["storage"] = {"useAllDevices": True, "nodes": [{"name": "on"}]}
    (tmp_path / "cluster.yaml").write_text(yaml.safe_dump(cluster))
    (tmp_path / "hosts.yml").write_text("all: {hosts: {one: {}}}")
    done = orchestrator("validate", "-f", "F", "-i", "I", "--strict")
    assert (done.exit_code, "storage.nodes names on, and the" in done.stderr) == (2, True)


@pytest.mark.parametrize(("pool", "code"), [("images", 0), ("imgaes", 2)])
def test_a_mistyped_parent_is_named(orchestrator, tmp_path, pool, code):
    specs = {
        ("CephBlockPool", "images"): {"replicated": {"size": 3}},
        ("CephBlockPoolRadosNamespace", "blue"): {"blockPoolName": pool},
    }
    more = [
        {"apiVersion": "ceph.rook.io/v1", "kind": kind, "spec": spec}
        | {"metadata": {"name": name, "namespace": "rook-ceph"}}
        for (kind, name), spec in specs.items()
    ]
    (tmp_path / "cluster.yaml").write_text(f"{CLUSTER_MANIFEST}\n---\n{yaml.safe_dump_all(more)}")
    done = orchestrator("validate", "-f", "F", "--strict")
    warning = f"RadosNamespaceWaits: namespace blue of pool {pool}: no CephBlockPool describes"
    assert (done.exit_code, warning in done.stderr) == (code, bool(code)), done.output


def test_a_mistake_is_named_with_its_file_and_code(orchestrator, tmp_path):
    store = with_annotations(new_clusters.store_manifest(port=80), virtual_address="192.0.2.100")
    pool = new_clusters.pool_manifest(erasureCoded={"dataChunks": 4, "codingChunks": 2})
    (tmp_path / "more.yaml").write_text(yaml.safe_dump_all([store, pool]))
    secrets = {"unused": {"key": "ENC[AES256_GCM,data:x]"}}
    hosts = {"vars": {"ceph_secrets": secrets}, "hosts": dict.fromkeys("abc")}
    (tmp_path / "hosts.yml").write_text(yaml.safe_dump({"all": hosts}))
    done = orchestrator("validate", "-f", "F", "-f", str(tmp_path / "more.yaml"), "-i", "I")
    assert (done.exit_code, done.stdout) == (2, "")
    assert "VirtualAddressRefused: CephObjectStore s3: " in done.stderr
    assert "SecretEncrypted: " in done.stderr
    assert f"Error: {tmp_path}/more.yaml: PoolImpossible: pool images needs 6 " in done.stderr


@pytest.mark.parametrize(
    "words",
    [
        "-f demo.yaml --strict -i ../inventory/example.yml",
        "-f cluster.yaml --strict",
        "-f cluster-kubernetes.yaml -f storage --kubernetes",
    ],
)
def test_the_examples_are_valid(orchestrator, monkeypatch, words):
    monkeypatch.chdir(EXAMPLES)
    done = orchestrator("validate", *words.split())
    assert done.exit_code == 0, done.output
