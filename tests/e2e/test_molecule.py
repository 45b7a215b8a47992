"""Runs the project's Molecule scenarios, and a user's scenario that follows the docs."""

import os
import re
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path

import pytest
import yaml

from tests.e2e.site import ROOT, VENV_BIN

SHARED = ROOT / "molecule" / "shared"
STEPS = ("destroy", "syntax", "create", "converge", "idempotence", "side_effect", "verify")
COLOURS = re.compile(r"\x1b\[[0-9;]*m")

pytestmark = pytest.mark.timeout(1500)


def run_molecule(*words: str, cwd: Path = ROOT, fails: bool = False) -> str:
    """Run Molecule and return its output."""
    done = subprocess.run(
        [str(VENV_BIN / "molecule"), *words],
        cwd=cwd,
        env={
            **os.environ,
            "CEPH_MOLECULE_SHARED": str(SHARED),
            "PATH": f"{VENV_BIN}:{os.environ['PATH']}",
        },
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        stdin=subprocess.DEVNULL,
        text=True,
        timeout=1700,
        check=False,
    )
    assert (done.returncode != 0) == fails, done.stdout
    return COLOURS.sub("", done.stdout)


def lab(folder: Path, *words: str) -> None:
    """Run a command of `python -m lab`, which manages the test hosts of a folder."""
    subprocess.run([sys.executable, "-m", "lab", "--dir", folder, *words], cwd=ROOT, check=True)


def assert_steps_succeeded(scenario: str, text: str, steps: tuple[str, ...] = STEPS) -> None:
    """Check that Molecule's output reports each of these steps as successful."""
    for step in steps:
        assert f"{scenario} ➜ {step}: Executed: Successful" in text, text


@pytest.mark.long
def test_the_whole_cluster() -> None:
    assert_steps_succeeded("default", run_molecule("test", "--scenario-name", "default"))
    assert not (ROOT / ".lab-molecule-default").exists()


@pytest.mark.long
def test_osds_are_made_on_a_host_after_an_aborted_run() -> None:
    folder = ROOT / ".lab-molecule-osd"
    lab(folder, "up", "--hosts", "2", "--disks", "1")
    lab(folder, "kill", "ceph-1")
    assert_steps_succeeded("osd", run_molecule("test", "--scenario-name", "osd"))
    assert not folder.exists()


@pytest.fixture(scope="module")
def project_dir() -> Iterator[Path]:
    """Yield a temporary folder outside this repository.

    Its path is short, because socket paths have a length limit.
    """
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder)
        yield path
        lab(path / ".lab-molecule-mine", "down")


BASE = ("--base-config", str(SHARED / "base.yml"))


@pytest.mark.long
def test_another_projects_scenario_can_use_the_shared_parts(project_dir: Path) -> None:
    page = (ROOT / "docs" / "molecule.md").read_text()
    files = re.findall(r"`(molecule/mine/\w+\.yml)`:\n\n```yaml\n(.*?)```", page, re.DOTALL)
    assert [name for name, _ in files] == [
        "molecule/mine/molecule.yml",
        "molecule/mine/converge.yml",
    ]
    for name, text in files:
        (project_dir / name).parent.mkdir(parents=True, exist_ok=True)
        (project_dir / name).write_text(text)
    assert "molecule --base-config $CEPH_MOLECULE_SHARED/base.yml test -s mine" in page
    assert_steps_succeeded(
        "mine", run_molecule(*BASE, "test", "-s", "mine", "--destroy", "never", cwd=project_dir)
    )


@pytest.mark.long
def test_verify_fails_where_a_daemon_is_missing(project_dir: Path) -> None:
    """`molecule verify` must fail if an OSD is stopped. This uses the previous test's hosts."""
    lab(project_dir / ".lab-molecule-mine", "ssh", "ceph-1", "systemctl", "stop", "ceph-osd@0")
    with (project_dir / "molecule/mine/molecule.yml").open("a") as file:
        file.write("      all: {verify_retries: 0}\n")
    text = run_molecule(*BASE, "verify", "-s", "mine", cwd=project_dir, fails=True)
    assert "failed=1" in text


SITE = (*BASE, "--base-config", str(SHARED / "../manifests/molecule.yml"))
POOL = """\
apiVersion: ceph.rook.io/v1
kind: CephBlockPool
metadata: {name: images, namespace: rook-ceph}
spec:
  replicated: {size: 1, requireSafeReplicaSize: false}
"""


