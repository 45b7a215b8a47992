"""A lost quorum and a deleted namespace. Clients read their data afterwards, with their old keys.

The tests follow each other. The backup is the operator's own, and is outdated when it is needed.

`built` is the example's healthy cluster, as a `Site` (see conftest.py and site.py).
`orchestrator(site, line, codes)` runs the command line on this machine, checks that its exit code
is in `codes`, and returns its output. `mons` returns the node of each mon. `footprint.on` runs a
script on a node. A "store" is the database of a mon.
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
from tests.kubernetes.outage import in_quorum, mons, node_of
from tests.kubernetes.site import MANIFESTS, OPERATORS, Site, until
from tests.kubernetes.workstation import orchestrator

pytestmark = [pytest.mark.kubernetes, pytest.mark.long]

Check = Callable[[], None]
RESOURCES = ("--filename", str(use.RESOURCES))
FOLDER = "/var/ceph-backups"
OVERRIDE = {"config": "# written by the admin\n"}


def secret(site: Site, name: str, key: str) -> str:
    return base64.b64decode(site.get("secret", name)["data"][key]).decode()


def merge(site: Site, name: str, patch: object) -> None:
    site.kubectl("patch", name, "--type=merge", "--patch", json.dumps(patch))


def until_served(site: Site) -> None:
    """Wait until the cluster is healthy, a new toolbox runs, and all resources are Ready."""
    site.healthy()
    site.kubectl("apply", "--filename", str(MANIFESTS / "toolbox.yaml"))
    site.renew_toolbox()
    served.until_ready(site, *site.kubectl("get", *RESOURCES, "--output=name").split())


@pytest.fixture(scope="module")
def read_all(built: Site, lab: Cluster) -> Iterator[Check]:
    """Write an object, an image, files and S3 objects. Yield a function that compares them."""
    built.kubectl("apply", *RESOURCES)
    until_served(built)
    shell = partial(built.toolbox, "bash", "-ec", timeout=600)
    app = f"--id app --key {secret(built, 'rook-ceph-client-app', 'userKey')}"
    rados, image = f"rados {app} --pool images --namespace blue", "images/blue/disk"
    alice = partial(secret, built, "rook-ceph-object-user-objects-alice")
    keys = {"AWS_ACCESS_KEY_ID": alice("AccessKey"), "AWS_SECRET_ACCESS_KEY": alice("SecretKey")}

    def s3() -> use.S3:
        address = built.get("service/rook-ceph-rgw-objects")["spec"]["clusterIP"]
        pid = podman.run("inspect", "--format", "{{.State.Pid}}", lab.lab.container(lab.nodes[0]))
        return use.S3(f"http://{address}:8000", keys, ("nsenter", "--target", pid.strip(), "--net"))

    def read() -> None:
        until_served(built)
        for command in (f"{rados} get letter -", f"rbd {app} export --no-progress {image} -"):
            assert shell(f"{command} | sha256sum") == shell("seq 200000 | sha256sum")
        use.files(shell, "read", count)
        s3().read_again()
        assert secret(built, "rook-ceph-client-app", "userKey") in app

    shell(f"seq 200000 | {rados} put letter -; seq 200000 | rbd {app} import - {image}")
    # The writer of files runs until its marker file is removed, so remove it once it appears.
    shell(f"(until rm {use.MARK}; do sleep 1; done) >/dev/null 2>&1 &")
    with s3().writing():
        count = use.files(shell, "write", use.MARK)
    yield read
    s3().delete_bucket()
    shell(f"{rados} rm letter; rbd {app} rm {image}")
    built.kubectl("delete", *RESOURCES, timeout=900)


@pytest.fixture(scope="module")
def laptop(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return a folder that keeps the backup and its key for later tests."""
    return tmp_path_factory.mktemp("laptop")


def kill_when(site: Site, line: str, moment: Callable[[], object]) -> None:
    """Start `orchestrator LINE`, and kill it as soon as `moment` returns true."""
    words = (Path(sys.executable).with_name("orchestrator"), *line.split())
    with subprocess.Popen([*words, "--kubeconfig", site.kubeconfig]) as command:
        until(lambda: bool(moment()) or command.poll() is not None, 120, "it is time", pause=0.05)
        command.kill()
    assert command.returncode < 0
    site.kubectl("delete", "jobs", "--selector=app=ceph-orchestrator-look")


def copies(lab: Cluster, node: str) -> list[str]:
    """Return the copies of mon data that recoveries have left on a node."""
    return footprint.on(lab, node, f"find {footprint.DATA}/mon-* -name 'before-recovery-*'").split()


def stop_operator(site: Site) -> None:
    site.kubectl("scale", demo.OPERATOR, "--replicas=0")
    until(lambda: not site.names("pods", OPERATORS), 90, "the operator has ended")


