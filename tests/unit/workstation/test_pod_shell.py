"""Logs and commands in pods need the kubelet of the pod's node."""

from dataclasses import replace
from pathlib import Path

import pytest

from orchestrator.model.daemons.roster import Row
from orchestrator.model.facts import DaemonType
from orchestrator.workstation.shells import UnreachableError, pod_shell

OSD = Row(type=DaemonType.OSD, id="0")


def make_node(name, ready):
    """Return a Node whose condition Ready has the status `ready`."""
    condition = {"type": "Ready", "status": ready, "message": "Kubelet stopped posting status."}
    return {"metadata": {"name": name}, "status": {"conditions": [condition]}}


def osd_pod(node_name):
    """Return a running pod of osd.0 on this node."""
    labels = {"app": "rook-ceph-osd", "ceph_daemon_id": "0", "pod-template-hash": "h"}
    running = {"name": "osd", "state": {"running": {"startedAt": "2026-01-01T00:00:00Z"}}}
    return {
        "metadata": {
            "name": "pod",
            "uid": "u",
            "generateName": "rook-ceph-osd-0-h-",
            "labels": labels,
        },
        "spec": {"nodeName": node_name, "containers": [{"name": "osd"}]},
        "status": {
            "containerStatuses": [running],
            "conditions": [{"type": "Ready", "status": "True"}],
        },
    }


@pytest.fixture
def shell_with_pods_on(monkeypatch):
    """Return a function that makes a PodShell with a pod on each node. Only "up" is ready."""
    monkeypatch.setattr(pod_shell.shutil, "which", lambda program: program)

    def build(*node_names):
        shell = pod_shell.PodShell(Path("kubeconfig"), "rook-ceph", "rook-ceph")
        vars(shell).update(
            _daemon_pods=[osd_pod(name) for name in node_names],
            _memory={},
            _nodes=[make_node("up", "True"), make_node("off", "Unknown")],
        )
        return shell

    return build


@pytest.mark.parametrize(
    ("node_name", "why"),
    [
        ("off", "its pod is on off, and the node is not ready: Kubelet stopped posting status."),
        ("deleted", "its pod is on deleted, and the node no longer exists"),
        (None, "its pod is not scheduled; `orchestrator status` says why"),
    ],
)
def test_a_log_that_no_kubelet_can_give_is_explained(shell_with_pods_on, node_name, why):
    with pytest.raises(UnreachableError) as raised:
        shell_with_pods_on(node_name).log(OSD, since=0, tail=1, follow=False)
    assert str(raised.value) == f"the log of osd.0 cannot be read: {why}"


def test_the_logs_of_the_other_replicas_are_read(shell_with_pods_on):
    command = shell_with_pods_on("off", "up").log(OSD, since=0, tail=1, follow=False)
    assert "--ignore-errors=True" in command


def test_the_disks_of_a_node_that_is_off_are_not_asked(shell_with_pods_on):
    with pytest.raises(UnreachableError, match="the node is not ready"):
        shell_with_pods_on("off").on_host("off", ["true"])


@pytest.mark.parametrize("lost_node", ["off", "deleted"])
def test_the_old_pod_on_a_lost_node_is_not_listed_as_running(shell_with_pods_on, lost_node):
    daemon = replace(OSD, host="up", state="running", serves=True, detail="active", age_seconds=5)

    old, new = shell_with_pods_on(lost_node, "up").add_details([daemon])

    assert (old.host, old.state, old.serves, old.age_seconds) == (lost_node, "unknown", False, None)
    assert old.detail.startswith(f"its pod is on {lost_node}, and the node")
    assert (new.host, new.state, new.serves, new.detail) == ("up", "running", True, "active")


def test_a_daemon_that_only_its_pod_reveals_is_listed(shell_with_pods_on):
    (row,) = shell_with_pods_on("off").add_details([])
    assert (row.name, row.host, row.state) == ("osd.0", "off", "unknown")


def test_only_the_pod_that_refuses_tls_does_not_serve(shell_with_pods_on):
    shell = shell_with_pods_on("up", "up")
    vars(shell)["_daemon_pods"][1]["metadata"]["name"] = "broken"
    row = replace(OSD, serves=False, detail="HTTPS fails", pods_refusing_tls=("broken",))

    rows = shell.add_details([row])

    assert [(row.serves, row.detail) for row in rows] == [(True, ""), (False, "HTTPS fails")]


def test_a_ready_pod_is_not_said_to_serve_while_ceph_does_not_answer(shell_with_pods_on):
    assert [row.serves for row in shell_with_pods_on("up", "off").add_details([OSD])] == [
        None,
        False,
    ]


@pytest.mark.parametrize("old_node", ["up", "off"])
@pytest.mark.parametrize(("old_image", "version"), [("ceph:v20.2.4", "20.2.4"), ("ceph:v19", "")])
def test_a_former_pod_is_not_listed_with_the_new_version(
    shell_with_pods_on, old_node, old_image, version
):
    shell = shell_with_pods_on(old_node, None)
    images_by_year = {2026: old_image, 2027: "ceph:v20.2.4"}
    for pod, (year, image) in zip(shell._daemon_pods, images_by_year.items(), strict=True):
        pod["metadata"]["creationTimestamp"] = f"{year}-01-01T00:00:00Z"
        pod["spec"]["containers"][0]["image"] = image

    rows = shell.add_details([replace(OSD, version="20.2.4")])

    assert {row.host: row.version for row in rows} == {old_node: version, None: "20.2.4"}


def test_an_evicted_or_pending_pod_is_not_taken_for_the_one_that_serves(shell_with_pods_on):
    shell = shell_with_pods_on("up", "up", "up")
    evicted, pending, _ = shell._daemon_pods
    unfinished = [{"name": "chown", "ready": False}]
    evicted["status"] = {
        "phase": "Failed",
        "reason": "Evicted",
        "initContainerStatuses": unfinished,
    }
    pending["status"] = {"phase": "Pending"}

    rows = shell.add_details([replace(OSD, state="running", serves=True, detail="in")])

    assert [(row.state, row.detail) for row in rows] == [
        ("Evicted", ""),
        ("Pending", ""),
        ("running", "in"),
    ]
    assert "--container=osd" in shell.log(OSD, since=0, tail=1, follow=False)
