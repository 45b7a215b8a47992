"""A team's week in Kubernetes: a bot's new image that waits three times, and a shutdown."""

import re
from datetime import UTC, datetime, timedelta

import pytest

from lab import hosts, podman
from lab.kubernetes import cluster, operator_image, pods
from lab.proc import LabError
from orchestrator.status import condition_times
from tests.kubernetes.deletion import ALL_PODS_SELECTOR, DAEMON_PODS_SELECTOR, pod_uids
from tests.kubernetes.site import wait_until
from tests.kubernetes.workstation import run_on_workstation

pytestmark = [pytest.mark.kubernetes, pytest.mark.long]

NEXT_IMAGE = f"{operator_image.CEPH}-20270101"


def until_status_says(site, text):
    wait_until(lambda: text in site.status().get("message", ""), 200, f"the status says: {text}")


def nodes_with_new_osds(site):
    osds = site.get("pods", "--selector", "app=rook-ceph-osd")["items"]
    specs = (pod["spec"] for pod in osds)
    return {spec["nodeName"] for spec in specs if spec["containers"][0]["image"] == NEXT_IMAGE}


def test_a_new_image_waits_for_approval_for_its_hours_and_behind_one_node(ceph_site, lab):
    site, later = ceph_site, datetime.now(UTC) + timedelta(days=3)
    podman.run("tag", operator_image.CEPH, NEXT_IMAGE)
    pods.load(lab.lab, lab.nodes, NEXT_IMAGE)
    site.annotate(
        require_approval="true", restart_hours=f"{later:%a} 02:00-06:00", limit_to="node-1"
    )
    before = pod_uids(site, ALL_PODS_SELECTOR)

    site.patch({"cephVersion": {"image": NEXT_IMAGE}})
    until_status_says(site, "waits for approval")
    (plan_id,) = set(re.findall("the plan (p[0-9a-f]{8})", site.status()["message"]))
    assert plan_id in site.kubectl("get", "events", "--field-selector=reason=ApprovalNeeded")

    run_on_workstation(site, f"approve {plan_id}")
    until_status_says(site, f"until {later:%a %Y-%m-%d} 02:00 UTC")
    site.annotate(approved_plan=None)  # as a tool for GitOps may
    assert pod_uids(site, ALL_PODS_SELECTOR) == before

    site.annotate(restart_hours=None)
    wait_until(lambda: nodes_with_new_osds(site), 200, "the first OSDs have the image")
    until_status_says(site, "edits are limited to node-1")
    assert nodes_with_new_osds(site) == {"node-1"}

    site.annotate(limit_to=None)
    wait_until(lambda: nodes_with_new_osds(site) == {*lab.nodes}, 200, "all OSDs are upgraded")
    site.wait_until_healthy()
    site.annotate(require_approval=None)


def test_a_shutdown_outlasts_a_power_cut(ceph_site, lab):
    site = ceph_site
    site.toolbox("ceph", "osd", "pool", "create", "letters", "8", "--autoscale-mode=off")
    site.toolbox("ceph", "osd", "pool", "application", "enable", "letters", "test")
    site.toolbox("sh", "-c", "echo kept | rados --pool letters put letter -")
    wait_until(site.are_pgs_split, 60, "all placement groups are clean")
    places = [pg["acting"] for pg in site.ceph("pg", "ls-by-pool", "letters")["pg_stats"]]

    run_on_workstation(site, "shutdown --yes", kubectl=True)
    for node in lab.nodes:
        hosts.kill(lab.lab, node)
    for node in reversed(lab.nodes):
        cluster.start(lab, node)
    wait_until(lambda: operator_has_passed(site), 200, "the operator has looked at the cluster")

    assert "nothing starts until `orchestrator start`" in site.status()["message"]
    assert condition_times.find_condition(site.status(), "Ready")["status"] == "False"
    assert site.names("pods", DAEMON_PODS_SELECTOR) == []

    run_on_workstation(site, "start --yes", kubectl=True)
    site.restart_toolbox()
    site.wait_until_healthy()
    assert site.toolbox("rados", "--pool=letters", "get", "letter", "-") == "kept\n"
    assert [pg["acting"] for pg in site.ceph("pg", "ls-by-pool", "letters")["pg_stats"]] == places
    sure = "--yes-i-really-really-mean-it"
    site.toolbox("ceph", "osd", "pool", "rm", "letters", "letters", sure)


def operator_has_passed(site):
    """Return whether an operator that was started after the power cut has finished a pass."""
    try:
        return site.count_passes() > 0
    except LabError:
        return False