def lose_namespace(site: Site) -> None:
    """Delete the namespace, removing the finalizers in it, and install the operator again."""
    demo.remove_policies(site.kubeconfig)
    site.kubectl("delete", "namespace", site.namespace, "--wait=false")
    kinds = site.kubectl("api-resources", "--api-group=ceph.rook.io", "--output=name").split()
    resources = site.kubectl("get", ",".join(kinds), "--output=name").split()
    for name in ("secret/rook-ceph-mon", "configmap/rook-ceph-mon-endpoints", *resources):
        merge(site, name, {"metadata": {"finalizers": None}})
    until(lambda: site.namespace not in site.names("namespaces"), 300, "the namespace is gone")
    site.kubectl("apply", "--kustomize", str(demo.ON_NODES))


@pytest.mark.usefixtures("read_all")
def test_the_operator_keeps_backups_and_tells_of_a_failure(built: Site, lab: Cluster, laptop: Path):
    def until_event(reason: str, text: str) -> None:
        chosen = f"--field-selector=reason={reason}"
        until(lambda: text in str(built.get("events", chosen)), 120, f"an Event {reason}")

    (private, public), node = age.new_key(), mons(built)[min(mons(built))]
    merge(built, "configmap/rook-config-override", {"data": OVERRIDE})
    settings = {destination.FOLDER: "/backups", destination.RECIPIENTS: public}
    merge(built, "configmap/rook-ceph-operator-config", {"data": settings})
    footprint.on(lab, node, f"rm -rf {FOLDER}; mkdir {FOLDER}")
    mounts = [{"name": "backups", "mountPath": "/backups"}]
    pod = {
        "nodeName": node,
        "volumes": [{"name": "backups", "hostPath": {"path": FOLDER}}],
        "containers": [{"name": "rook-ceph-operator", "volumeMounts": mounts}],
    }
    built.kubectl("patch", demo.OPERATOR, "-p", json.dumps({"spec": {"template": {"spec": pod}}}))
    until_event("BackupFailed", "/backups is not a folder that user 2016 may write to")
    assert built.passes(result="converged") > 0

    footprint.on(lab, node, f"chown 2016 {FOLDER}")
    until_event("BackupSaved", "saved in /backups/ceph-")
    (laptop / "key").write_bytes(private)
    (laptop / "saved").write_text(footprint.on(lab, node, f"cat {FOLDER}/*.age"))
    orchestrator(built, f"backup verify {laptop}/saved --identity {laptop}/key")


def test_a_cluster_with_a_quorum_is_refused(built: Site):
    _, *others = mons(built)
    line = f"recover --yes --lost {others[0]} --lost {others[1]}"
    assert "the mons have a quorum" in orchestrator(built, line, (3,))


def test_one_mon_gives_a_quorum_again(built: Site, lab: Cluster, read_all: Check):
    placed = mons(built)
    good, damaged, away = sorted(placed, key=lambda mon: placed[mon] != node_of(built, OPERATORS))
    footprint.on(lab, placed[damaged], f"rm {footprint.DATA}/mon-{damaged}/data/store.db/MANIFEST*")
    built.kill(*built.names("pods", f"mon={damaged}"))
    hosts.kill(lab.lab, placed[away])
    until(lambda: "NotReady" in built.kubectl("get", "nodes"), 120, "the node is missed")
    until(lambda: "quorum" in str(built.status()), 120, "the status tells of it")
    output = orchestrator(built, f"recover --yes --lost {damaged}", (3,))
    assert f"mon.{damaged} cannot be read" in output
    assert f"if it is gone for good: --lost mon.{away}\n" in output

    line = f"recover --yes --lost mon.{damaged} --lost mon.{away}"
    before = copies(lab, placed[good])
    kill_when(built, line, lambda: len(mons(built)) < len(placed))
    kill_when(built, line, lambda: copies(lab, placed[good]) != before)
    output = orchestrator(built, f"{line} --timeout 30", (3,))
    assert "if the operator runs, it goes on" in output
    assert max(copies(lab, placed[good])) in output

    cluster.start(lab, placed[away])
    until(lambda: len(mons(built)) == len(placed), 300, "there are three mons again")
    read_all()
    assert in_quorum(built) & set(placed) == {good}


