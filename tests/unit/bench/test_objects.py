"""Test which pools, clients and users the benchmark creates, and what it compares."""

from pathlib import Path
from types import SimpleNamespace

import yaml

from bench import objects
from orchestrator.kinds.table import CHILDREN
from orchestrator.model.manifest import parse_manifest


def test_each_ratio_has_its_own_floor(monkeypatch):
    """A floor is the time that a ratio divides by.

    Here a run takes 3 s plus 1 s for each new object, Ansible's ping 2 s, and the plain commands
    for a pool 8 s.
    """
    monkeypatch.setattr(objects._Site, "run", lambda _site, *more: 3.0 + len(more))
    monkeypatch.setattr(objects.orchestrator, "ping_seconds", lambda _lab: 2.0)

    first, *others = objects.measure(SimpleNamespace(lab=None, plain=lambda _script: 8.0))
    figures = {name: value for more in (first, *others) for name, value in more.items()}

    assert {name: value for name, value in figures.items() if name.endswith("ratio")} == {
        "unchanged_ratio": 1.5,
        "client_ratio": 2.0,
        "object_user_ratio": 2.0,
        "clients_50_ratio": 13.25,
        "pool_ratio": 0.5,
        "noop_many_ratio": 1.0,
    }


def test_the_manifest_has_the_cluster_and_every_object_so_far(tmp_path, monkeypatch):
    names_per_run: list[str] = []

    def run(command: str, manifest: Path, lab: None, state: str) -> float:
        assert (command, lab, state) == ("run", None, str(tmp_path))
        parsed = parse_manifest(manifest.read_text(), source="bench", kinds=CHILDREN)
        names_per_run.append(" ".join(child.key.name for child in parsed.children))
        return 1.5

    monkeypatch.setattr(objects.orchestrator, "seconds", run)
    site = objects._Site(type("Hosts", (), {"lab": None})(), tmp_path)
    site.run(objects.store())
    assert (
        site.run(*(make("one") for make in (objects.pool, objects.client, objects.object_user)))
        == 1.5
    )
    assert names_per_run == ["bench", "bench one one one"]


def test_the_demo_gets_a_thousand_users_and_a_hundred_exports():
    more = [document for run in objects.users_and_exports() for document in run]
    text = f"{objects.CLUSTER.read_text()}---\n{yaml.safe_dump_all([*objects.demo(), *more])}"
    children = parse_manifest(text, source="bench", kinds=CHILDREN).children
    assert [child.key.kind for child in children].count("CephObjectStoreUser") == 1001
    assert [len(child.spec.exports) for child in children if child.key.kind == "CephNFS"] == [100]
