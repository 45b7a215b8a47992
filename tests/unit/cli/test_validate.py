"""`validate`, and the schema for editors."""

import json
from pathlib import Path

import jsonschema
import pytest
import yaml

from tests.fakes.commands import MANIFEST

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
    (tmp_path / "cluster.yaml").write_text(MANIFEST.replace("count: 3", mon))
    done = orchestrator("validate", "-f", "F", *words)
    assert (done.exit_code, text in done.output) == (code, True), done.output
    assert not (tmp_path / "state").exists()


@pytest.mark.parametrize(
    ("runtime", "code", "text"),
    [("podman", 0, "0 resources, 1 host\n"), ("podmann", 2, "write packages, podman or docker")],
)
def test_an_inventory_is_checked_without_ssh(orchestrator, tmp_path, runtime, code, text):
    host = {"ceph_runtime": runtime, "ansible_ssh_executable": "/bin/false"}
    (tmp_path / "hosts.yml").write_text(yaml.safe_dump({"all": {"hosts": {"one": host}}}))
    done = orchestrator("validate", "-f", "F", "-i", "I")
    assert (done.exit_code, text in done.output) == (code, True), done.output


def test_the_schema_takes_the_examples_and_marks_mistakes(orchestrator):
    schema = jsonschema.Draft7Validator(json.loads(orchestrator("validate", "--schema").stdout))

    def marked(text):
        return [x.json_path for one in yaml.safe_load_all(text) for x in schema.iter_errors(one)]

    assert [place for path in EXAMPLES.glob("*.yaml") for place in marked(path.read_text())] == []
    assert marked(MANIFEST.replace("count: 3", "count: many")) == ["$.spec.mon.count"]
    assert marked(MANIFEST.replace("count: 3", "cuont: 3")) == ["$.spec.mon"]
    assert marked(MANIFEST.replace("count: 3", "count: null")) == []


def test_a_node_that_the_inventory_lacks_is_named(orchestrator, tmp_path):
    cluster = yaml.safe_load(MANIFEST)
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
    (tmp_path / "cluster.yaml").write_text(f"{MANIFEST}\n---\n{yaml.safe_dump_all(more)}")
    done = orchestrator("validate", "-f", "F", "--strict")
    warning = f'blue: spec.blockPoolName: "{pool}" is no CephBlockPool of these files'
    assert (done.exit_code, warning in done.stderr) == (code, bool(code)), done.output
