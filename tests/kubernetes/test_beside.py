"""Crash collectors, Secrets for clients, and the drain of a node.

`ceph_site` is the example's healthy cluster. "Budgets" are PodDisruptionBudgets, and "drivers" are
the CSI drivers.
"""

import json
from base64 import b64decode
from collections.abc import Iterator
from typing import Any

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph import cephx_keys

from lab.kubernetes import demo
from lab.proc import LabError
from tests.integration.apiserver import drivers
from tests.kubernetes import plugin, workstation
from tests.kubernetes.deletion import kubectl_apply
from tests.kubernetes.site import Site, wait_until

pytestmark = pytest.mark.kubernetes

NODES = ("node-1", "node-2", "node-3")
DRAINED_NODE = "node-2"
# The result of `max_unavailable_by_budget` while no node is drained: any one OSD may be evicted.
USUAL_BUDGET = {"rook-ceph-osd": 1}


def is_available(site: Site, name: str) -> bool:
    status = site.get(f"deployment/{name}")["status"]
    return int(status.get("availableReplicas") or 0) == 1


def test_each_node_collects_crashes_and_none_runs_what_the_image_lacks(ceph_site: Site):
    """Each node has a crash collector. None has an exporter, as the image lacks that program."""
    names = [f"rook-ceph-crashcollector-{node}" for node in NODES]
    assert ceph_site.names("deployments", "app=rook-ceph-crashcollector") == names
    wait_until(
        lambda: all(is_available(ceph_site, name) for name in names), 60, "all collectors run"
    )
    assert ceph_site.names("deployments", "app=rook-ceph-exporter") == []
    stored = ceph_site.get("configmap/rook-ceph-detect-version")["data"]
    assert stored["programs"].split() == ["ceph-crash"]


def test_a_daemon_that_crashes_is_handed_in(ceph_site: Site):
    """After an OSD is aborted, the crash collector reports the crash to Ceph."""
    node = ceph_site.get("deployment/rook-ceph-osd-0")["spec"]["template"]["spec"]["nodeSelector"]
    before = came_up(ceph_site, 0)
    ceph_site.kubectl(
        "exec", "deployment/rook-ceph-osd-0", "-c", "osd", "--", "sh", "-c", "kill -6 1"
    )
    wait_until(lambda: came_up(ceph_site, 0) > before, 60, "it has been down")
    selector = f"app=rook-ceph-crashcollector,node_name={node['kubernetes.io/hostname']}"
    ceph_site.kubectl("delete", "pod", "--selector", selector)
    wait_until(lambda: "osd.0" in crashed_daemons(ceph_site), 120, "its crash is known")
    ceph_site.toolbox("ceph", "crash", "archive-all")
    ceph_site.wait_until_healthy()


def came_up(site: Site, osd: int) -> int:
    """Return the OSD map epoch in which the OSD last came up.

    The epoch shows a restart even if the OSD was down for only a moment.
    """
    return int(
        next(entry["up_from"] for entry in site.ceph("osd", "dump")["osds"] if entry["osd"] == osd)
    )


def down_osd_ids(site: Site) -> set[int]:
    """Return the ids of the OSDs that are down."""
    return {int(osd["osd"]) for osd in site.ceph("osd", "dump")["osds"] if not osd["up"]}


def crashed_daemons(site: Site) -> set[str]:
    """Return the daemons that have a new crash report."""
    return {str(crash["entity_name"]) for crash in site.ceph("crash", "ls-new")}


def test_the_drivers_operator_gets_the_mons_and_the_secrets(ceph_site: Site):
    kubectl_apply(
        ceph_site, *(drivers.make_crd(kind, spec) for kind, spec in drivers.SPECS.items())
    )
    crds = [f"crd/{kind.name.lower()}s.csi.ceph.io" for kind in drivers.SPECS]
    ceph_site.kubectl("wait", "--for=condition=Established", *crds)
    wait_until(
        lambda: cluster_wide_spec(ceph_site, "cephconnections") != {},
        30,
        "the drivers' operator knows the mons",
    )
    services = ceph_site.get("services", "--selector", "app=rook-ceph-mon")["items"]
    mons = sorted(f"{service['spec']['clusterIP']}:6789" for service in services)
    assert sorted(cluster_wide_spec(ceph_site, "cephconnections")["monitors"]) == mons
    secrets = cluster_wide_spec(ceph_site, "clientprofiles")["rbd"]["cephCsiSecrets"]
    assert secrets["controllerPublishSecret"]["name"] == "rook-csi-rbd-provisioner"


