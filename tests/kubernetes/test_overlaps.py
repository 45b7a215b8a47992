"""Edits and deletions meet cordons, taints and drains, while a client writes.

`ceph_site` is the example's healthy cluster. `drain` and `uncordon` act on the node DRAINED_NODE.
`USUAL_BUDGET` allows the eviction of any one OSD.
"""

import time
from functools import partial

import pytest

from lab.kubernetes import demo
from lab.proc import LabError
from tests.applications import witness
from tests.kubernetes.site import wait_until
from tests.kubernetes.test_beside import (
    DRAINED_NODE,
    USUAL_BUDGET,
    down_osd_ids,
    drain,
    max_unavailable_by_budget,
    osds_on_node,
    site_with_budgets,
    uncordon,
)

__all__ = ["site_with_budgets"]

pytestmark = [pytest.mark.kubernetes, pytest.mark.long]


@pytest.fixture(scope="module", autouse=True)
def client(ceph_site):
    """Keep a client writing to a pool while the tests of this file run."""
    shell = partial(ceph_site.toolbox, "bash", "-c")
    witness.create_pool(shell)
    with witness.verified_writes(shell):
        yield
    shell("ceph config set mon mon_allow_pool_delete true")
    witness.remove_pool_and_user(shell)


def pod_names(site, kind):
    return set(site.names("pods", f"app=rook-ceph-{kind}"))


def health_detail(site):
    return site.toolbox("ceph", "health", "detail")


def wait_until_cluster_ready(site, generation):
    """Wait until the CephCluster is Ready in this generation."""

    def is_ready():
        status = site.status()
        return (status["observedGeneration"], status["phase"]) == (generation, "Ready")

    wait_until(is_ready, 300, "the edit is carried out")


def test_no_mon_restarts_while_a_node_is_cordoned(ceph_site):
    before = pod_names(ceph_site, "mon")
    ceph_site.kubectl("cordon", DRAINED_NODE)
    generation = ceph_site.patch({"labels": {"mon": {"team": "storage"}}})
    wait_until(
        lambda: f"uncordon {DRAINED_NODE}" in ceph_site.status()["message"],
        120,
        "the status says why",
    )
    osd = min(osds_on_node(ceph_site, DRAINED_NODE))
    assert "is cordoned" in ceph_site.orchestrator("restart", f"osd.{osd}", "--check", code=3)
    assert pod_names(ceph_site, "mon") == before
    ceph_site.kubectl("uncordon", DRAINED_NODE)
    wait_until_cluster_ready(ceph_site, generation)
    assert before.isdisjoint(pod_names(ceph_site, "mon"))


def pods_on(site, node):
    """Return the pods of the mons and OSDs on a node."""
    words = ("--selector=app in (rook-ceph-mon,rook-ceph-osd)", "--output=name")
    return set(
        site.kubectl("get", "pods", *words, f"--field-selector=spec.nodeName={node}").split()
    )


def pods_pending_message(site):
    """Return the message of the condition PodsPending, or ""."""
    conditions = site.status()["conditions"]
    return "".join(entry["message"] for entry in conditions if entry["type"] == "PodsPending")


def assert_service_is_repaired(site):
    site.kubectl("delete", "service", "rook-ceph-mgr")
    wait_until(lambda: "rook-ceph-mgr" in site.names("services"), 30, "repairs go on")


def test_no_daemon_stops_on_a_tainted_node_and_repairs_go_on(ceph_site):
    taint, before, osd = (
        "maintenance=soon:NoSchedule",
        pods_on(ceph_site, DRAINED_NODE),
        min(osds_on_node(ceph_site, DRAINED_NODE)),
    )
    ceph_site.kubectl("taint", "node", DRAINED_NODE, taint)
    generation = ceph_site.patch({"labels": {"mon": {"shift": "late"}, "osd": {"shift": "late"}}})
    remedy = f"kubectl taint node {DRAINED_NODE} {taint}-"
    wait_until(
        lambda: remedy in ceph_site.status()["message"], 120, "the status has cause and remedy"
    )
    assert remedy in ceph_site.orchestrator("restart", f"osd.{osd}", "--check", code=3)
    assert_service_is_repaired(ceph_site)
    assert pods_on(ceph_site, DRAINED_NODE) == before

    ceph_site.kubectl("delete", "pod", f"--selector=ceph-osd-id={osd}")
    began = time.monotonic()
    wait_until(
        lambda: "untolerated taint" in pods_pending_message(ceph_site),
        5,
        "the scheduler's reason",
        0.5,
    )
    print(f"the reason was in the status after {time.monotonic() - began:.0f} s")  # noqa: T201
    assert_service_is_repaired(ceph_site)

    ceph_site.kubectl("taint", "node", DRAINED_NODE, f"{taint}-")
    wait_until_cluster_ready(ceph_site, generation)
    assert before.isdisjoint(pods_on(ceph_site, DRAINED_NODE))
    assert not pods_pending_message(ceph_site)


