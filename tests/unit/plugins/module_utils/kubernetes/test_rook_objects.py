"""Compares our objects with those that Rook 1.20.6 made for the same cluster on a real Kubernetes.

Each allowed difference is listed here with its reason. Everything else must be equal.

`ROOK_EXCERPTS` has an excerpt of each of Rook's objects. For a Deployment, `flags` are the daemon's
arguments, `variables` its environment, `steps` the names of the init containers, `folders` the
hostPath volumes, `node` the node selector, and `account` the ServiceAccount. `released` is imported
only to locate the JSON files.
"""

import json
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    cluster as kubernetes_cluster,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    desired as kubernetes_desired,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    identity as kubernetes_identity,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.clients import (
    csi as kubernetes_csi,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.clients import (
    slices as kubernetes_slices,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.pods import (
    mgr as kubernetes_mgr,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.pods import (
    mon as kubernetes_mon,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.pods import (
    rgw as kubernetes_rgw,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.pods import (
    services as kubernetes_services,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.pods import (
    versions as kubernetes_versions,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.updates import (
    adoption as kubernetes_adoption,
)

from orchestrator.ansible.kubernetes import jobs
from tests.fakes import released

ROOK_EXCERPTS: dict[str, Any] = json.loads(
    Path(released.__file__).with_name("rook_objects.json").read_text(encoding="utf-8")
)
IMAGE = "quay.io/ceph/ceph:v20"
CLUSTER = kubernetes_cluster.parse(
    {
        "metadata": {"name": "rook-ceph", "namespace": "rook-ceph", "uid": "u-1"},
        "spec": {"cephVersion": {"image": IMAGE}, "mgr": {"count": 2}},
    }
)
REALM = dict.fromkeys(("rgw_realm", "rgw_zonegroup", "rgw_zone"), "my-store")
GATEWAYS = {
    "type": "rgw",
    "id": "my.store.a",
    "settings": REALM,
    "object": {
        "kind": "CephObjectStore",
        "name": "my-store",
        "gateway": {"instances": 1, "port": 80, "secure_port": 0},
    },
}
MDS = {"type": "mds", "id": "myfs-a", "object": {"kind": "CephFilesystem", "name": "myfs"}}
MON = ROOK_EXCERPTS["deployments"]["rook-ceph-mon-a"]
OSD = ROOK_EXCERPTS["deployments"]["rook-ceph-osd-0"]
DETECTED = {"data": {"image": IMAGE, "stdout": "ceph version 20.2.4 (7f79) tentacle (stable)"}}


def argument_value(excerpt: dict[str, Any], name: str) -> str:
    """Return the value of the argument `--NAME=` in the excerpt of one of Rook's Deployments."""
    return next(
        argument.partition("=")[2]
        for argument in excerpt["flags"]
        if argument.startswith(f"--{name}=")
    )


def our_deployment(name: str) -> dict[str, Any]:
    """Build our counterpart of Rook's Deployment with this name."""
    builder = kubernetes_desired.Daemons(
        cluster=CLUSTER,
        fsid=argument_value(MON, "fsid"),
        node="node-2",
        mons={"a": argument_value(MON, "public-addr")},
        conf={"osd": {"crush_location": argument_value(OSD, "crush-location")}},
        programs={"activate": "print()", "watch-active": "print()"},
    )
    variables = OSD["variables"]
    osd_details = {
        "uuid": variables["ROOK_OSD_UUID"],
        "path": variables["ROOK_BLOCK_PATH"],
        "mode": "raw",
        "device_type": "hdd",
    }
    kind, daemon_id = name.removeprefix("rook-ceph-").split("-", 1)
    steps = [{"argv": ["activate"]}]
    daemon = {"type": kind, "id": daemon_id, "before_start": steps, "about": osd_details}
    built = builder.deployment({"rgw": GATEWAYS, "mds": MDS}.get(kind, daemon))
    labels = kubernetes_versions.labels(IMAGE, DETECTED)
    built["metadata"]["labels"].update(labels)
    return built


@pytest.fixture(params=list(ROOK_EXCERPTS["deployments"]))
def ours_and_rooks(request: pytest.FixtureRequest) -> tuple[dict[str, Any], dict[str, Any]]:
    """Return our Deployment and the excerpt of Rook's, once for each of Rook's Deployments."""
    return our_deployment(request.param), ROOK_EXCERPTS["deployments"][request.param]


def test_tools_that_look_for_rooks_labels_find_ours(ours_and_rooks) -> None:
    built, rooks = ours_and_rooks
    pod_labels = built["spec"]["template"]["metadata"]["labels"]
    assert comparable_labels(built["metadata"]["labels"]) == comparable_labels(rooks["labels"])
    assert comparable_labels(pod_labels) == comparable_labels(rooks["pod_labels"])
    assert "rook-version" in built["metadata"]["labels"]


def comparable_labels(labels: dict[str, str]) -> dict[str, str]:
    """Return the labels without the operator's version and the role of a mgr.

    The container that watches the mgr sets the role later.
    """
    return {key: value for key, value in labels.items() if key not in {"rook-version", "mgr_role"}}


def test_both_operators_can_use_each_others_deployments(ours_and_rooks) -> None:
    built, rooks = ours_and_rooks
    spec = built["spec"]["template"]["spec"]
    assert built["spec"]["selector"]["matchLabels"] == rooks["selector"]
    assert built["spec"]["strategy"] == rooks["strategy"]
    assert spec["serviceAccountName"] == rooks["account"]
    assert spec.get("nodeSelector", {}) == rooks["node"]
    steps = [step["name"] for step in spec["initContainers"]]
    assert steps == [step for step in rooks["steps"] if step in steps]
    folders = {
        volume["name"]: volume["hostPath"]["path"]
        for volume in spec["volumes"]
        if "hostPath" in volume
    }
    assert folders == {name: rooks["folders"][name] for name in folders}


def test_a_daemon_gets_the_same_arguments(ours_and_rooks) -> None:
    built, rooks = ours_and_rooks
    container = built["spec"]["template"]["spec"]["containers"][0]
    # A mgr finds its address by itself, because the pod network has only one.
    assert set(rooks["flags"]) - set(container["args"]) <= {"--public-addr=$(ROOK_POD_IP)"}
    ports = {port["name"]: port["containerPort"] for port in container.get("ports", [])}
    assert ports == rooks["ports"]


def test_rook_reads_the_same_of_an_osd() -> None:
    """The environment variables that Rook reads from an OSD's Deployment have Rook's values."""
    container = our_deployment("rook-ceph-osd-0")["spec"]["template"]["spec"]["containers"][0]
    variables = {
        variable["name"]: variable["value"] for variable in container["env"] if "value" in variable
    }
    read = ("NODE_NAME", "OSD_UUID", "OSD_ID", "BLOCK_PATH", "CV_MODE", "OSD_DEVICE_CLASS")
    names = [f"ROOK_{name}" for name in read]
    assert {name: variables[name] for name in names} == {
        name: OSD["variables"][name] for name in names
    }
    assert "ROOK_PVC_BACKED_OSD" not in variables


def test_services_lead_to_the_same_places() -> None:
    built = [
        kubernetes_mon.service(CLUSTER, "a"),
        *kubernetes_mgr.services(CLUSTER),
        *kubernetes_services.services(CLUSTER, "exporter"),
        kubernetes_rgw.service(CLUSTER.for_daemon(GATEWAYS), GATEWAYS),
    ]
    excerpts = {}
    for service in built:
        excerpts[service["metadata"]["name"]] = {
            "labels": service["metadata"]["labels"],
            "selector": service["spec"]["selector"],
            "ports": {port["name"]: port["port"] for port in service["spec"]["ports"]},
        }
    assert excerpts == ROOK_EXCERPTS["services"]


def test_secrets_and_maps_have_the_same_keys() -> None:
    mons = kubernetes_identity.MonMap()
    user = kubernetes_csi.user_secret_data("client.csi-rbd-node.1", "k")
    secrets = [
        *kubernetes_identity.identity_secrets(CLUSTER, "f", "m", "a"),
        kubernetes_identity.mon_host_secret(CLUSTER, mons),
        kubernetes_identity.secret(CLUSTER, "rook-csi-rbd-node", user),
    ]
    assert {
        secret["metadata"]["name"]: {"type": secret["type"], "keys": sorted(secret["data"])}
        for secret in secrets
    } == ROOK_EXCERPTS["secrets"]
    maps = [
        kubernetes_identity.endpoints_config_map(CLUSTER, mons),
        kubernetes_identity.override_config_map(CLUSTER),
        kubernetes_csi.config_map(CLUSTER, []),
    ]
    assert {
        config_map["metadata"]["name"]: sorted(config_map["data"]) for config_map in maps
    } == ROOK_EXCERPTS["config_maps"]


@pytest.mark.parametrize("entity", list(ROOK_EXCERPTS["keyrings"]))
def test_a_daemons_keyring_is_in_the_same_secret(entity: str) -> None:
    name = kubernetes_identity.keyring_name(entity)
    built = kubernetes_identity.keyring_secret(CLUSTER, name, "text")
    excerpt = {
        "name": built["metadata"]["name"],
        "type": built["type"],
        "keys": list(built["data"]),
    }
    assert excerpt == ROOK_EXCERPTS["keyrings"][entity]


def test_the_mgrs_budget_protects_the_same_pods() -> None:
    spec = {"mgr": {"count": 2}, "disruptionManagement": {"managePodBudgets": True}}
    (built,) = kubernetes_desired.budgets(replace(CLUSTER, spec=spec), {"mgr"}, "policy/v1")
    # Our selector has one more label, which Rook's pods have too.
    extra = built["spec"]["selector"]["matchLabels"].pop("rook_cluster")
    assert extra == ROOK_EXCERPTS["deployments"]["rook-ceph-mgr-a"]["pod_labels"]["rook_cluster"]
    assert {built["metadata"]["name"]: built["spec"]} == ROOK_EXCERPTS["budgets"]


def test_the_endpoint_slice_lists_the_same_mons() -> None:
    ((name, rooks),) = ROOK_EXCERPTS["slices"].items()
    mons = {
        mon: kubernetes_identity.Mon(name=mon, address=address, port=6789)
        for mon, address in zip("abc", rooks["addresses"], strict=True)
    }
    (built,) = kubernetes_slices.slices(CLUSTER, kubernetes_identity.MonMap(mons=mons), "v1")
    assert (built["metadata"]["name"], built["addressType"]) == (name, rooks["family"])
    assert built["metadata"]["labels"] == {**rooks["labels"], "rook_cluster": "rook-ceph"}
    assert {port["name"]: port["port"] for port in built["ports"]} == rooks["ports"]
    # Rook has one endpoint for all mons, but readers may use only an endpoint's first address.
    assert [endpoint["addresses"][0] for endpoint in built["endpoints"]] == rooks["addresses"]


def test_tools_find_the_job_that_prepares_osds() -> None:
    metadata = {"name": "rook-ceph", "namespace": "rook-ceph", "uid": "u-1"}
    built = jobs.job({"metadata": metadata}, "node-1")
    rooks = ROOK_EXCERPTS["jobs"][built["metadata"]["name"]]
    pod = built["spec"]["template"]
    # Our Job is deleted after its work, so it has no versions to show during an upgrade.
    labels = {key: value for key, value in rooks["labels"].items() if not key.endswith("-version")}
    assert built["metadata"]["labels"] == pod["metadata"]["labels"] == labels
    assert pod["spec"]["serviceAccountName"] == rooks["account"]
    assert pod["spec"]["nodeSelector"] == rooks["node"]
    (container,) = pod["spec"]["containers"]
    assert container["name"] == rooks["container"]
    assert container["envFrom"] == rooks["variables_from"]
    folders = {volume["name"]: volume["hostPath"]["path"] for volume in pod["spec"]["volumes"]}
    del folders["records"]  # our own notes on preparations that were cut off
    assert folders.items() <= rooks["folders"].items()


ROOK_DEPLOYMENTS = json.loads(
    Path(released.__file__).with_name("rook_deployments.json").read_bytes()
)
"""Rook's Deployments, without volumes and init containers.

The containers have an image and resources.
"""


@pytest.mark.parametrize("name", ROOK_DEPLOYMENTS)
def test_rooks_pods_are_adopted_without_a_restart_and_rook_finds_its_deployment_again(name):
    live = ROOK_DEPLOYMENTS[name]
    kind = name.split("-")[2]
    assert kubernetes_adoption.differences(live, our_deployment(name), kind) == []
    adopted = kubernetes_adoption.build_adopted_deployment(live, our_deployment(name), kind)
    assert adopted["spec"] == live["spec"]
    assert adopted["metadata"]["labels"] == live["metadata"]["labels"]
    assert adopted["metadata"]["annotations"].items() > live["metadata"]["annotations"].items()
