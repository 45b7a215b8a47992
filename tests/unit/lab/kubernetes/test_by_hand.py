"""Test the lab code that replaces the operator when playbooks are run by hand."""

import zipfile

import pytest
import yaml

from lab.kubernetes import by_hand, operator_image
from lab.proc import LabError
from orchestrator.ansible.kubernetes.inventory import CONTAINER
from tests.contract.paths import ROOT

CLUSTER = {
    "metadata": {"name": "rook-ceph", "namespace": "rook-ceph", "uid": "u-1"},
    "spec": {"cephVersion": {"image": "ceph:20"}, "dataDirHostPath": "/var/lib/rook"},
}
SCENARIO = yaml.safe_load((ROOT / "molecule" / "kubernetes" / "molecule.yml").read_text())
VARIABLES = SCENARIO["provisioner"]["inventory"]["group_vars"]["all"]


def test_a_node_has_the_pod_of_its_job_for_as_long_as_it_is_wanted():
    """The pod is named like the node's OSD prepare Job, but is always restarted."""
    pod = by_hand.pod(CLUSTER, "node-1")

    assert pod["metadata"]["name"] == "rook-ceph-osd-prepare-node-1"
    assert pod["spec"]["restartPolicy"] == "Always"
    assert pod["spec"]["nodeSelector"] == {"kubernetes.io/hostname": "node-1"}
    assert pod["spec"]["containers"][0]["image"] == "ceph:20"


def test_it_belongs_to_no_daemon_and_to_no_job():
    """The pod must not have the operator's labels.

    With these labels, other code would mistake it for the pod of a daemon or a Job.
    """
    assert by_hand.pod(CLUSTER, "node-1")["metadata"]["labels"] == {"app": "by-hand"}


def test_the_scenario_names_the_pods_that_are_made():
    named = VARIABLES["ansible_kubectl_pod"].replace("{{ inventory_hostname }}", "node-1")
    assert named == by_hand.pod(CLUSTER, "node-1")["metadata"]["name"]
    assert VARIABLES["ansible_kubectl_container"] == CONTAINER


def test_only_the_collection_with_the_connection_is_unpacked(tmp_path, monkeypatch):
    wheel = tmp_path / "ansible-1-py3-none-any.whl"
    with zipfile.ZipFile(wheel, "w") as archive:
        archive.writestr("ansible_collections/kubernetes/core/MANIFEST.json", "{}")
        archive.writestr("ansible_collections/community/general/MANIFEST.json", "{}")
    monkeypatch.setattr(operator_image, "collections_wheel", lambda: wheel)
    files = by_hand.Files(tmp_path / "by-hand")

    by_hand.unpack_collection(files)

    unpacked = [path.relative_to(files.collections) for path in files.collections.rglob("*.json")]
    assert list(map(str, unpacked)) == ["ansible_collections/kubernetes/core/MANIFEST.json"]


def test_without_an_image_there_is_no_package_to_take_it_from(tmp_path, monkeypatch):
    """The wheel with the collections is missing until `load-operator` has built the image."""
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path))
    with pytest.raises(LabError, match="load-operator"):
        operator_image.collections_wheel()
