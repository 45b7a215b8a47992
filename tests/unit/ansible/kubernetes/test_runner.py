"""Test which settings are passed to the programs that collect a cluster's facts.

A look is a fact gathering, which the runner's `_looker` does. `beside` runs a playbook that needs
no disks, and `overlay` is its inventory.
"""

from types import SimpleNamespace

import pytest

from orchestrator.ansible.arguments.variables import Variables
from orchestrator.ansible.kubernetes import ClusterRunner, inventory
from orchestrator.ansible.kubernetes.versions import Image
from tests.fakes.runners import make_cluster_runner

CLUSTER = {
    "metadata": {"name": "c1", "namespace": "rook-ceph"},
    "spec": {"csi": {"readAffinity": {"enabled": True}}},
}


@pytest.mark.parametrize(("version", "has_read_affinity"), [("20.2.0", False), ("20.2.1", True)])
def test_a_look_and_a_playbook_know_the_same_settings_for_drivers(
    monkeypatch, tmp_path, version, has_read_affinity
):
    """Both get the CephCluster without `readAffinity` on Ceph 20.2.0, and with it on 20.2.1."""
    captured = []
    real_runner = make_cluster_runner(tmp_path, lambda: CLUSTER)
    api = SimpleNamespace(secret=lambda _name: None, config_map=lambda _name: None)
    monkeypatch.setattr(ClusterRunner, "_api", api)
    image = Image(version=version)
    monkeypatch.setattr(real_runner, "_images", SimpleNamespace(detected=lambda: image))
    monkeypatch.setattr(real_runner, "_disks", SimpleNamespace(notes=dict))
    monkeypatch.setattr(real_runner, "_nodes", tuple)

    def look(request, _canceled):
        captured.append(request["cluster"])
        return {"hosts": {}, "cluster": None}

    monkeypatch.setattr(real_runner, "_looker", SimpleNamespace(look=look))
    runner = SimpleNamespace(
        run=lambda request_to_run, _callbacks: captured.append(request_to_run.overlay)
    )
    monkeypatch.setattr(real_runner, "_runner", runner)

    real_runner.gather_without_disks(lambda: False)
    real_runner.beside(
        Variables(playbook="objects.yml", targets=(), hosts={}, extra={}), lambda: False
    )

    cluster_for_facts, overlay = captured
    cluster_for_playbook = overlay["all"]["vars"]["daemon_cluster"]
    assert [
        ("readAffinity" in cluster["spec"]["csi"])
        for cluster in (cluster_for_facts, cluster_for_playbook)
    ] == [has_read_affinity, has_read_affinity]
    assert str(inventory.OPERATOR) in overlay["all"]["hosts"]


@pytest.mark.parametrize(("value", "thorough"), [("true", True), ("false", False)])
def test_an_annotation_makes_the_look_thorough(monkeypatch, tmp_path, value, thorough):
    metadata = {**CLUSTER["metadata"], "annotations": {"ceph-orchestrator/thorough": value}}
    runner = make_cluster_runner(tmp_path, lambda: {**CLUSTER, "metadata": metadata})
    last_request = {}
    monkeypatch.setattr(ClusterRunner, "_api", SimpleNamespace(secret=lambda _name: None))
    monkeypatch.setattr(
        runner, "_images", SimpleNamespace(detected=lambda: Image(version="20.2.1"))
    )
    monkeypatch.setattr(runner, "_disks", SimpleNamespace(notes=dict))
    monkeypatch.setattr(runner, "_nodes", tuple)

    def look(request, _canceled):
        last_request.update(request)
        return {"hosts": {}, "cluster": None}

    monkeypatch.setattr(runner, "_looker", SimpleNamespace(look=look))

    runner.gather_without_disks(lambda: False)

    assert last_request["thorough"] is thorough
