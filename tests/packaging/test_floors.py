"""The lowest version of each dependency that pyproject.toml allows is installed, and works."""

import re
import tomllib

import pytest

from tests.packaging.conftest import PLAYBOOK_NAMES, ROOT, create_environment

pytestmark = [pytest.mark.packaging, pytest.mark.timeout(400)]

PROJECT = tomllib.loads((ROOT / "pyproject.toml").read_text())["project"]


def lowest_versions(requirements):
    """Return the lowest allowed version of each package, from requirements like `name>=1.2`."""
    return dict(re.match(r"([\w-]+)>=([\d.]+)", text).groups() for text in requirements)


def pinned_requirements(versions):
    return [f"{name}=={version}" for name, version in versions.items()]


FLOORS = lowest_versions(PROJECT["dependencies"])


@pytest.fixture(scope="module")
def oldest_venv(tmp_path_factory):
    """Return an environment that has only Ansible, until a test installs the package."""
    venv = create_environment(tmp_path_factory.mktemp("floors"))
    venv.install(
        *pinned_requirements(
            {name: FLOORS[name] for name in ("ansible-core", "cryptography", "jinja2")}
        )
    )
    return venv


def test_the_oldest_ansible_runs_the_collection(oldest_venv, collections_path, localhost_inventory):
    env = {"ANSIBLE_COLLECTIONS_PATH": str(collections_path), "ANSIBLE_NOCOLOR": "1"}
    books = (f"ceph_orchestrator.ceph.{book}" for book in PLAYBOOK_NAMES)
    oldest_venv.run("ansible-playbook", "--syntax-check", "-i", localhost_inventory, *books, **env)
    done = oldest_venv.run(
        "ansible-playbook", "-i", localhost_inventory, "ceph_orchestrator.ceph.facts", **env
    )
    assert re.search(r"127\.0\.0\.1 .*ok=[1-9]\d* .*changed=0 .*failed=0", done.stdout)
    assert (
        f"[core {FLOORS['ansible-core']}]"
        in oldest_venv.run("ansible-playbook", "--version").stdout
    )


def test_the_oldest_libraries_validate_and_plan_without_a_warning(
    oldest_venv, wheel_file, localhost_inventory
):
    oldest_venv.install(wheel_file, *pinned_requirements(FLOORS))
    assert (
        oldest_venv.run("orchestrator", "validate", "-f", ROOT / "examples/demo.yaml").stderr == ""
    )
    words = ("plan", "-f", ROOT / "examples/cluster.yaml", "-i", localhost_inventory)
    # This machine is no Ceph host, or has the disks of a lab. Only its facts can tell which.
    # Exit code 3 means that the plan is blocked.
    done = oldest_venv.run("orchestrator", *words, code=3)
    assert "127.0.0.1" in done.stdout
    assert "Warning" not in done.stderr


@pytest.mark.long
def test_the_oldest_libraries_of_the_operator_load(oldest_venv, wheel_file):
    """The Kubernetes client needs newer versions of some libraries, so they are not pinned."""
    oldest_venv.install(
        wheel_file,
        *pinned_requirements(lowest_versions(PROJECT["optional-dependencies"]["kubernetes"])),
    )
    code = (
        "from orchestrator.controller import operator;"
        "from orchestrator.controller.process import logs, metrics;"
        "from kubernetes.client import Configuration; print(Configuration().keep_alive)"
    )
    assert oldest_venv.run("python", "-W", "error", "-c", code).stdout == "False\n"