@pytest.fixture
def storage_project(monkeypatch: pytest.MonkeyPatch) -> Iterator[Path]:
    """Yield a user's project with the docs' scenario. Its change adds a pool."""
    page = (ROOT / "docs" / "molecule.md").read_text()
    scenario = page.split("`molecule/site/molecule.yml`:\n\n```yaml\n")[1].partition("```")[0]
    cluster = yaml.safe_load((ROOT / "examples" / "cluster.yaml").read_text())
    nodes = [{"name": "store-1", "devices": [{"name": "/dev/sdb"}]}]
    cluster["spec"].update(mon={"count": 1}, mgr={"count": 1}, storage={"nodes": nodes})
    cluster["spec"]["cephConfig"]["global"]["osd_pool_default_size"] = "1"
    files = {
        "molecule/site/molecule.yml": scenario,
        "manifests/cluster.yaml": yaml.safe_dump(cluster),
        "manifests/pool.yaml": POOL,
    }
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder)
        for name, text in files.items():
            (path / name).parent.mkdir(parents=True, exist_ok=True)
            (path / name).write_text(text)
        monkeypatch.setenv("CEPH_MANIFESTS", "manifests")
        monkeypatch.setenv("CEPH_MANIFESTS_BEFORE", "manifests/cluster.yaml")
        monkeypatch.setenv("XDG_STATE_HOME", str(path / "real-state"))
        yield path
        lab(path / ".lab-molecule-site", "down")


def test_a_users_change_of_manifests_is_tried_after_an_aborted_run(storage_project: Path) -> None:
    lab(storage_project / ".lab-molecule-site", "up", "--hosts", "1", "--disks", "1")
    lab(storage_project / ".lab-molecule-site", "kill", "ceph-1")
    text = run_molecule(*SITE, "test", "-s", "site", "--destroy", "never", cwd=storage_project)
    assert_steps_succeeded("site", text, ("prepare", "converge", "idempotence", "verify"))
    assert "changed=1" in text.split("site ➜ converge: Executing")[1].split("➜ idempotence")[0]
    assert "(item=images)" in text
    assert not (storage_project / "real-state" / "orchestrator").exists()

    (storage_project / "manifests/more.yaml").write_text(POOL.replace("images", "backups"))
    assert "backups" in run_molecule(*SITE, "verify", "-s", "site", cwd=storage_project, fails=True)

    (storage_project / "manifests/more.yaml").unlink()
    cluster = storage_project / "manifests/cluster.yaml"
    cluster.write_text(cluster.read_text().replace("/dev/sdb", "/dev/sdbb"))
    assert "add DeviceNotFound" in run_molecule(
        *SITE, "verify", "-s", "site", cwd=storage_project, fails=True
    )

    run_molecule(*SITE, "destroy", "-s", "site", cwd=storage_project)
    assert not (storage_project / ".lab-molecule-site").exists()


@pytest.mark.long
def test_the_demos_manifests_are_the_default() -> None:
    text = run_molecule("test", "-s", "manifests")
    assert_steps_succeeded("manifests", text, ("converge", "idempotence", "verify"))


@pytest.mark.long
def test_no_host_is_made_for_missing_manifests(storage_project: Path) -> None:
    (storage_project / "manifests").rename(storage_project / "elsewhere")
    text = run_molecule(*SITE, "create", "-s", "site", cwd=storage_project, fails=True)
    assert "CEPH_MANIFESTS is 'manifests'" in text
    assert not (storage_project / ".lab-molecule-site").exists()


@pytest.mark.long
def test_no_host_is_made_for_invalid_manifests(storage_project: Path) -> None:
    (storage_project / "manifests/broken.yaml").write_text("kind: [")
    assert "broken.yaml" in run_molecule(
        *SITE, "create", "-s", "site", cwd=storage_project, fails=True
    )
    assert not (storage_project / ".lab-molecule-site").exists()


def test_a_host_that_the_scenario_has_not_made_is_refused(storage_project: Path) -> None:
    with (storage_project / "molecule/site/molecule.yml").open("a") as file:
        file.write("        ansible_ssh_executable: /bin/false\n")  # in case the guard fails
    text = run_molecule(*SITE, "verify", "-s", "site", cwd=storage_project, fails=True)
    assert "store-1 is no throw-away host" in text
    assert "See that the plan is empty" not in text
