"""Tests the collection with the newest ansible-core, on a lab host.

That version needs a newer Python than the oldest ansible-core supports.

The orchestrator starts Ansible through `launcher`, which patches the releases in `patches.TESTED`.
"""

import json
import re
from importlib.metadata import version
from pathlib import Path
from typing import Any

import pytest

from lab import images, podman
from orchestrator.ansible import content
from orchestrator.ansible.launching import launcher, patches
from tests.packaging.conftest import PLAYBOOK_NAMES, VENV_BIN, run_command

pytestmark = [pytest.mark.packaging, pytest.mark.timeout(600)]

# The Debian release of the lab host's image.
SUITE = "forky"
LIMITS = ("--ulimit", "nofile=1024:1024", "--ulimit", "nproc=1024:1024", "--timeout", "280")
GROUPING = """
- hosts: all
  gather_facts: false
  tasks:
    - ansible.builtin.group_by: {key: "of_{{ inventory_hostname }}"}
"""
"""Since Ansible 2.22, the worker of such a task waits for an answer of the main process."""


class Newest:
    """Runs ansible-core as `python3 -m ansible` on a lab host that has no network."""

    def __init__(self, image: str, core: Path, mounts: tuple[Path, ...]) -> None:
        volumes = (word for path in (core, *mounts) for word in ("-v", f"{path}:{path}:ro"))
        self.core = core
        self._start = ("run", "--rm", "--network", "none", *LIMITS, *volumes, "--entrypoint", "env")
        self._start += (image, f"PYTHONPATH={core}", "LC_ALL=C.UTF-8", "HOME=/root")

    def __call__(self, *words: str | Path, **env: str) -> str:
        settings = (f"{name}={value}" for name, value in env.items())
        done = podman.attempt(*self._start, *settings, *map(str, words))
        assert done.returncode == 0, done.stdout + done.stderr
        return done.stdout


@pytest.fixture(scope="module")
def newest_ansible(
    collections_path: Path, localhost_inventory: Path, tmp_path_factory: pytest.TempPathFactory
) -> Newest:
    return install_ansible(
        "ansible-core", (collections_path, localhost_inventory.parent), tmp_path_factory
    )


def install_ansible(
    requirement: str, mounts: tuple[Path, ...], tmp_path_factory: pytest.TempPathFactory
) -> Newest:
    """Install an ansible-core for the lab host's Python, and return a runner for it."""
    image = images.ensure(SUITE)
    empty = tmp_path_factory.mktemp("empty")
    bare = Newest(image, empty, ())
    code = "import sys; print('%d.%d' % sys.version_info[:2])"
    python = bare("python3", "-c", code).strip()
    core = tmp_path_factory.mktemp("newest")
    pip = ("-m", "pip", "install", "--quiet", "--disable-pip-version-check", "--target", core)
    pip_arguments = ("--python-version", python, "--only-binary=:all:", "--upgrade", requirement)
    run_command(VENV_BIN / "python", *pip, *pip_arguments, cwd=core)
    return Newest(image, core, (*mounts, content.root()))


def ansible_environment(collections_path: Path) -> dict[str, str]:
    """Return the environment variables with which Ansible finds the collection."""
    return {
        "ANSIBLE_COLLECTIONS_PATH": str(collections_path),
        "ANSIBLE_COLLECTIONS_ON_ANSIBLE_VERSION_MISMATCH": "error",
        "ANSIBLE_NOCOLOR": "1",
    }


def test_the_newest_ansible_runs_it(
    newest_ansible: Newest, collections_path: Path, localhost_inventory: Path
) -> None:
    env = ansible_environment(collections_path)
    version_output = newest_ansible("python3", "-m", "ansible", "playbook", "--version", **env)
    core_version = re.search(r"core (\d+)\.(\d+)\.", version_output)
    assert core_version
    assert (int(core_version[1]), int(core_version[2])) >= (2, 20), version_output
    playbook = ("python3", "-m", "ansible", "playbook", "-i", localhost_inventory)
    newest_ansible(
        *playbook,
        "--syntax-check",
        *(f"ceph_orchestrator.ceph.{book}" for book in PLAYBOOK_NAMES),
        **env,
    )
    out = newest_ansible(*playbook, "ceph_orchestrator.ceph.facts", **env)
    assert re.search(r"127\.0\.0\.1 .*ok=[1-9]\d* .*changed=0 .*failed=0", out), out
    assert "DEPRECATION" not in out


def test_the_newest_ansible_reads_every_document(
    newest_ansible: Newest, collections_path: Path
) -> None:
    env = ansible_environment(collections_path)
    doc = ("python3", "-m", "ansible", "doc", "-j")
    for kind in ("module", "filter"):
        listing = newest_ansible(*doc, "-t", kind, "-l", "ceph_orchestrator.ceph", **env)
        names = sorted(json.loads(listing))
        assert names, kind
        plugin_docs: dict[str, Any] = json.loads(newest_ansible(*doc, "-t", kind, *names, **env))
        assert set(plugin_docs) == set(names)
        assert all(
            entry["doc"] and entry["examples"] and entry["return"] for entry in plugin_docs.values()
        )


@pytest.mark.parametrize(
    "release",
    ["newest", *(name for name in patches.TESTED if not version("ansible-core").startswith(name))],
)
def test_the_launcher_runs_the_newest_and_each_patched_release(
    release: str,
    newest_ansible: Newest,
    collections_path: Path,
    localhost_inventory: Path,
    tmp_path_factory: pytest.TempPathFactory,
) -> None:
    ansible = newest_ansible
    if release != "newest" and not any(newest_ansible.core.glob(f"ansible_core-{release}.*")):
        mounts = (collections_path, localhost_inventory.parent)
        ansible = install_ansible(f"ansible-core=={release}.*", mounts, tmp_path_factory)
    (play := localhost_inventory.with_name("grouping.yml")).write_text(GROUPING)
    launch = ("python3", "-P", launcher.__file__, "/root/cache", collections_path)
    playbook = (*launch, ansible.core / "bin" / "ansible-playbook")
    env = ansible_environment(collections_path)
    out = ansible(*playbook, "-i", "a,b,c,d,e,f,", "-c", "local", "--forks", "2", play, **env)
    assert len(re.findall(r"ok=1 .*failed=0", out)) == 6, out
    out = ansible(*playbook, "-i", localhost_inventory, "ceph_orchestrator.ceph.facts", **env)
    assert re.search(r"127\.0\.0\.1 .*ok=[1-9]\d* .*failed=0", out), out