def test_an_edit_that_no_node_has_room_for_stops_no_mon(ceph_site):
    before = pod_names(ceph_site, "mon")
    earlier = ceph_site.get(demo.NAME)["spec"].get("resources", {}).get("mon")
    ceph_site.patch({"resources": {"mon": {"requests": {"cpu": "500"}}}})
    wait_until(
        lambda: "insufficient cpu" in ceph_site.status()["message"], 120, "the status says why"
    )
    wait_until_cluster_ready(ceph_site, ceph_site.patch({"resources": {"mon": earlier}}))
    assert pod_names(ceph_site, "mon") == before


def test_a_wrong_mgr_role_is_corrected(ceph_site):
    def active():
        return ceph_site.names("pods", "app=rook-ceph-mgr,mgr_role=active")

    (active_pod,) = active()
    ceph_site.kubectl(
        "label", "pods", "--selector=app=rook-ceph-mgr", "--overwrite", "mgr_role=active"
    )
    ceph_site.kubectl("label", "pod", active_pod, "--overwrite", "mgr_role=standby")
    wait_until(lambda: active() == [active_pod], 10, "the Service leads to the active mgr")


def test_a_drain_meets_a_roll_of_osds(site_with_budgets):
    """A node is drained during a rolling restart of the OSDs, which still completes."""
    before = pod_names(site_with_budgets, "osd")
    generation = site_with_budgets.patch({"labels": {"osd": {"team": "storage"}}})
    wait_until(lambda: pod_names(site_with_budgets, "osd") - before, 120, "the roll has begun")
    drain(site_with_budgets)
    wait_until(
        lambda: f"{DRAINED_NODE} is drained" in site_with_budgets.status()["message"],
        60,
        "it is named",
    )
    assert "continueUpgrade" not in site_with_budgets.status()["message"]
    assert down_osd_ids(site_with_budgets) == osds_on_node(site_with_budgets, DRAINED_NODE)
    site_with_budgets.toolbox("ceph", "osd", "unset-group", "noout", DRAINED_NODE)
    wait_until(
        lambda: f"host {DRAINED_NODE} has flags noout" in health_detail(site_with_budgets),
        60,
        "noout is back",
    )
    uncordon(site_with_budgets)
    wait_until_cluster_ready(site_with_budgets, generation)
    assert before.isdisjoint(pod_names(site_with_budgets, "osd"))


def test_a_drain_takes_the_mon_that_restarts(site_with_budgets):
    def there():
        """Return the mon's pod on the node DRAINED_NODE."""
        words = ("--selector=app=rook-ceph-mon", f"--field-selector=spec.nodeName={DRAINED_NODE}")
        return site_with_budgets.kubectl("get", "pods", *words, "--output=name")

    before = there()
    generation = site_with_budgets.patch({"labels": {"mon": {"team": "others"}}})
    wait_until(lambda: there() != before, 300, "its restart has begun", pause=0.2)
    site_with_budgets.kubectl(
        "drain", DRAINED_NODE, "--pod-selector=app=rook-ceph-mon", "--force", timeout=300
    )
    wait_until(
        lambda: f"{DRAINED_NODE} is drained" in site_with_budgets.status()["message"],
        60,
        "it is named",
    )
    uncordon(site_with_budgets)
    wait_until_cluster_ready(site_with_budgets, generation)


def test_no_node_is_drained_while_an_osd_of_another_is_down(site_with_budgets):
    deployment = f"deployment/rook-ceph-osd-{min(osds_on_node(site_with_budgets, 'node-3'))}"
    site_with_budgets.kubectl("label", deployment, "ceph.rook.io/do-not-reconcile=true")
    site_with_budgets.kubectl("scale", deployment, "--replicas=0")
    wait_until(lambda: down_osd_ids(site_with_budgets), 60, "the OSD is down", pause=0.5)
    began = time.monotonic()
    wait_until(
        lambda: (
            max_unavailable_by_budget(site_with_budgets).get(f"rook-ceph-osd-host-{DRAINED_NODE}")
            == 0
        ),
        60,
        "none may go",
        0.5,
    )
    print(f"the budgets followed in {time.monotonic() - began:.0f} s")  # noqa: T201
    words = ("drain", DRAINED_NODE, "--pod-selector=app=rook-ceph-osd", "--timeout=20s", "--force")
    with pytest.raises(LabError, match="disruption budget"):
        site_with_budgets.kubectl(*words)
    site_with_budgets.kubectl("uncordon", DRAINED_NODE)
    site_with_budgets.kubectl("label", deployment, "ceph.rook.io/do-not-reconcile-")
    wait_until(
        lambda: (
            not down_osd_ids(site_with_budgets)
            and max_unavailable_by_budget(site_with_budgets) == USUAL_BUDGET
        ),
        180,
        "one OSD may go again",
    )


def test_a_foreground_deletion_takes_no_daemon_away(ceph_site):
    def refusal(*words):
        """Try to delete the CephCluster in the foreground. Return the error, or ""."""
        try:
            ceph_site.kubectl("delete", demo.NAME, "--cascade=foreground", "--wait=false", *words)
        except LabError as error:
            return str(error)
        return ""

    before = ceph_site.names("pods", "ceph_daemon_id")
    assert refusal("--dry-run=server")
    assert "--cascade=background" in refusal()
    assert ceph_site.names("pods", "ceph_daemon_id") == before
