"""One lab and one cluster for each release of Ceph, shared by every test of that release."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from tests import sharing
from tests.e2e import runtime
from tests.e2e.site import CommandResult, Site, assert_succeeded, temporary_lab

RELEASES = ("20",) if runtime.PODMAN else ("20", "16")
LONG_ON_16 = (
    "test_pool_safety.py",
    "test_applications.py",
    "test_clients.py",
    "test_host_keys.py",
    "test_passwords.py",
    "test_without_quorum.py",
    "test_an_empty_workstation_picks_the_cluster_up",
    "test_daemons_stopped_by_hand_are_started_again",
)
"""These files and tests take minutes and are the same on both releases, so on 16 they are long."""


def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    for item in items:
        if Path(item.path).is_relative_to(Path(__file__).parent):
            item.add_marker("e2e")
        names = {Path(item.path).name, item.name.partition("[")[0]}
        if names & set(LONG_ON_16) and "[ceph16" in item.name:
            item.add_marker("long")


@pytest.fixture(scope="session", params=RELEASES, ids=lambda major: f"ceph{major}")
def site(request: pytest.FixtureRequest) -> Iterator[Site]:
    """Three hosts with two disks each, empty."""
    with temporary_lab(request.param, "--hosts", "3", ceph=request.param) as lab:
        yield lab


@pytest.fixture(scope="session")
def initial_run(site: Site) -> Iterator[CommandResult]:
    """The first run of `orchestrator run` on the empty hosts of `site`."""
    done = site.orchestrator("run", "--output", "plain")
    assert_succeeded(done)
    (site.folder / "first-runs").write_text(" ".join(site.runs()))  # later runs rotate them away
    with sharing.checked_after_each_file(
        f"the cluster of Ceph {site.ceph_major}", site.assert_healthy_and_converged
    ):
        yield done
