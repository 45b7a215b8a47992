"""A lost quorum and a deleted namespace. Clients read their data afterwards, with their old keys.

The tests follow each other. The backup is the operator's own, and is outdated when it is needed.

`ceph_site` is the example's healthy cluster. `run_on_workstation(site, line, codes)` runs the
command line on this machine, checks that its exit code is in `codes`, and returns its output. A
"store" is the database of a mon.
"""

import base64
import json
import subprocess
import sys
from collections.abc import Callable, Iterator
from functools import partial
from pathlib import Path

import pytest

from lab import hosts, podman
from lab.kubernetes import cluster, demo
from lab.kubernetes.cluster import Cluster
from orchestrator.backups import age, destination
from orchestrator.planning.users import csi_users
from tests.applications import use
from tests.kubernetes import footprint, served
from tests.kubernetes.outage import mons_in_quorum, node_by_mon, node_of
from tests.kubernetes.site import MANIFESTS_DIR, OPERATOR_SELECTOR, Site, wait_until
from tests.kubernetes.workstation import run_on_workstation

pytestmark = [pytest.mark.kubernetes, pytest.mark.long]

Check = Callable[[], None]
RESOURCES = ("--filename", str(use.RESOURCES_FILE))
FOLDER = "/var/ceph-backups"
OVERRIDE = {"config": "# written by the admin\n"}


def secret_value(site: Site, name: str, key: str) -> str:
    return base64.b64decode(site.get("secret", name)["data"][key]).decode()


def merge_patch(site: Site, name: str, patch: object) -> None:
    site.kubectl("patch", name, "--type=merge", "--patch", json.dumps(patch))


def until_served(site: Site) -> None:
    """Wait until the cluster is healthy, a new toolbox runs, and all resources are Ready."""
    site.wait_until_healthy()
    site.kubectl("apply", "--filename", str(MANIFESTS_DIR / "toolbox.yaml"))
    site.restart_toolbox()
    served.wait_until_ready(site, *site.kubectl("get", *RESOURCES, "--output=name").split())


@pytest.fixture(scope="module")
def verify_stored_data(ceph_site: Site, lab: Cluster) -> Iterator[Check]:
    """Write an object, an image, files and S3 objects. Yield a function that compares them."""
    ceph_site.kubectl("apply", *RESOURCES)
    until_served(ceph_site)
    shell = partial(ceph_site.toolbox, "bash", "-ec", timeout=600)
    app = f"--id app --key {secret_value(ceph_site, 'rook-ceph-client-app', 'userKey')}"
    rados, image = f"rados {app} --pool images --namespace blue", "images/blue/disk"
    alice = partial(secret_value, ceph_site, "rook-ceph-object-user-objects-alice")
    keys = {"AWS_ACCESS_KEY_ID": alice("AccessKey"), "AWS_SECRET_ACCESS_KEY": alice("SecretKey")}

    def s3() -> use.S3Client:
        address = ceph_site.get("service/rook-ceph-rgw-objects")["spec"]["clusterIP"]
        pid = podman.run("inspect", "--format", "{{.State.Pid}}", lab.lab.container(lab.nodes[0]))
        return use.S3Client(
            f"http://{address}:8000", keys, ("nsenter", "--target", pid.strip(), "--net")
        )

    def read() -> None:
        until_served(ceph_site)
        for command in (f"{rados} get letter -", f"rbd {app} export --no-progress {image} -"):
            assert shell(f"{command} | sha256sum") == shell("seq 200000 | sha256sum")
        use.run_files_client(shell, "read", count)
        s3().read_again()
        assert secret_value(ceph_site, "rook-ceph-client-app", "userKey") in app

    shell(f"seq 200000 | {rados} put letter -; seq 200000 | rbd {app} import - {image}")
    # The writer of files runs until its marker file is removed, so remove it once it appears.
    shell(f"(until rm {use.WRITING_MARKER}; do sleep 1; done) >/dev/null 2>&1 &")
    with s3().writing():
        count = use.run_files_client(shell, "write", use.WRITING_MARKER)
    yield read
    s3().delete_bucket()
    shell(f"{rados} rm letter; rbd {app} rm {image}")
    ceph_site.kubectl("delete", *RESOURCES, timeout=900)


