"""Test the Deployment of an OSD, its resources and its restarts.

`osd()` and `mon()` return a Deployment, for the given CephCluster spec. The first argument of `osd`
adds scripts by path. `pod` returns a Deployment's pod spec.
"""

import hashlib
import json
import os
import subprocess
import time
from unittest.mock import ANY

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.pods import (
    osd as kubernetes_osd,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.pods import (
    pod as kubernetes_pod,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.pods.osd import (
    parse_crush_location,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.updates import (
    drift,
    renewal,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.shared import kube_names

from tests.fakes.deployments import FSID, cluster, mon, osd, pod
from tests.waiting import eventually


def test_our_program_guards_the_growth_and_restarts_no_osd_of_an_earlier_release():
    """Our script takes the place of ceph-bluestore-tool in expand-bluefs, without a new pod."""
    earlier_deployment, built = osd(), osd({"/x/ceph-osd-grow": "import os\n"})

    assert pod(earlier_deployment)["initContainers"][1]["command"] == ["ceph-bluestore-tool"]
    assert pod(built)["initContainers"][1]["command"] == ["python3", "-c", ANY]
    assert not renewal.needs_new_pod(drift.with_last_applied(earlier_deployment), built)
    assert renewal.pod_hash(earlier_deployment) == renewal.pod_hash(built)


def test_an_osds_deployment_is_like_rooks():
    built = osd()
    assert built["metadata"]["name"] == "rook-ceph-osd-3"
    assert built["spec"]["selector"]["matchLabels"] == {
        "app": "rook-ceph-osd",
        "ceph-osd-id": "3",
        "rook_cluster": "rook-ceph",
    }
    init_containers = pod(built)["initContainers"]
    assert [container["name"] for container in init_containers] == [
        "activate",
        "expand-bluefs",
        "chown-container-data-dir",
    ]
    assert init_containers[0]["command"] == ["python3", "-c", "print()"]
    assert init_containers[0]["args"] == ["--id=3"]
    labels = built["metadata"]["labels"]
    assert labels["topology-location-rack"] == "r1"
    assert labels["device-class"] == "ssd"
    assert labels["osd"] == "3"
    data = next(volume for volume in pod(built)["volumes"] if volume["name"] == "activate-osd")
    with_admin_keyring = []
    for container in (*init_containers, *pod(built)["containers"]):
        mount_paths = [mount["mountPath"] for mount in container["volumeMounts"]]
        if "/etc/ceph/admin-keyring-store/" in mount_paths:
            with_admin_keyring.append(container["name"])
    assert with_admin_keyring == ["activate"]
    assert data["hostPath"]["path"] == f"/var/lib/rook/rook-ceph/{FSID}_u-3"
    environment = {
        variable["name"]: variable.get("value") for variable in pod(built)["containers"][0]["env"]
    }
    assert environment["ROOK_OSD_UUID"] == "u-3"
    assert environment["ROOK_BLOCK_PATH"] == "/dev/sdb"
    assert environment["ROOK_CV_MODE"] == "raw"


def test_rook_can_activate_an_osd_on_volumes():
    """An OSD on LVM volumes must have the environment variables that Rook activates it with.

    ROOK_PVC_BACKED_OSD must be missing, because any value counts as true.
    """
    description = {"id": 3, "osd_uuid": "u-3", "path": "/dev/vg/osd-block-3", "before_start": []}
    description |= {
        "mode": "lvm",
        "metadata_device": "/dev/fast/db-3",
        "wal_device": "/dev/fast/wal-3",
    }
    description |= {"encrypted": "True", "device_class": "archive", "device_type": "hdd"}
    built = kubernetes_osd.deployment(cluster(), description, FSID, "node-1", {})
    environment = {
        variable["name"]: variable.get("value") for variable in pod(built)["containers"][0]["env"]
    }
    assert environment["ROOK_CV_MODE"] == "lvm"
    assert environment["ROOK_BLOCK_PATH"] == "/dev/vg/osd-block-3"
    assert environment["ROOK_METADATA_DEVICE"] == "/dev/fast/db-3"
    assert environment["ROOK_WAL_DEVICE"] == "/dev/fast/wal-3"
    assert "ROOK_PVC_BACKED_OSD" not in environment
    labels = built["metadata"]["labels"]
    assert (labels["encrypted"], labels["device-class"], labels["device-type"]) == (
        "true",
        "archive",
        "hdd",
    )
    status_map = kubernetes_osd.status_map(cluster(), "node-1", [description])
    (status,) = json.loads(status_map["data"]["status"])["osds"]
    assert (status["lv-mode"], status["encrypted"], status["wal-path"]) == (
        "lvm",
        True,
        "/dev/fast/wal-3",
    )


def test_a_change_of_restart_on_makes_new_pods():
    template = osd()["spec"]["template"]
    assert template["metadata"]["annotations"]["orchestrator.ceph.io/restart-on"]


def test_resources_of_a_device_class_come_first():
    built = osd(resources={"osd": {"limits": {"memory": "4Gi"}}, "osd-ssd": {"limits": {"cpu": 2}}})
    assert pod(built)["containers"][0]["resources"] == {"limits": {"cpu": 2}}


def test_node_names_of_any_length_keep_to_rooks_rule():
    assert kube_names.object_name("rook-ceph-osd-{}-status", "node-1") == (
        "rook-ceph-osd-node-1-status"
    )
    name = kube_names.object_name("rook-ceph-osd-{}-status", "n" * 60)
    assert name == "rook-ceph-osd-fb886b452111b2edc8985b277de18e68-status"


@pytest.mark.parametrize("node", ["Server1", "rack_1", "a.-b", "a-"])
def test_invalid_node_names_are_hashed_like_long_ones(node):
    hashed = hashlib.sha256(node.encode()).hexdigest()[:32]
    assert kube_names.object_name("local-device-{}", node) == f"local-device-{hashed}"
    assert kube_names.object_name("local-device-{}", node) == f"local-device-{hashed}"
    assert kube_names.job_name("prepare-{}", node) == f"prepare-{hashed}"


def test_the_status_map_of_a_node_is_like_rooks():
    description = {"id": 3, "osd_uuid": "u-3", "path": "/dev/sdb", "crush_location": "root=default"}
    config_map = kubernetes_osd.status_map(cluster(), "node-1", [description])
    assert config_map["metadata"]["name"] == "rook-ceph-osd-node-1-status"
    assert config_map["metadata"]["labels"]["status"] == "provisioning"
    status = json.loads(config_map["data"]["status"])
    assert status["status"] == "completed"
    assert status["osds"][0]["uuid"] == "u-3"
    assert status["osds"][0]["lv-mode"] == "raw"


def test_resources_of_a_node_replace_those_of_a_device_class():
    limits = {"limits": {"memory": "8Gi"}}
    nodes = [{"name": "node-2"}, {"name": "node-1", "resources": limits}]
    common = {"limits": {"cpu": 2, "memory": "4Gi"}, "requests": {"cpu": 1}}
    built = osd(storage={"nodes": nodes}, resources={"osd-ssd": common})
    assert pod(built)["containers"][0]["resources"] == {
        "limits": {"cpu": 2, "memory": "8Gi"},
        "requests": {"cpu": 1},
    }
    assert pod(osd(storage={"nodes": nodes}))["containers"][0]["resources"] == limits
    elsewhere = osd(storage={"nodes": [{"name": "node-2", "resources": limits}]})
    assert pod(elsewhere)["containers"][0]["resources"] == {}


@pytest.mark.parametrize(
    ("storage", "expected"),
    [
        ({"nodes": [{"name": "Node-1.example.com"}]}, "8Gi"),
        ({"nodes": [{"name": "node-1.other.example"}, {"name": "node-1"}]}, "9Gi"),
        ({"nodes": [{"name": "node-1"}], "useAllNodes": True}, None),
    ],
    ids=["full", "exact", "all-nodes"],
)
def test_a_node_may_be_named_in_short_or_in_full(storage, expected):
    nodes = [
        {**node, "resources": {"limits": {"memory": f"{8 + index}Gi"}}}
        for index, node in enumerate(storage["nodes"])
    ]
    resources = pod(osd(storage={**storage, "nodes": nodes}))["containers"][0]["resources"]
    assert (resources.get("limits") or {}).get("memory") == expected


FLAPPING = {"storage": {"flappingRestartIntervalHours": 2}}


def test_an_osd_that_flaps_may_pause():
    container = pod(osd(**FLAPPING))["containers"][0]
    assert container["command"][:2] == ["sh", "-c"]
    assert {"name": "FLAPPING_SECONDS", "value": "7200"} in container["env"]
    assert pod(osd())["containers"][0]["command"] == ["ceph-osd"]
    plain = kubernetes_pod.settings_hash(cluster(), "osd")
    assert kubernetes_pod.settings_hash(cluster(**FLAPPING), "osd") != plain
    assert kubernetes_pod.settings_hash(cluster(**FLAPPING), "mon") == kubernetes_pod.settings_hash(
        cluster(), "mon"
    )


@pytest.mark.parametrize(("program", "code", "seconds"), [("exit 0", 0, 1.0), ("exit 3", 3, 0.0)])
def test_the_pause_follows_only_an_end_without_an_error(tmp_path, program, code, seconds):
    script = pod(osd(**FLAPPING))["containers"][0]["command"][2]
    process, elapsed_seconds = start_osd_script(tmp_path, script, program)
    assert process.wait(timeout=20) == code
    assert elapsed_seconds() >= seconds


def test_a_pod_can_be_stopped_during_the_pause(tmp_path):
    script = pod(osd(**FLAPPING))["containers"][0]["command"][2]
    process, elapsed_seconds = start_osd_script(tmp_path, script, "echo up >up; exec sleep 30")
    eventually((tmp_path / "up").exists)
    process.terminate()
    process.wait(timeout=20)
    assert elapsed_seconds() < 20


def start_osd_script(folder, script, program):
    """Run the pod's script with `program` as a fake ceph-osd, and with a pause of one second.

    Return the process, and a function that gives the seconds since its start.
    """
    (folder / "ceph-osd").write_text(f"#!/bin/sh\n{program}\n")
    (folder / "ceph-osd").chmod(0o755)
    path = {"PATH": f"{folder}:{os.environ['PATH']}", "FLAPPING_SECONDS": "1"}
    start = time.monotonic()
    process = subprocess.Popen(["sh", "-c", script, "ceph-osd"], cwd=folder, env=path)
    return process, lambda: time.monotonic() - start


def test_only_osds_get_the_variables_of_rooks_configmap():
    wanted = [{"configMapRef": {"name": "rook-ceph-osd-env-override", "optional": True}}]
    containers = [*pod(osd())["initContainers"], *pod(osd())["containers"]]
    assert [
        container["name"] for container in containers if container.get("envFrom") == wanted
    ] == [
        "activate",
        "osd",
    ]
    assert not any("envFrom" in container for container in pod(mon())["containers"])


def test_osds_of_a_node_may_have_their_own_conf():
    node_conf_map = kubernetes_pod.conf_map_name("node-1", {"rook-config-override-node-1"})
    daemon = {
        "type": "osd",
        "id": "3",
        "osd_uuid": "u-3",
        "before_start": [],
        "conf_map": node_conf_map,
    }
    built = kubernetes_osd.deployment(cluster(), daemon, FSID, "node-1", {})
    assert kubernetes_pod.mounted_conf_map_name(pod(built)) == "rook-config-override-node-1"
    assert kubernetes_pod.mounted_conf_map_name(pod(osd())) == "rook-config-override"
    assert kubernetes_pod.conf_map_name("node-2", {node_conf_map}) == "rook-config-override"
    plain = {"volumes": [{"name": "rook-config-override", "configMap": {"name": "other"}}]}
    assert kubernetes_pod.mounted_conf_map_name(plain) == "other"
    assert kubernetes_pod.mounted_conf_map_name({}) == ""


def test_commas_and_semicolons_separate_the_levels_of_a_location():
    levels = parse_crush_location({"crush_location": "root=default,rack=r; host=a"})
    assert levels == {"root": "default", "rack": "r", "host": "a"}
