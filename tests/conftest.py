"""Fixtures with a real Kubernetes, and the check of shared clusters after each file."""

from collections.abc import Callable, Iterator
from pathlib import Path

import hypothesis
import pytest

from lab.kubernetes.plane import API, ControlPlane
from lab.kubernetes.where import Where
from tests import collection, sharing

pytest_plugins = ["tests.tiers.recording"]

collection.register()
# How long an example takes is a matter of who else works on the machine.
hypothesis.settings.register_profile("tests", deadline=None)
hypothesis.settings.load_profile("tests")

KUBERNETES = {"control_plane", "new_control_plane"}
NewControlPlane = Callable[..., ControlPlane]


def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    for item in items:
        if KUBERNETES & set(getattr(item, "fixturenames", ())):
            item.add_marker("kubernetes")


def pytest_keyboard_interrupt() -> None:
    sharing.forget_all()


@pytest.fixture(scope="module", autouse=True)
def _shared_clusters_stay_sound(request: pytest.FixtureRequest) -> Iterator[None]:
    """After each file, every shared cluster must be healthy and have an empty plan."""
    yield
    sharing.check_all(request.node.nodeid)


@pytest.fixture(scope="session")
def control_plane(tmp_path_factory: pytest.TempPathFactory) -> Iterator[ControlPlane]:
    """etcd and an API server without nodes. All tests share them, so clean up after yours."""
    where = Where(folder=tmp_path_factory.mktemp("kubernetes"))
    # With `bound`, the programs end when the thread ends that has started them.
    plane = ControlPlane(where=where, bound=True)
    try:
        plane.up()
        yield plane
    finally:
        plane.down()


@pytest.fixture
def new_control_plane(tmp_path: Path) -> Iterator[NewControlPlane]:
    """Return a function that makes a control plane for one test, which may stop and start it.

    Its argument is the programs: `API` without controllers, or `WHOLE`.
    """
    planes: list[ControlPlane] = []

    def make(programs: tuple[str, ...] = API) -> ControlPlane:
        where = Where(folder=tmp_path / f"kubernetes-{len(planes)}")
        planes.append(ControlPlane(where=where, programs=programs, bound=True))
        planes[-1].up()
        return planes[-1]

    yield make
    for plane in planes:
        plane.down()