@pytest.fixture(scope="module")
def backup_dir(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return a folder that keeps the backup and its key for later tests."""
    return tmp_path_factory.mktemp("laptop")


def kill_when(site: Site, line: str, moment: Callable[[], object]) -> None:
    """Start `orchestrator LINE`, and kill it as soon as `moment` returns true."""
    words = (Path(sys.executable).with_name("orchestrator"), *line.split())
    with subprocess.Popen([*words, "--kubeconfig", site.kubeconfig]) as command:
        wait_until(
            lambda: bool(moment()) or command.poll() is not None, 120, "it is time", pause=0.05
        )
        command.kill()
    assert command.returncode < 0
    site.kubectl("delete", "jobs", "--selector=app=ceph-orchestrator-look")


def mon_data_copies(lab: Cluster, node: str) -> list[str]:
    """Return the copies of mon data that recoveries have left on a node."""
    return footprint.run_on_node(
        lab, node, f"find {footprint.DATA_DIR}/mon-* -name 'before-recovery-*'"
    ).split()


def stop_operator(site: Site) -> None:
    site.kubectl("scale", demo.OPERATOR, "--replicas=0")
    wait_until(lambda: not site.names("pods", OPERATOR_SELECTOR), 90, "the operator has ended")


def lose_namespace(site: Site) -> None:
    """Delete the namespace, removing the finalizers in it, and install the operator again."""
    demo.remove_policies(site.kubeconfig)
    site.kubectl("delete", "namespace", site.namespace, "--wait=false")
    kinds = site.kubectl("api-resources", "--api-group=ceph.rook.io", "--output=name").split()
    resources = site.kubectl("get", ",".join(kinds), "--output=name").split()
    for name in ("secret/rook-ceph-mon", "configmap/rook-ceph-mon-endpoints", *resources):
        merge_patch(site, name, {"metadata": {"finalizers": None}})
    wait_until(lambda: site.namespace not in site.names("namespaces"), 300, "the namespace is gone")
    site.kubectl("apply", "--kustomize", str(demo.ON_NODES))


@pytest.mark.usefixtures("verify_stored_data")
def test_the_operator_keeps_backups_and_tells_of_a_failure(
    ceph_site: Site, lab: Cluster, backup_dir: Path
):
    def until_event(reason: str, text: str) -> None:
        chosen = f"--field-selector=reason={reason}"
        wait_until(lambda: text in str(ceph_site.get("events", chosen)), 120, f"an Event {reason}")

    (private, public), node = age.new_key(), node_by_mon(ceph_site)[min(node_by_mon(ceph_site))]
    merge_patch(ceph_site, "configmap/rook-config-override", {"data": OVERRIDE})
    settings = {destination.FOLDER: "/backups", destination.RECIPIENTS: public}
    merge_patch(ceph_site, "configmap/rook-ceph-operator-config", {"data": settings})
    footprint.run_on_node(lab, node, f"rm -rf {FOLDER}; mkdir {FOLDER}")
    mounts = [{"name": "backups", "mountPath": "/backups"}]
    pod = {
        "nodeName": node,
        "volumes": [{"name": "backups", "hostPath": {"path": FOLDER}}],
        "containers": [{"name": "rook-ceph-operator", "volumeMounts": mounts}],
    }
    ceph_site.kubectl(
        "patch", demo.OPERATOR, "-p", json.dumps({"spec": {"template": {"spec": pod}}})
    )
    until_event("BackupFailed", "/backups is not a folder that user 2016 may write to")
    assert ceph_site.count_passes(result="converged") > 0

    footprint.run_on_node(lab, node, f"chown 2016 {FOLDER}")
    until_event("BackupSaved", "saved in /backups/ceph-")
    (backup_dir / "key").write_bytes(private)
    (backup_dir / "saved").write_text(footprint.run_on_node(lab, node, f"cat {FOLDER}/*.age"))
    run_on_workstation(ceph_site, f"backup verify {backup_dir}/saved --identity {backup_dir}/key")


def test_a_cluster_with_a_quorum_is_refused(ceph_site: Site):
    _, *others = node_by_mon(ceph_site)
    line = f"recover --yes --lost {others[0]} --lost {others[1]}"
    assert "the mons have a quorum" in run_on_workstation(ceph_site, line, (3,))


def test_one_mon_gives_a_quorum_again(ceph_site: Site, lab: Cluster, verify_stored_data: Check):
    placed = node_by_mon(ceph_site)
    good, damaged, away = sorted(
        placed, key=lambda mon: placed[mon] != node_of(ceph_site, OPERATOR_SELECTOR)
    )
    footprint.run_on_node(
        lab, placed[damaged], f"rm {footprint.DATA_DIR}/mon-{damaged}/data/store.db/MANIFEST*"
    )
    ceph_site.kill(*ceph_site.names("pods", f"mon={damaged}"))
    hosts.kill(lab.lab, placed[away])
    wait_until(lambda: "NotReady" in ceph_site.kubectl("get", "nodes"), 120, "the node is missed")
    wait_until(lambda: "quorum" in str(ceph_site.status()), 120, "the status tells of it")
    output = run_on_workstation(ceph_site, f"recover --yes --lost {damaged}", (3,))
    assert f"mon.{damaged} cannot be read" in output
    assert f"if it is gone for good: --lost mon.{away}\n" in output

    line = f"recover --yes --lost mon.{damaged} --lost mon.{away}"
    before = mon_data_copies(lab, placed[good])
    kill_when(ceph_site, line, lambda: len(node_by_mon(ceph_site)) < len(placed))
    kill_when(ceph_site, line, lambda: mon_data_copies(lab, placed[good]) != before)
    output = run_on_workstation(ceph_site, f"{line} --timeout 30", (3,))
    assert "if the operator runs, it goes on" in output
    assert max(mon_data_copies(lab, placed[good])) in output

    cluster.start(lab, placed[away])
    wait_until(
        lambda: len(node_by_mon(ceph_site)) == len(placed), 300, "there are three mons again"
    )
    verify_stored_data()
    assert mons_in_quorum(ceph_site) & set(placed) == {good}


def test_the_namespace_comes_back_with_the_mons_and_keys_that_the_backup_lacks(
    ceph_site: Site, lab: Cluster, backup_dir: Path, verify_stored_data: Check
):
    placed = node_by_mon(ceph_site)
    stop_operator(ceph_site)
    new_key = ceph_site.ceph("auth", "rotate", "client.admin")[0]["key"]
    lose_namespace(ceph_site)
    line = f"recover --from {backup_dir}/saved --identity {backup_dir}/key"
    (backup_dir / "typo.yaml").write_text(demo.EXAMPLE.read_text().replace("lib/rook", "lib/rok"))
    assert "dataDirHostPath?" in run_on_workstation(
        ceph_site, f"{line} -f {backup_dir}/typo.yaml --check", (3,)
    )
    ceph_site.kubectl("apply", "--filename", str(demo.EXAMPLE), *RESOURCES)
    wait_until(
        lambda: "`orchestrator recover`" in str(ceph_site.status()), 180, "the status names it"
    )

    before = footprint.data_dir_digests(lab, "mon-*")
    output = run_on_workstation(ceph_site, f"{line} --check", (10,))
    assert "restore  ConfigMap rook-config-override" in output
    of_cluster = "app!=rook-ceph-operator"
    assert footprint.data_dir_digests(lab, "mon-*") == before
    assert ceph_site.names("services,secrets", of_cluster) == []

    old_copies = mon_data_copies(lab, lab.nodes[1])
    kill_when(ceph_site, f"{line} --yes", lambda: ceph_site.names("services", of_cluster))
    kill_when(ceph_site, f"{line} --yes", lambda: mon_data_copies(lab, lab.nodes[1]) != old_copies)
    output = run_on_workstation(ceph_site, f"{line} --yes")
    assert new_key not in output
    assert "user client.admin is newer than the backup" in output

    verify_stored_data()
    assert node_by_mon(ceph_site) == placed
    assert secret_value(ceph_site, "rook-ceph-mon", "ceph-secret") == new_key
    assert ceph_site.get("configmap/rook-config-override")["data"] == OVERRIDE


def test_it_also_comes_back_without_a_backup_and_without_one_store(
    ceph_site: Site, lab: Cluster, verify_stored_data: Check
):
    mon, node = max(node_by_mon(ceph_site).items())
    address = ceph_site.get(f"service/rook-ceph-mon-{min(node_by_mon(ceph_site))}")["spec"][
        "clusterIP"
    ]
    stop_operator(ceph_site)
    lose_namespace(ceph_site)
    footprint.run_on_node(lab, node, f"rm -r {footprint.DATA_DIR}/mon-{mon}")
    line = f"recover --yes -f {demo.EXAMPLE}"
    ceph_site.kubectl(
        "create", "service", "clusterip", "other", "--tcp=80", f"--clusterip={address}"
    )
    assert "The mons need their old addresses" in run_on_workstation(ceph_site, line, (1,))
    ceph_site.kubectl("delete", "service", "other")

    assert "Apply your manifests now" in run_on_workstation(ceph_site, line)

    ceph_site.kubectl("apply", "--filename", str(demo.EXAMPLE), *RESOURCES)
    verify_stored_data()
    assert len(mons_in_quorum(ceph_site)) == 3
    for name in ("secret/rook-ceph-mon", "configmap/rook-ceph-mon-endpoints"):
        assert ceph_site.get(name)["metadata"]["ownerReferences"]


def lose_all_stores(site: Site, lab: Cluster) -> None:
    """Empty the data folders of all mons, and wait until the status advises a recovery."""
    placed = node_by_mon(site)
    for node in placed.values():
        footprint.run_on_node(lab, node, f"rm -rf {footprint.DATA_DIR}/mon-*/data/*")
    site.kubectl("delete", "pods", "--selector=app=rook-ceph-mon")
    wait_until(lambda: "`orchestrator recover`" in str(site.status()), 180, "the status names it")


def test_the_mons_are_rebuilt_with_a_backup(
    ceph_site: Site, lab: Cluster, tmp_path: Path, verify_stored_data: Check
):
    private, public = age.new_key()
    (tmp_path / "key").write_bytes(private)
    ceph_site.ceph("auth", "get-or-create", "client.far", "mon", "allow r")
    users = ceph_site.ceph("auth", "ls")
    run_on_workstation(ceph_site, f"backup -o {tmp_path}/saved -r {public}")
    wait_until(ceph_site.are_pgs_split, 300, "the new pools have their PGs")
    lose_all_stores(ceph_site, lab)
    line = f"recover --yes --from {tmp_path}/saved --identity {tmp_path}/key"
    kill_when(ceph_site, line, lambda: not node_by_mon(ceph_site))
    kill_when(ceph_site, line, lambda: not ceph_site.names("pods", "app=rook-ceph-osd"))
    assert "began with a backup" in run_on_workstation(ceph_site, "recover --check", (10,))
    assert "comes back from its OSDs" in run_on_workstation(ceph_site, line)
    assert all(
        "active" in state["state_name"]
        for state in ceph_site.ceph("status")["pgmap"]["pgs_by_state"]
    )
    verify_stored_data()
    assert ceph_site.ceph("auth", "ls") == users


def test_the_mons_are_rebuilt_with_the_keys_in_secrets(
    ceph_site: Site, lab: Cluster, verify_stored_data: Check
):
    drivers = ceph_site.ceph("auth", "get", "client.csi-cephfs-node")
    lose_all_stores(ceph_site, lab)
    advice = "ceph config set global mon_allow_pool_delete true"
    assert advice in run_on_workstation(ceph_site, "recover --yes")
    ceph_site.toolbox(*advice.split(), timeout=400)
    for code in csi_users.WARNINGS:  # the record that the operator had muted them is lost
        ceph_site.toolbox("ceph", "health", "mute", code, "--sticky", timeout=400)
    verify_stored_data()
    assert ceph_site.ceph("auth", "get", "client.csi-cephfs-node") == drivers