def test_the_namespace_comes_back_with_the_mons_and_keys_that_the_backup_lacks(
    built: Site, lab: Cluster, laptop: Path, read_all: Check
):
    placed = mons(built)
    stop_operator(built)
    new_key = built.ceph("auth", "rotate", "client.admin")[0]["key"]
    lose_namespace(built)
    line = f"recover --from {laptop}/saved --identity {laptop}/key"
    (laptop / "typo.yaml").write_text(demo.EXAMPLE.read_text().replace("lib/rook", "lib/rok"))
    assert "dataDirHostPath?" in orchestrator(built, f"{line} -f {laptop}/typo.yaml --check", (3,))
    built.kubectl("apply", "--filename", str(demo.EXAMPLE), *RESOURCES)
    until(lambda: "`orchestrator recover`" in str(built.status()), 180, "the status names it")

    before = footprint.folders(lab, "mon-*")
    output = orchestrator(built, f"{line} --check", (10,))
    assert "restore  ConfigMap rook-config-override" in output
    of_cluster = "app!=rook-ceph-operator"
    assert footprint.folders(lab, "mon-*") == before
    assert built.names("services,secrets", of_cluster) == []

    old_copies = copies(lab, lab.nodes[1])
    kill_when(built, f"{line} --yes", lambda: built.names("services", of_cluster))
    kill_when(built, f"{line} --yes", lambda: copies(lab, lab.nodes[1]) != old_copies)
    output = orchestrator(built, f"{line} --yes")
    assert new_key not in output
    assert "user client.admin is newer than the backup" in output

    read_all()
    assert mons(built) == placed
    assert secret(built, "rook-ceph-mon", "ceph-secret") == new_key
    assert built.get("configmap/rook-config-override")["data"] == OVERRIDE


def test_it_also_comes_back_without_a_backup_and_without_one_store(
    built: Site, lab: Cluster, read_all: Check
):
    mon, node = max(mons(built).items())
    address = built.get(f"service/rook-ceph-mon-{min(mons(built))}")["spec"]["clusterIP"]
    stop_operator(built)
    lose_namespace(built)
    footprint.on(lab, node, f"rm -r {footprint.DATA}/mon-{mon}")
    line = f"recover --yes -f {demo.EXAMPLE}"
    built.kubectl("create", "service", "clusterip", "other", "--tcp=80", f"--clusterip={address}")
    assert "The mons need their old addresses" in orchestrator(built, line, (1,))
    built.kubectl("delete", "service", "other")

    assert "Apply your manifests now" in orchestrator(built, line)

    built.kubectl("apply", "--filename", str(demo.EXAMPLE), *RESOURCES)
    read_all()
    assert len(in_quorum(built)) == 3
    for name in ("secret/rook-ceph-mon", "configmap/rook-ceph-mon-endpoints"):
        assert built.get(name)["metadata"]["ownerReferences"]


def lose_all_stores(site: Site, lab: Cluster) -> None:
    """Empty the data folders of all mons, and wait until the status advises a recovery."""
    placed = mons(site)
    for node in placed.values():
        footprint.on(lab, node, f"rm -rf {footprint.DATA}/mon-*/data/*")
    site.kubectl("delete", "pods", "--selector=app=rook-ceph-mon")
    until(lambda: "`orchestrator recover`" in str(site.status()), 180, "the status names it")


def test_the_mons_are_rebuilt_with_a_backup(
    built: Site, lab: Cluster, tmp_path: Path, read_all: Check
):
    private, public = age.new_key()
    (tmp_path / "key").write_bytes(private)
    built.ceph("auth", "get-or-create", "client.far", "mon", "allow r")
    users = built.ceph("auth", "ls")
    orchestrator(built, f"backup -o {tmp_path}/saved -r {public}")
    until(built.are_pgs_split, 300, "the new pools have their PGs")
    lose_all_stores(built, lab)
    line = f"recover --yes --from {tmp_path}/saved --identity {tmp_path}/key"
    kill_when(built, line, lambda: not mons(built))
    kill_when(built, line, lambda: not built.names("pods", "app=rook-ceph-osd"))
    assert "began with a backup" in orchestrator(built, "recover --check", (10,))
    assert "comes back from its OSDs" in orchestrator(built, line)
    assert all(
        "active" in state["state_name"] for state in built.ceph("status")["pgmap"]["pgs_by_state"]
    )
    read_all()
    assert built.ceph("auth", "ls") == users


def test_the_mons_are_rebuilt_with_the_keys_in_secrets(built: Site, lab: Cluster, read_all: Check):
    drivers = built.ceph("auth", "get", "client.csi-cephfs-node")
    lose_all_stores(built, lab)
    advice = "ceph config set global mon_allow_pool_delete true"
    assert advice in orchestrator(built, "recover --yes")
    built.toolbox(*advice.split(), timeout=400)
    for code in csi_users.WARNINGS:  # the record that the operator had muted them is lost
        built.toolbox("ceph", "health", "mute", code, "--sticky", timeout=400)
    read_all()
    assert built.ceph("auth", "get", "client.csi-cephfs-node") == drivers
