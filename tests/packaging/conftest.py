"""Builds the package and the collection, and installs them into empty environments."""

import os
import subprocess
import sys
import venv
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path

import pytest

from orchestrator.ansible.content import COLLECTION

ROOT = Path(__file__).resolve().parents[2]
VENV_BIN = Path(sys.executable).parent
# These playbooks are parts of other playbooks. They do nothing without variables from the planner.
PARTS = {"services", "unlock", "version"}
PLAYBOOK_NAMES = sorted({path.stem for path in (ROOT / "playbooks").glob("*.yml")} - PARTS)
HIDDEN = ("PYTHONPATH", "VIRTUAL_ENV", "ANSIBLE_CONFIG", "ANSIBLE_COLLECTIONS_PATH")


def run_command(
    *words: str | Path,
    cwd: Path,
    env: Mapping[str, str] | None = None,
    code: int | None = 0,
    timeout: float = 300,
) -> subprocess.CompletedProcess[str]:
    """Run a command without the environment variables that point to this clone.

    It must exit with `code`. None allows any exit code.
    """
    outside = {name: value for name, value in os.environ.items() if name not in HIDDEN}
    done = subprocess.run(
        [str(word) for word in words],
        cwd=cwd,
        env={**outside, **(env or {})},
        capture_output=True,
        text=True,
        timeout=timeout,
        check=False,
    )
    assert code is None or done.returncode == code, done.stdout + done.stderr
    return done


@dataclass(frozen=True)
class Environment:
    """A virtual environment. `home` is an empty directory to work in."""

    directory: Path
    home: Path

    def install(self, *words: str | Path) -> None:
        """Run `pip install` for this environment.

        Python compiles the few files that it imports; pip would compile thousands.
        """
        pip = (
            "-m",
            "pip",
            "--python",
            self.directory / "bin" / "python",
            "install",
            "--no-compile",
        )
        run_command(
            sys.executable, *pip, "--quiet", "--disable-pip-version-check", *words, cwd=self.home
        )

    def run(
        self, name: str, *words: str | Path, code: int | None = 0, **env: str
    ) -> subprocess.CompletedProcess[str]:
        """Run a program of this environment in `home`. `env` adds environment variables."""
        where = {"HOME": str(self.home), "XDG_STATE_HOME": str(self.home / "state"), **env}
        where["PATH"] = f"{self.directory / 'bin'}{os.pathsep}{os.environ['PATH']}"
        return run_command(
            self.directory / "bin" / name, *words, cwd=self.home, env=where, code=code
        )


def create_environment(directory: Path) -> Environment:
    """Create an empty virtual environment and its home in this directory."""
    venv.create(directory / "venv")
    (directory / "home").mkdir()
    return Environment(directory / "venv", directory / "home")


@pytest.fixture(scope="session")
def wheel_file(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Build the wheel from the source distribution, as `python -m build` does."""
    out = tmp_path_factory.mktemp("dist")
    run_command(sys.executable, "-m", "build", "--no-isolation", "--outdir", out, ROOT, cwd=ROOT)
    (wheel_file,) = out.glob("*.whl")
    return wheel_file


@pytest.fixture(scope="session")
def collection_tarball(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Build the collection's tarball and return its path."""
    out = tmp_path_factory.mktemp("artifact")
    run_command(VENV_BIN / "ansible-galaxy", "collection", "build", "--output-path", out, cwd=ROOT)
    (tarball,) = out.glob("*.tar.gz")
    return tarball


@pytest.fixture(scope="session")
def collections_path(collection_tarball: Path, tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return a collections path that contains only the installed collection."""
    path = tmp_path_factory.mktemp("collections")
    install = ("collection", "install", "--offline", "-p", path, collection_tarball)
    run_command(VENV_BIN / "ansible-galaxy", *install, cwd=path)
    assert (path.joinpath("ansible_collections", *COLLECTION) / "MANIFEST.json").is_file()
    return path


LOCAL_INVENTORY = """\
all:
  hosts:
    127.0.0.1:
      ansible_connection: local
      ceph_packages: unmanaged
      ansible_python_interpreter: /usr/bin/python3
  children: {mons: {hosts: {127.0.0.1: {}}}, mgrs: {}, osds: {}}
"""


@pytest.fixture(scope="session")
def localhost_inventory(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return an inventory that contains only this machine."""
    path = tmp_path_factory.mktemp("inventory") / "hosts.yml"
    path.write_text(LOCAL_INVENTORY)
    return path