def cluster_wide_spec(site: Site, kind: str) -> dict[str, Any]:
    """Return the spec of the object of this kind that describes the whole cluster."""
    specs = {resource["metadata"]["name"]: resource["spec"] for resource in site.get(kind)["items"]}
    return specs.get(demo.NAMESPACE, {})


def test_a_driver_finds_its_user_and_the_mons(ceph_site: Site):
    data = ceph_site.get("secret/rook-csi-rbd-node")["data"]
    user, key = (b64decode(data[name]).decode() for name in ("userID", "userKey"))
    assert cephx_keys.type_of(key) == "aes"  # Linux before 7.0 can use no other
    (entry,) = json.loads(
        ceph_site.get("configmap/rook-ceph-csi-config")["data"]["csi-cluster-config-json"]
    )
    assert entry["clusterID"] == "rook-ceph"
    ask = f"cat >/tmp/k; ceph -n client.{user} -k /tmp/k -m {entry['monitors'][0]} osd lspools"
    keyring = f"[client.{user}]\nkey = {key}\n"
    words = ("exec", "--stdin", "deployment/rook-ceph-tools", "--", "sh", "-c", ask)
    assert ".mgr" in ceph_site.kubectl(*words, stdin=keyring)


def test_rooks_tool_finds_the_cluster_in_the_operators_pod(ceph_site: Site):
    assert ceph_site.status()["ceph"]["fsid"] in plugin.run_plugin(ceph_site, "ceph fsid")


def test_a_kubeconfig_is_enough_for_a_request(ceph_site: Site):
    """A workstation with only a kubeconfig can request the drain of an OSD, and cancel it."""
    output = workstation.run_on_workstation(ceph_site, "osd drain 0 --yes")
    wait_until(lambda: not ceph_site.ceph("osd", "info", "0")["in"], 60, "the OSD is out")
    workstation.run_on_workstation(ceph_site, "osd cancel 0 --yes --wait")

    assert "the Job ceph-orchestrator-look-" in output
    assert ceph_site.ceph("osd", "info", "0")["in"]


def test_the_mons_are_behind_one_name(ceph_site: Site):
    (endpoint_slice,) = ceph_site.get(
        "endpointslices", "--selector", "kubernetes.io/service-name=rook-ceph-active-mons"
    )["items"]
    addresses = sorted(endpoint["addresses"][0] for endpoint in endpoint_slice["endpoints"])
    services = ceph_site.get("services", "--selector", "app=rook-ceph-mon")["items"]
    assert addresses == sorted(service["spec"]["clusterIP"] for service in services)


@pytest.fixture
def site_with_budgets(ceph_site: Site) -> Iterator[Site]:
    """Yield the cluster with managed budgets. Afterwards, undo the test's cordon and edits."""
    spec = ceph_site.get(demo.NAME)["spec"]
    selection = spec["storage"].get("deviceFilter")
    ceph_site.patch({"disruptionManagement": {"managePodBudgets": True}})
    wait_until(lambda: max_unavailable_by_budget(ceph_site) == USUAL_BUDGET, 120, "one OSD may go")
    yield ceph_site
    ceph_site.kubectl("uncordon", DRAINED_NODE)
    kept = {"cephVersion": spec["cephVersion"], "storage": {"deviceFilter": selection}}
    ceph_site.patch({"disruptionManagement": {"managePodBudgets": None}, **kept})
    wait_until(lambda: not max_unavailable_by_budget(ceph_site), 120, "the budgets are gone")
    ceph_site.wait_until_healthy()


def test_a_node_is_drained_of_all_its_osds_while_the_image_is_mistyped(site_with_budgets: Site):
    image = site_with_budgets.status()["version"]["image"]
    site_with_budgets.patch({"cephVersion": {"image": f"{image}-typo"}})
    wait_until(
        lambda: f"the cluster keeps {image}" in site_with_budgets.status()["message"],
        120,
        "it is named",
    )
    plan = " ".join(site_with_budgets.orchestrator("plan", code=3).split())
    assert f"the cluster keeps {image}" in plan
    site_with_budgets.kubectl("delete", "service", "rook-ceph-mgr")

    drain(site_with_budgets)
    expected_message = (
        f"{DRAINED_NODE} is drained: osd.{min(osds_on_node(site_with_budgets, DRAINED_NODE))}"
    )
    wait_until(
        lambda: expected_message in site_with_budgets.status()["message"],
        60,
        "the status names the drain",
    )
    assert "rook-ceph-mgr" in site_with_budgets.names("services")
    assert site_with_budgets.status()["version"]["image"] == image
    uncordon(site_with_budgets)


