"""All files have the same version as `orchestrator/__init__.py`."""

import re
import tomllib

import yaml
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.pods import (
    versions as kubernetes_versions,
)

from orchestrator import __version__
from tests.contract.paths import ROOT


def test_the_package_reads_it() -> None:
    project = tomllib.loads((ROOT / "pyproject.toml").read_text())
    assert project["project"]["dynamic"] == ["version"]
    assert "version" not in project["project"]
    assert project["tool"]["hatch"]["version"]["path"] == "orchestrator/__init__.py"


def test_the_collection_repeats_it() -> None:
    assert yaml.safe_load((ROOT / "galaxy.yml").read_text())["version"] == __version__


def test_deployments_have_it() -> None:
    assert __version__ == kubernetes_versions.OPERATOR


def test_pypi_and_galaxy_accept_the_version() -> None:
    assert re.fullmatch(r"\d+\.\d+\.\d+", __version__)


def test_the_oldest_ansible_is_the_same_for_package_and_collection() -> None:
    dependencies = tomllib.loads((ROOT / "pyproject.toml").read_text())["project"]["dependencies"]
    (core,) = (dependency for dependency in dependencies if dependency.startswith("ansible-core"))
    required = yaml.safe_load((ROOT / "meta" / "runtime.yml").read_text())["requires_ansible"]
    assert core.removeprefix("ansible-core") == required
