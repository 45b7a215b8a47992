"""Test which pools, clients and users the benchmark creates, and what it compares."""

from pathlib import Path

import yaml

from bench import objects
from orchestrator.kinds.table import CHILDREN
from orchestrator.model.manifest import parse_manifest


def test_the_ratios_are_to_plain_commands_and_to_runs_with_fewer_objects():
    seconds = {"pool": 6.0, "client": 3.0, "object_user": 4.0}
    plain = {"plain_pool": 3.0, "plain_client": 2.0, "plain_object_user": 1.0}
    runs = {"few_clients": 6.0, "unchanged": 2.0, "unchanged_many": 2.2}

    assert objects.ratios({**seconds, **plain, **runs}) == {
        "pool_ratio": 2.0,
        "client_ratio": 1.5,
        "object_user_ratio": 4.0,
        "clients_50_ratio": 2.0,
        "noop_many_ratio": 1.1,
        "pool_seconds": 6.0,
        "client_seconds": 3.0,
        "object_user_seconds": 4.0,
    }


def test_the_manifest_has_the_cluster_and_every_object_so_far(tmp_path, monkeypatch):
    read: list[str] = []

    def run(command: str, manifest: Path, lab: None, state: str) -> float:
        assert (command, lab, state) == ("run", None, str(tmp_path))
        found = parse_manifest(manifest.read_text(), source="bench", kinds=CHILDREN)
        read.append(" ".join(child.key.name for child in found.children))
        return 1.5

    monkeypatch.setattr(objects.orchestrator, "seconds", run)
    site = objects._Site(type("Hosts", (), {"lab": None})(), tmp_path)
    site.run(objects.store())
    assert site.run(*(make("one") for make in objects.KINDS.values())) == 1.5
    assert read == ["bench", "bench one one one"]


def test_the_demo_gets_a_thousand_users_and_a_hundred_exports():
    more = [document for run in objects.users_and_exports() for document in run]
    text = f"{objects.CLUSTER.read_text()}---\n{yaml.safe_dump_all([*objects.demo(), *more])}"
    children = parse_manifest(text, source="bench", kinds=CHILDREN).children
    assert [child.key.kind for child in children].count("CephObjectStoreUser") == 1001
    assert [len(child.spec.exports) for child in children if child.key.kind == "CephNFS"] == [100]
