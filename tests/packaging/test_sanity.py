"""Runs `ansible-test sanity` on the collection as users get it.

The sanity tests install their own requirements, so only this file needs a package index
for them. pip itself comes from the running Python, because Ansible's download server
cannot be reached.
"""

import os
import re
import shutil
import sys
from pathlib import Path

import pytest

from orchestrator.ansible.content import COLLECTION
from tests.packaging.conftest import VENV_BIN, run_command

pytestmark = [pytest.mark.packaging, pytest.mark.long, pytest.mark.timeout(1500)]

PIP = """\
import subprocess
import sys

subprocess.run([sys.executable, "-m", "ensurepip"], check=True)
wanted = [word for word in sys.argv[1:] if not word.startswith("--no-")]
subprocess.run([sys.executable, "-m", "pip", "install", *wanted], check=True)
"""
# These sanity tests need PowerShell and shellcheck. The collection has no PowerShell or shell
# scripts.
WITHOUT_SUBJECT = ("pslint", "shellcheck")


@pytest.fixture
def collection_copy(collections_path: Path, tmp_path: Path) -> Path:
    """Return a copy of the installed collection, which the tests may write to."""
    copied = tmp_path / "tree"
    shutil.copytree(collections_path, copied)
    return copied.joinpath("ansible_collections", *COLLECTION)


@pytest.fixture
def home(tmp_path: Path) -> Path:
    """Return a home folder whose cache has the script that ansible-test uses to install pip.

    Without this script, ansible-test would try to download it.
    """
    (package,) = (VENV_BIN.parent / "lib").glob("python3*/site-packages/ansible_test")
    source = (package / "_internal" / "python_requirements.py").read_text()
    (version,) = re.findall(r"\bpip='([\d.]+)'", source)
    cache = tmp_path / ".ansible" / "test" / "cache"
    cache.mkdir(parents=True)
    (cache / f"get_pip_{version.replace('.', '_')}.py").write_text(PIP)
    return tmp_path


def test_it_finds_nothing(collection_copy: Path, home: Path) -> None:
    version = f"{sys.version_info.major}.{sys.version_info.minor}"
    words = ("sanity", "--python", version, "--color", "no")
    skipped = (word for name in WITHOUT_SUBJECT for word in ("--skip-test", name))
    env = {"HOME": str(home), "LC_ALL": "C.UTF-8", "PATH": f"{VENV_BIN}:{os.environ['PATH']}"}
    done = run_command(
        VENV_BIN / "ansible-test", *words, *skipped, cwd=collection_copy, env=env, timeout=1400
    )
    for name in ("validate-modules", "import", "pylint", "ansible-doc", "pep8"):
        assert f'Running sanity test "{name}"' in done.stdout + done.stderr
