"""`make dist`, and each of its files installed outside the clone.

The lab's Debian and kubectl stand in for the published images, and the CSI drivers are left out.
"""

import json
import os
import shutil

import helm_python as helm
import pytest

from lab import podman, proc
from lab.kubernetes import binaries, cluster, kubectl, operator_image, pods
from lab.settings import Options
from orchestrator import __version__
from tests import lab_folders
from tests.e2e.production.admin import Admin
from tests.e2e.site import ROOT, temporary_lab
from tests.packaging.conftest import create_environment, run_command

pytestmark = [pytest.mark.long, pytest.mark.timeout(1800)]

IMAGE, RELEASE = "localhost/ceph-orchestrator-dist:made", f"ceph-orchestrator-{__version__}"


@pytest.fixture(scope="module")
def dist(tmp_path_factory):
    """A copy of dist/. Podman has the image only from the archive there."""
    binaries.ensure()
    path = {"PATH": f"{binaries.path('kubectl').parent}:{os.environ['PATH']}"}
    make = ("make", "dist", f"IMAGE={IMAGE}", "DRIVERS=no", *operator_image.make_variables())
    run_command(*make, cwd=ROOT, env=path, timeout=1200)
    folder = shutil.move(ROOT / "dist", tmp_path_factory.mktemp("release") / "dist")
    podman.run("rmi", IMAGE)
    podman.run("load", "--input", str(folder / f"{RELEASE}-image.tar"))
    yield folder
    podman.run("rmi", IMAGE)


def test_each_file_has_its_checksum(dist):
    checked = run_command("sha256sum", "--check", "SHA256SUMS", cwd=dist).stdout
    assert checked.count(": OK") == len(list(dist.iterdir())) - 1 == 5


def test_actionlint_accepts_the_workflow():
    proc.run(["make", "--directory", str(ROOT), "lint-workflow"])


def test_the_image_builds_a_cluster_that_the_wheel_and_the_collection_can_read(dist, tmp_path):
    with temporary_lab("dist", "--hosts", "1", "--disks", "1") as site:
        admin, home = Admin(site), tmp_path / "root"
        admin.folder.mkdir(exist_ok=True)
        home.mkdir()
        key = f"--volume={site.folder}/ssh/id_ed25519:/root/.ssh/id_ed25519:ro"
        mounts = (f"--volume={home}:/root", key, f"--volume={admin.folder}:/cluster")
        options = ("--rm", "--user=0", "--network=host", "--env=HOME=/root", "--workdir=/cluster")
        alias = ("run", *podman.limits(), *options, *mounts, IMAGE)

        podman.run(*alias, "init", f"root@{admin.address('ceph-1')}", "--allow-loop-devices")
        podman.run(*alias, "run", "--yes")
        assert [osd["up"] for osd in site.ceph("osd dump")["osds"]] == [1]

        outside = create_environment(tmp_path)
        outside.install(*dist.glob("*.whl"))
        files = ("-f", admin.folder / "manifests", "-i", site.inventory)
        shown = json.loads(outside.run("orchestrator", "daemons", *files, "-o", "json").stdout)
        assert "osd.0" in {daemon["name"] for daemon in shown["daemons"]}

        outside.run("ansible-galaxy", "collection", "install", "--offline", *dist.glob("*.tar.gz"))
        played = outside.run(
            "ansible-playbook", "-i", site.inventory, "ceph_orchestrator.ceph.facts"
        )
        assert "failed=0" in played.stdout


def test_the_manifest_and_the_chart_each_start_an_operator(dist):
    nodes = cluster.Cluster(lab_folders.folder_for("dist-nodes"))

    def in_namespace(namespace, *words):
        return kubectl.run(nodes.kubeconfig, "--namespace", namespace, *words, timeout=400)

    try:
        cluster.up(nodes, 1, Options(disks=0), IMAGE)
        pods.load(nodes.lab, nodes.nodes, IMAGE)
        in_namespace("rook-ceph", "apply", "--server-side", f"--filename={dist / RELEASE}.yaml")
        in_namespace("second", "create", "namespace", "second")
        releases = helm.Config(kubeconfig_path=nodes.kubeconfig, namespace="second")
        releases.install(dist / f"{RELEASE}.tgz", "ceph-orchestrator", namespace="second")
        for namespace in ("rook-ceph", "second"):
            operator = "deployment/rook-ceph-operator"
            in_namespace(namespace, "rollout", "status", operator, "--timeout=300s")
            assert __version__ in in_namespace(
                namespace, "exec", operator, "--", "orchestrator", "--version"
            )
    finally:
        cluster.down(nodes)
