"""The COSI driver and NVMe-oF gateways of docs/cosi-and-nvmeof.md.

The lab does not have their images. So the pods first fit no node, and then run the image `pause`.
The container that prepares a gateway is the real one. The tests follow each other.

`ceph_site` is the example's running cluster.
"""

import configparser
import json
from collections.abc import Iterator
from typing import Any

import pytest
import yaml

from lab.kubernetes.pods import PAUSE
from tests import guides
from tests.kubernetes.site import Site
from tests.waiting import eventually

pytestmark = [
    pytest.mark.kubernetes,
    pytest.mark.long,
    pytest.mark.usefixtures("lab", "site_with_workloads"),
]

DRIVER, GATEWAYS = "cephcosidriver/ceph-cosi-driver", "cephnvmeofgateway/blocks"
A, B = "rook-ceph-nvmeof-blocks-a", "rook-ceph-nvmeof-blocks-b"
# The pool and the gateway group, as `ceph nvme-gw` takes them.
GROUP = ("nvmeof", "group-a")
NOWHERE = {
    "nodeAffinity": {
        "requiredDuringSchedulingIgnoredDuringExecution": {
            "nodeSelectorTerms": [{"matchExpressions": [{"key": "no-node", "operator": "Exists"}]}]
        }
    }
}


@pytest.fixture(scope="module")
def site_with_workloads(ceph_site: Site) -> Iterator[None]:
    """Apply the guide's manifests with a placement that fits no node. Remove them at the end."""
    documents = guides.manifests_in_page("cosi-and-nvmeof.md")
    for document in documents:
        if document["kind"] != "CephBlockPool":
            document["spec"]["placement"] = NOWHERE
    text = yaml.safe_dump_all(documents)
    ceph_site.kubectl("apply", "--filename", "-", stdin=text)
    yield
    ceph_site.kubectl("delete", DRIVER, GATEWAYS, "--ignore-not-found")
    for name in registered_gateways(ceph_site):
        ceph_site.toolbox("ceph", "nvme-gw", "delete", name, *GROUP)
    ceph_site.kubectl("delete", "--ignore-not-found", "--filename", "-", stdin=text)
    ceph_site.wait_until_healthy()


def registered_gateways(site: Site) -> list[str]:
    """Return the ids of the gateways that Ceph knows in the group."""
    shown = site.ceph("nvme-gw", "show", *GROUP)
    return sorted(gateway["gw-id"] for gateway in shown.get("Created Gateways:", ()))


def patch_spec(site: Site, name: str, **spec: Any) -> None:
    site.kubectl("patch", name, "--type", "merge", "--patch", json.dumps({"spec": spec}))


def until_status(site: Site, name: str, phase: str, words: str = "") -> None:
    """Wait until the object has this phase, and `words` in its conditions.

    The phase Ready counts only for the object's current generation.
    """

    def reached(found: dict[str, Any]) -> bool:
        status = found.get("status") or {}
        current = status.get("observedGeneration") == found["metadata"]["generation"]
        has_words = words in json.dumps(status.get("conditions"))
        return status.get("phase") == phase and has_words and (current or phase != "Ready")

    eventually(
        lambda: site.get(name), until=reached, describe=lambda one: one.get("status"), pause=1
    )


def pod_of(site: Site, deployment: str) -> dict[str, Any]:
    """Return the pod spec in a Deployment's template."""
    return dict(site.get(f"deployment/{deployment}")["spec"]["template"]["spec"])


def workload_objects(site: Site) -> list[str]:
    """Return `KIND NAME` for each Deployment, Service and ConfigMap of driver and gateways."""
    selector = "app in (rook-ceph-nvmeof,ceph-cosi-driver)"
    items = site.get("deployments,services,configmaps", "--selector", selector)["items"]
    return sorted(f"{item['kind']} {item['metadata']['name']}" for item in items)


def test_the_objects_are_those_of_rook_and_the_status_says_what_waits(ceph_site: Site) -> None:
    until_status(ceph_site, DRIVER, "Progressing", "Unschedulable")
    until_status(ceph_site, GATEWAYS, "Progressing", "Unschedulable")
    driver, gateway = pod_of(ceph_site, "ceph-cosi-driver"), pod_of(ceph_site, A)

    assert workload_objects(ceph_site) == [
        *(f"ConfigMap {name}-config" for name in (A, B)),
        *(f"Deployment {name}" for name in ("ceph-cosi-driver", A, B)),
        *(f"Service {name}" for name in (A, B)),
    ]
    assert [(container["name"], container["args"]) for container in driver["containers"]] == [
        ("ceph-cosi-driver", ["--driver-prefix=rook-ceph"]),
        ("objectstorage-provisioner-sidecar", ["--v=5"]),
    ]
    assert driver["containers"][0]["image"] == "quay.io/ceph/cosi:v0.1.4"
    assert gateway["containers"][0]["image"] == "quay.io/ceph/nvmeof:1.5"
    assert driver["affinity"] == gateway["affinity"] == NOWHERE
    ports = {port["name"]: port["port"] for port in ceph_site.get(f"service/{A}")["spec"]["ports"]}
    assert ports == {"io": 4420, "gateway": 5500, "monitor": 5499, "discovery": 8009}
    account = f"--as=system:serviceaccount:rook-ceph:{driver['serviceAccountName']}"
    assert ceph_site.kubectl("auth", "can-i", "create", "secrets", "-A", account).strip() == "yes"


def test_pods_get_ready_and_a_gateway_registers_with_ceph(ceph_site: Site) -> None:
    limits = {"limits": {"memory": "512Mi"}}
    patch_spec(ceph_site, DRIVER, image=PAUSE, objectProvisionerImage=PAUSE, placement=None)
    options = {"spdk": {"mem_size": "256"}}
    changed = {"ports": {"gatewayPort": 5600}, "nvmeofConfig": options, "resources": limits}
    patch_spec(ceph_site, GATEWAYS, image=PAUSE, placement=None, instances=1, **changed)
    until_status(ceph_site, DRIVER, "Ready")
    until_status(ceph_site, GATEWAYS, "Ready")
    config = configparser.ConfigParser()
    config.read_string(ceph_site.get(f"configmap/{A}-config")["data"]["config"])

    assert registered_gateways(ceph_site) == [A]
    assert [name for name in workload_objects(ceph_site) if B in name] == []
    assert (config["gateway"]["port"], config["spdk"]["mem_size"]) == ("5600", "256")
    assert pod_of(ceph_site, A)["containers"][0]["resources"]["limits"] == limits["limits"]


def test_the_network_of_the_node_makes_the_service_headless(ceph_site: Site) -> None:
    patch_spec(ceph_site, GATEWAYS, hostNetwork=True)
    until_status(ceph_site, GATEWAYS, "Ready")
    assert ceph_site.get(f"service/{A}")["spec"]["clusterIP"] == "None"


def test_the_strategy_never_and_a_deletion_remove_the_objects(ceph_site: Site) -> None:
    patch_spec(ceph_site, DRIVER, deploymentStrategy="Never")
    ceph_site.kubectl("delete", GATEWAYS)
    until_status(ceph_site, DRIVER, "Ready", "does not run")
    assert workload_objects(ceph_site) == []
