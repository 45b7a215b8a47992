"""`pip install` of the wheel alone gives a working `orchestrator` with all of its content."""

import json
import subprocess
import zipfile
from pathlib import Path

import pytest

from orchestrator import __version__
from tests.packaging.conftest import ROOT, Environment, create_environment

pytestmark = [pytest.mark.packaging, pytest.mark.timeout(400)]

MANIFEST = """\
apiVersion: ceph.rook.io/v1
kind: CephCluster
metadata: {name: test, namespace: rook-ceph}
spec:
  dataDirHostPath: /var/lib/rook
  mon: {count: 1}
  storage: {useAllNodes: true, useAllDevices: false}
"""


@pytest.fixture(scope="module")
def venv_with_wheel(wheel_file: Path, tmp_path_factory: pytest.TempPathFactory) -> Environment:
    """Install the wheel and its dependencies into an empty environment, and return it."""
    venv = create_environment(tmp_path_factory.mktemp("wheel"))
    venv.install(wheel_file)
    (venv.home / "cluster.yaml").write_text(MANIFEST)
    return venv


def wheel_paths(wheel_file: Path) -> set[str]:
    """Return the paths of the files in the wheel."""
    return set(zipfile.ZipFile(wheel_file).namelist())


def test_the_wheel_carries_the_whole_collection_and_nothing_made_by_tools(wheel_file: Path) -> None:
    listed = subprocess.run(
        ["git", "ls-files", "-co", "--exclude-standard", "playbooks", "plugins", "roles", "meta"],
        cwd=ROOT,
        capture_output=True,
        text=True,
        check=True,
    ).stdout.split()
    carried = {
        name.removeprefix("orchestrator/content/")
        for name in wheel_paths(wheel_file)
        if name.startswith("orchestrator/content/")
    }
    assert carried == {*listed, "galaxy.yml", "docs/troubleshooting.md"}
    paths = map(Path, wheel_paths(wheel_file))
    assert not [path for path in paths if path.suffix == ".pyc" or "cache" in str(path.parent)]


def test_the_wheel_says_that_it_is_typed_and_has_what_the_report_needs(wheel_file: Path) -> None:
    wanted = {"py.typed", "report/page.html.j2", "report/page.css"}
    assert {f"orchestrator/{name}" for name in wanted} <= wheel_paths(wheel_file)


def test_it_knows_its_version(venv_with_wheel: Environment) -> None:
    out = venv_with_wheel.run("orchestrator", "--version").stdout
    assert out == f"orchestrator, version {__version__}\n"


def test_it_looks_at_hosts_with_its_own_playbooks(
    venv_with_wheel: Environment, localhost_inventory: Path
) -> None:
    """The installed wheel must collect facts with its own playbooks.

    The plan either reports that this machine is not a Ceph host, or shows the disks of a
    lab. Both results are possible only if facts were collected.
    """
    words = ("-f", "cluster.yaml", "-i", localhost_inventory, "-o", "json")
    done = venv_with_wheel.run("orchestrator", "plan", *words, code=None)
    # 3 means that the plan is blocked, and 10 that it has changes.
    assert done.returncode in {3, 10}, done.stderr
    plan = json.loads(done.stdout)
    assert plan["steps"] or "127.0.0.1" in json.dumps(plan["blocked"])


def test_its_playbooks_roles_and_argument_specs_load(
    venv_with_wheel: Environment, localhost_inventory: Path
) -> None:
    code = (
        "from pathlib import Path; from orchestrator.ansible import content;"
        "print(content.link_collection(Path('collections').resolve()), content.root())"
    )
    path, root = venv_with_wheel.run("python", "-c", code).stdout.split()
    env = {"ANSIBLE_COLLECTIONS_PATH": path}
    books = sorted(str(book) for book in (Path(root) / "playbooks").glob("*.yml"))
    assert len(books) >= 6
    venv_with_wheel.run(
        "ansible-playbook", "--syntax-check", "-i", localhost_inventory, *books, **env
    )
    listing = venv_with_wheel.run("ansible-doc", "-t", "role", "-l", "-j", **env).stdout
    roles = {name.rpartition(".")[2] for name in json.loads(listing)}
    assert roles == {role.name for role in (ROOT / "roles").iterdir()}


def test_bash_completes_commands_and_options(venv_with_wheel: Environment) -> None:
    script = venv_with_wheel.run("orchestrator", _ORCHESTRATOR_COMPLETE="bash_source").stdout
    (venv_with_wheel.home / "complete.sh").write_text(script)
    typed = (
        "source complete.sh; COMP_WORDS=(orchestrator sta); COMP_CWORD=1;"
        "_orchestrator_completion orchestrator sta orchestrator; echo ${COMPREPLY[@]};"
        "COMPREPLY=();"
        "COMP_WORDS=(orchestrator run --time); COMP_CWORD=2;"
        "_orchestrator_completion orchestrator --time run; echo ${COMPREPLY[@]}"
    )
    path = f"{venv_with_wheel.directory / 'bin'}:/usr/bin:/bin"
    done = subprocess.run(
        ["/bin/bash", "-c", typed],
        cwd=venv_with_wheel.home,
        env={"PATH": path, "HOME": str(venv_with_wheel.home)},
        capture_output=True,
        text=True,
        check=True,
    )
    assert done.stdout.split() == ["start", "status", "--timeout"]


@pytest.mark.parametrize("shell", ["zsh", "fish"])
def test_other_shells_get_their_script(venv_with_wheel: Environment, shell: str) -> None:
    script = venv_with_wheel.run("orchestrator", _ORCHESTRATOR_COMPLETE=f"{shell}_source").stdout
    assert f"_ORCHESTRATOR_COMPLETE={shell}_complete" in script