@pytest.mark.long
def test_the_budgets_follow_a_drain_while_the_manifest_is_invalid(site_with_budgets: Site):
    site_with_budgets.patch({"storage": {"deviceFilter": "(unclosed"}})
    wait_until(
        lambda: site_with_budgets.status()["state"] == "Error", 60, "the manifest is refused"
    )
    drain(site_with_budgets)
    uncordon(site_with_budgets)


@pytest.mark.long
def test_no_other_node_is_drained_during_a_maintenance(site_with_budgets: Site):
    def evictable() -> set[str]:
        pods = site_with_budgets.get("pods", "--selector", "app in (rook-ceph-mon,rook-ceph-osd)")[
            "items"
        ]
        return {pod["spec"]["nodeName"] for pod in pods if may_evict(site_with_budgets, pod)}

    site_with_budgets.orchestrator("host", "maintenance", DRAINED_NODE, "--yes")
    assert evictable() <= {DRAINED_NODE}, (
        "the command has ended before the budgets protect the others"
    )
    wait_until(lambda: evictable() == {DRAINED_NODE}, 30, "only its pods may go")
    site_with_budgets.orchestrator("host", "return", DRAINED_NODE, "--yes")
    wait_until(
        lambda: (
            evictable() == set(NODES)
            and max_unavailable_by_budget(site_with_budgets) == USUAL_BUDGET
        ),
        60,
        "any one may go",
    )


def may_evict(site: Site, pod: dict[str, Any]) -> bool:
    """Return whether the budgets allow the eviction of the pod, using a dry run."""
    name = pod["metadata"]["name"]
    body = {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": name}}
    path = f"/api/v1/namespaces/{site.namespace}/pods/{name}/eviction?dryRun=All"
    try:
        site.kubectl("create", "--raw", path, "--filename", "-", stdin=json.dumps(body))
    except LabError as error:
        if "disruption budget" not in str(error):
            raise
        return False
    return True


def drain(site: Site) -> None:
    """Drain the OSDs of DRAINED_NODE.

    Check that it gets `noout`, and that other OSDs are protected.
    """
    words = ("drain", DRAINED_NODE, "--pod-selector", "app=rook-ceph-osd", "--timeout=540s")
    site.kubectl(*words, "--ignore-daemonsets", "--force", timeout=600)
    others = {f"rook-ceph-osd-host-{node}": 0 for node in NODES if node != DRAINED_NODE}
    wait_until(lambda: max_unavailable_by_budget(site) == others, 60, "no other OSD may go")
    assert down_osd_ids(site) == osds_on_node(site, DRAINED_NODE)
    assert site.ceph("osd", "dump")["crush_node_flags"] == {DRAINED_NODE: ["noout"]}


def uncordon(site: Site) -> None:
    """Uncordon DRAINED_NODE, and check that the usual budget returns and `noout` is cleared."""
    site.kubectl("uncordon", DRAINED_NODE)
    wait_until(lambda: max_unavailable_by_budget(site) == USUAL_BUDGET, 180, "one OSD may go again")
    assert site.ceph("osd", "dump")["crush_node_flags"] == {}


def osds_on_node(site: Site, node: str) -> set[int]:
    """Return the ids of the OSDs on a node."""
    deployments = site.get("deployments", "--selector", f"topology-location-host={node}")["items"]
    return {int(deployment["metadata"]["labels"]["ceph-osd-id"]) for deployment in deployments}


def max_unavailable_by_budget(site: Site) -> dict[str, int]:
    """Return the `maxUnavailable` of each budget for OSDs, by name."""
    budgets = site.get("poddisruptionbudgets")["items"]
    osd_budgets = [
        budget for budget in budgets if budget["metadata"]["name"].startswith("rook-ceph-osd")
    ]
    return {budget["metadata"]["name"]: budget["spec"]["maxUnavailable"] for budget in osd_budgets}
