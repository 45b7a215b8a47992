"""Edits and deletions meet cordons, taints and drains, while a client writes.

`built` is the example's healthy cluster, as a `Site` (see conftest.py and site.py). These helpers
come from test_beside.py: `budgeted` is the cluster with managed PodDisruptionBudgets. `drain` and
`uncordon` act on the node DRAINED. `on` returns the OSD ids of a node, and `down` those that are
down. `allowed` returns the `maxUnavailable` of each budget for OSDs; it equals ONE if any one OSD
may be evicted.
"""

import time
from functools import partial

import pytest

from lab.kubernetes import demo
from lab.proc import LabError
from tests.applications import witness
from tests.kubernetes.site import until
from tests.kubernetes.test_beside import DRAINED, ONE, allowed, budgeted, down, drain, on, uncordon

__all__ = ["budgeted"]

pytestmark = [pytest.mark.kubernetes, pytest.mark.long]


@pytest.fixture(scope="module", autouse=True)
def client(built):
    """Keep a client writing to a pool while the tests of this file run."""
    shell = partial(built.toolbox, "bash", "-c")
    witness.create_pool(shell)
    with witness.writing(shell):
        yield
    shell("ceph config set mon mon_allow_pool_delete true")
    witness.remove_pool_and_user(shell)


def pods(site, kind):
    return set(site.names("pods", f"app=rook-ceph-{kind}"))


def health(site):
    return site.toolbox("ceph", "health", "detail")


def settled(site, generation):
    """Wait until the CephCluster is Ready in this generation."""

    def is_ready():
        status = site.status()
        return (status["observedGeneration"], status["phase"]) == (generation, "Ready")

    until(is_ready, 300, "the edit is carried out")


def test_no_mon_restarts_while_a_node_is_cordoned(built):
    before = pods(built, "mon")
    built.kubectl("cordon", DRAINED)
    generation = built.patch({"labels": {"mon": {"team": "storage"}}})
    until(lambda: f"uncordon {DRAINED}" in built.status()["message"], 120, "the status says why")
    osd = min(on(built, DRAINED))
    assert "is cordoned" in built.orchestrator("restart", f"osd.{osd}", "--check", code=3)
    assert pods(built, "mon") == before
    built.kubectl("uncordon", DRAINED)
    settled(built, generation)
    assert before.isdisjoint(pods(built, "mon"))


def pods_on(site, node):
    """Return the pods of the mons and OSDs on a node."""
    words = ("--selector=app in (rook-ceph-mon,rook-ceph-osd)", "--output=name")
    return set(
        site.kubectl("get", "pods", *words, f"--field-selector=spec.nodeName={node}").split()
    )


def pending(site):
    """Return the message of the condition PodsPending, or ""."""
    conditions = site.status()["conditions"]
    return "".join(entry["message"] for entry in conditions if entry["type"] == "PodsPending")


def assert_service_is_repaired(site):
    site.kubectl("delete", "service", "rook-ceph-mgr")
    until(lambda: "rook-ceph-mgr" in site.names("services"), 30, "repairs go on")


def test_no_daemon_stops_on_a_tainted_node_and_repairs_go_on(built):
    taint, before, osd = (
        "maintenance=soon:NoSchedule",
        pods_on(built, DRAINED),
        min(on(built, DRAINED)),
    )
    built.kubectl("taint", "node", DRAINED, taint)
    generation = built.patch({"labels": {"mon": {"shift": "late"}, "osd": {"shift": "late"}}})
    remedy = f"kubectl taint node {DRAINED} {taint}-"
    until(lambda: remedy in built.status()["message"], 120, "the status has cause and remedy")
    assert remedy in built.orchestrator("restart", f"osd.{osd}", "--check", code=3)
    assert_service_is_repaired(built)
    assert pods_on(built, DRAINED) == before

    built.kubectl("delete", "pod", f"--selector=ceph-osd-id={osd}")
    began = time.monotonic()
    until(lambda: "untolerated taint" in pending(built), 5, "the scheduler's reason", 0.5)
    print(f"the reason was in the status after {time.monotonic() - began:.0f} s")  # noqa: T201
    assert_service_is_repaired(built)

    built.kubectl("taint", "node", DRAINED, f"{taint}-")
    settled(built, generation)
    assert before.isdisjoint(pods_on(built, DRAINED))
    assert not pending(built)


