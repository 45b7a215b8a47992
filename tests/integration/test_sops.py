"""Follows the manual's recipes for SOPS, with the real sops, age and Ansible."""

import re
import shutil
import subprocess
import sys
import zipfile
from pathlib import Path

import pytest

from lab import cache, conda
from orchestrator.ansible.inventories import InventoryError
from orchestrator.ansible.results.facts import build_facts
from orchestrator.ansible.run import Runner
from orchestrator.model.facts import Host
from orchestrator.shared.secret_values import digests
from tests.contract.paths import ROOT

pytestmark = pytest.mark.long

SECTION = (ROOT / "docs" / "configuration.md").read_text().partition("### Secrets in SOPS")[2]
SECRETS, VARIABLES, ANSIBLE_CFG = re.findall(r"```\w+\n([^`]*(?:`[^`\n]+`[^`]*)?)```", SECTION)[:3]
PLAINTEXT_DIGESTS = digests({"rgw-keystone": {"password": "hunter2"}})
INVENTORY = f"""
all:
  hosts:
    127.0.0.1: {{ansible_connection: local, ansible_python_interpreter: {sys.executable}}}
"""


def run_command(*arguments: object) -> str:
    command = list(map(str, arguments))
    return subprocess.run(command, check=True, capture_output=True, text=True).stdout


@pytest.fixture(scope="module")
def sops_bin_dir() -> Path:
    prefix = cache.folder("sops") / "programs"
    if not (prefix / "bin" / "sops").exists():
        if not shutil.which("micromamba"):
            pytest.skip("it needs micromamba to download sops")
        run_command(*conda.install_command("micromamba", prefix, "go-sops"))
    return prefix / "bin"


@pytest.fixture(scope="module")
def sops_collections_path(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Take community.sops from the package `ansible`, so that Ansible Galaxy is not needed."""
    folder = tmp_path_factory.mktemp("collections")
    run_command(sys.executable, "-m", "pip", "download", "--no-deps", "--dest", folder, "ansible")
    with zipfile.ZipFile(next(folder.glob("*.whl"))) as wheel:
        sops_folder = "ansible_collections/community/sops/"
        wheel.extractall(
            folder, [name for name in wheel.namelist() if name.startswith(sops_folder)]
        )
    return folder


@pytest.fixture
def folder(tmp_path: Path, sops_bin_dir: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    cluster_folder = tmp_path / "my cluster"
    (cluster_folder / "group_vars" / "all").mkdir(parents=True)
    (cluster_folder / "inventory.yml").write_text(INVENTORY)
    run_command("age-keygen", "-o", tmp_path / "key")
    monkeypatch.setenv("SOPS_AGE_KEY_FILE", str(tmp_path / "key"))
    monkeypatch.setenv("PATH", str(sops_bin_dir), prepend=":")
    monkeypatch.delenv("ANSIBLE_CONFIG", raising=False)
    monkeypatch.chdir(cluster_folder)
    return cluster_folder


def encrypt(path: Path, text: str, folder: Path) -> None:
    path.write_text(text)
    recipient = run_command("age-keygen", "-y", folder.parent / "key").strip()
    run_command("sops", "encrypt", "--age", recipient, "--in-place", path)


def gather_host_facts(folder: Path) -> Host:
    runner = Runner(
        inventories=(folder / "inventory.yml",),
        artifacts=folder.parent / "runs",
        on_progress=lambda _progress: None,
        canceled=lambda: False,
    )
    outcome = runner.observe()
    (host,) = build_facts(runner.members(), outcome).hosts.values()
    assert host.reachable, host.error
    logs = (path for path in (folder.parent / "runs").rglob("*") if path.is_file())
    assert not [path for path in logs if b"hunter2" in path.read_bytes()]
    return host


def test_with_a_lookup_only_secrets_need_the_key(folder: Path) -> None:
    encrypt(folder / "secrets.sops.yml", SECRETS, folder)
    (folder / "group_vars" / "all" / "secrets.yml").write_text(VARIABLES)
    assert gather_host_facts(folder).secrets == PLAINTEXT_DIGESTS

    (folder.parent / "key").unlink()
    assert (
        gather_host_facts(folder).unreadable_secrets[""].problem
        == "ceph_secrets has a lookup that fails"
    )


def test_in_group_vars_it_needs_the_plugin(
    folder: Path, sops_collections_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    path = folder / "group_vars" / "all" / "secrets.sops.yml"
    secrets = "ceph_secrets: {rgw-keystone: {password: hunter2}}\n"
    encrypt(path, secrets, folder)
    assert gather_host_facts(folder).unreadable_secrets["rgw-keystone"].encrypted

    encrypt(path, f"{secrets}ansible_become_password: hunter2\n", folder)
    with pytest.raises(InventoryError, match="ansible_become_password is still encrypted"):
        gather_host_facts(folder)

    (folder / "ansible.cfg").write_text(ANSIBLE_CFG)
    monkeypatch.setenv("ANSIBLE_COLLECTIONS_PATH", str(sops_collections_path))
    assert gather_host_facts(folder).secrets == PLAINTEXT_DIGESTS
