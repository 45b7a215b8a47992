"""Tests the collection's tarball without the Python package.

The tests check its content, and that an old Ansible is refused. test_floors.py runs it with the
oldest ansible-core that is allowed, and test_newest.py with the newest.
"""

import json
import re
import tarfile
from pathlib import Path
from typing import Any

import pytest

from tests.packaging.conftest import (
    PLAYBOOK_NAMES,
    ROOT,
    VENV_BIN,
    Environment,
    create_environment,
    run_command,
)

pytestmark = [pytest.mark.packaging, pytest.mark.timeout(400)]

TOO_OLD = "2.15.*"
PACKED_PATHS = {
    *("plugins", "roles", "playbooks", "meta", "docs", "examples", "inventory", "molecule", "tests")
}


def tarball_paths(collection_tarball: Path) -> list[str]:
    """Return the paths of the files in the tarball."""
    with tarfile.open(collection_tarball) as archive:
        return [member.name for member in archive.getmembers() if member.isfile()]


def read_plugin_docs(collections_path: Path, kind: str) -> dict[str, Any]:
    """Return the documentation of all plugins of one type, as ansible-doc shows it."""
    env = {"ANSIBLE_COLLECTIONS_PATH": str(collections_path)}
    doc = (VENV_BIN / "ansible-doc", "-t", kind, "-j")
    listing = run_command(
        *doc, "-l", "ceph_orchestrator.ceph", cwd=collections_path, env=env
    ).stdout
    names = sorted(json.loads(listing))
    plugin_docs: dict[str, Any] = json.loads(
        run_command(*doc, *names, cwd=collections_path, env=env).stdout
    )
    assert set(plugin_docs) == set(names)
    return plugin_docs


def test_it_carries_the_content_and_nothing_made_by_tools(collection_tarball: Path) -> None:
    file_names = tarball_paths(collection_tarball)
    folders = {name.partition("/")[0] for name in file_names if "/" in name}
    assert {"plugins", "roles", "playbooks", "meta"} <= folders <= PACKED_PATHS
    assert {name.rpartition("/")[0] for name in file_names if name.startswith("tests/")} == {
        "tests/sanity"
    }
    assert not [
        name for name in file_names if re.search(r"(^|/)\.|__pycache__|\.pyc$|\.toml$", name)
    ]


def test_nothing_in_it_needs_the_python_package() -> None:
    sources = list((ROOT / "plugins").rglob("*.py"))
    sources += (ROOT / "roles").rglob("*.py")
    assert len(sources) > 40
    imported = re.compile(r"^\s*(from|import) orchestrator\b", re.MULTILINE)
    assert not [path for path in sources if imported.search(path.read_text())]


@pytest.mark.parametrize("kind", ["module", "filter"])
def test_ansible_doc_shows_everything(collections_path: Path, kind: str) -> None:
    plugin_docs = read_plugin_docs(collections_path, kind)
    assert len(plugin_docs) >= 9
    for name, entry in plugin_docs.items():
        assert entry["doc"]["short_description"], name
        assert entry["examples"], name
        assert entry["return"], name
        options = entry["doc"].get("options") or {}
        assert all(option["description"] for option in options.values()), name
        assert all("sample" in value or "contains" in value for value in entry["return"].values())


def test_ansible_doc_shows_every_role(collections_path: Path) -> None:
    role_docs = read_plugin_docs(collections_path, "role")
    assert {name.rpartition(".")[2] for name in role_docs} == {
        role.name for role in (ROOT / "roles").iterdir()
    }
    for name, role in role_docs.items():
        for entry in role["entry_points"].values():
            assert entry["short_description"], name


def with_core(version: str, directory: Path) -> Environment:
    """Return an environment with only this ansible-core and the collection's requirements."""
    venv = create_environment(directory)
    venv.install(f"ansible-core=={version}")
    return venv


@pytest.fixture(scope="module")
def too_old(tmp_path_factory: pytest.TempPathFactory) -> Environment:
    """Return an environment with an ansible-core that the collection does not support."""
    return with_core(TOO_OLD, tmp_path_factory.mktemp("too-old"))


@pytest.mark.parametrize(
    "book",
    [
        pytest.param(book, marks=() if book == "site" else pytest.mark.long)
        for book in PLAYBOOK_NAMES
    ],
)
def test_an_older_ansible_is_refused_before_the_first_task(
    collections_path: Path, localhost_inventory: Path, too_old: Environment, book: str
) -> None:
    env = {"ANSIBLE_COLLECTIONS_PATH": str(collections_path), "ANSIBLE_NOCOLOR": "1"}
    words = ("-i", localhost_inventory, f"ceph_orchestrator.ceph.{book}")
    done = too_old.run("ansible-playbook", *words, code=None, **env)
    assert done.returncode != 0
    assert "needs ansible-core 2.16 or later; this is 2.15" in done.stdout
    assert re.findall(r"TASK \[(.*)\]", done.stdout) == ["Check the version of Ansible"]


def test_an_older_ansible_can_be_told_to_refuse_by_itself(
    collections_path: Path, localhost_inventory: Path, too_old: Environment
) -> None:
    env = {"ANSIBLE_COLLECTIONS_PATH": str(collections_path), "ANSIBLE_NOCOLOR": "1"}
    strict = {**env, "ANSIBLE_COLLECTIONS_ON_ANSIBLE_VERSION_MISMATCH": "error"}
    done = too_old.run(
        "ansible-playbook",
        "-i",
        localhost_inventory,
        "ceph_orchestrator.ceph.facts",
        code=None,
        **strict,
    )
    assert done.returncode != 0
    assert "does not support Ansible version 2.15" in " ".join(done.stderr.split())
    assert "TASK" not in done.stdout