def test_an_edit_that_no_node_has_room_for_stops_no_mon(built):
    before = pods(built, "mon")
    earlier = built.get(demo.NAME)["spec"].get("resources", {}).get("mon")
    built.patch({"resources": {"mon": {"requests": {"cpu": "500"}}}})
    until(lambda: "insufficient cpu" in built.status()["message"], 120, "the status says why")
    settled(built, built.patch({"resources": {"mon": earlier}}))
    assert pods(built, "mon") == before


def test_a_wrong_mgr_role_is_corrected(built):
    def active():
        return built.names("pods", "app=rook-ceph-mgr,mgr_role=active")

    (active_pod,) = active()
    built.kubectl("label", "pods", "--selector=app=rook-ceph-mgr", "--overwrite", "mgr_role=active")
    built.kubectl("label", "pod", active_pod, "--overwrite", "mgr_role=standby")
    until(lambda: active() == [active_pod], 10, "the Service leads to the active mgr")


def test_a_drain_meets_a_roll_of_osds(budgeted):
    """A node is drained during a rolling restart of the OSDs, which still completes."""
    before = pods(budgeted, "osd")
    generation = budgeted.patch({"labels": {"osd": {"team": "storage"}}})
    until(lambda: pods(budgeted, "osd") - before, 120, "the roll has begun")
    drain(budgeted)
    until(lambda: f"{DRAINED} is drained" in budgeted.status()["message"], 60, "it is named")
    assert "continueUpgrade" not in budgeted.status()["message"]
    assert down(budgeted) == on(budgeted, DRAINED)
    budgeted.toolbox("ceph", "osd", "unset-group", "noout", DRAINED)
    until(lambda: f"host {DRAINED} has flags noout" in health(budgeted), 60, "noout is back")
    uncordon(budgeted)
    settled(budgeted, generation)
    assert before.isdisjoint(pods(budgeted, "osd"))


def test_a_drain_takes_the_mon_that_restarts(budgeted):
    def there():
        """Return the mon's pod on the node DRAINED."""
        words = ("--selector=app=rook-ceph-mon", f"--field-selector=spec.nodeName={DRAINED}")
        return budgeted.kubectl("get", "pods", *words, "--output=name")

    before = there()
    generation = budgeted.patch({"labels": {"mon": {"team": "others"}}})
    until(lambda: there() != before, 300, "its restart has begun", pause=0.2)
    budgeted.kubectl("drain", DRAINED, "--pod-selector=app=rook-ceph-mon", "--force", timeout=300)
    until(lambda: f"{DRAINED} is drained" in budgeted.status()["message"], 60, "it is named")
    uncordon(budgeted)
    settled(budgeted, generation)


def test_no_node_is_drained_while_an_osd_of_another_is_down(budgeted):
    deployment = f"deployment/rook-ceph-osd-{min(on(budgeted, 'node-3'))}"
    budgeted.kubectl("label", deployment, "ceph.rook.io/do-not-reconcile=true")
    budgeted.kubectl("scale", deployment, "--replicas=0")
    until(lambda: down(budgeted), 60, "the OSD is down", pause=0.5)
    began = time.monotonic()
    until(
        lambda: allowed(budgeted).get(f"rook-ceph-osd-host-{DRAINED}") == 0, 60, "none may go", 0.5
    )
    print(f"the budgets followed in {time.monotonic() - began:.0f} s")  # noqa: T201
    words = ("drain", DRAINED, "--pod-selector=app=rook-ceph-osd", "--timeout=20s", "--force")
    with pytest.raises(LabError, match="disruption budget"):
        budgeted.kubectl(*words)
    budgeted.kubectl("uncordon", DRAINED)
    budgeted.kubectl("label", deployment, "ceph.rook.io/do-not-reconcile-")
    until(lambda: not down(budgeted) and allowed(budgeted) == ONE, 180, "one OSD may go again")


def test_a_foreground_deletion_takes_no_daemon_away(built):
    def refusal(*words):
        """Try to delete the CephCluster in the foreground. Return the error, or ""."""
        try:
            built.kubectl("delete", demo.NAME, "--cascade=foreground", "--wait=false", *words)
        except LabError as error:
            return str(error)
        return ""

    before = built.names("pods", "ceph_daemon_id")
    assert refusal("--dry-run=server")
    assert "--cascade=background" in refusal()
    assert built.names("pods", "ceph_daemon_id") == before
