"""The jobs of `make test` and of `make test-more`. Long jobs stand first, so they start first."""

import os
from collections.abc import Sequence
from dataclasses import replace

from tests.tiers.jobs import Job

VENV = "venv"
FIRST_LINTERS = ("ruff", "format")
OTHER_LINTERS = ("mypy", "mypy-plugins", "yaml", "docs", "imports")
WITHOUT_HOSTS = (
    ("tests/unit", "tests/golden"),
    ("tests/properties",),
    ("tests/contract",),
    ("tests/simulation",),
)
API_SERVER = "tests/integration/apiserver"
_SPARE_CORES = (os.cpu_count() or 1) - 2


def make(target: str, *needs: str) -> Job:
    """Return a job that runs a target of the Makefile after the jobs named in `needs`."""
    return Job(target, ["make", target], needs)


def pytest(
    name: str, marks: str, arguments: Sequence[str], *needs: str, has_lab: bool = False
) -> Job:
    """Return a job that runs pytest with `-m marks` and the arguments `arguments`."""
    command = [".venv/bin/python", "-m", "pytest", "-m", marks, "-rfE", *arguments]
    return Job(name, command, (VENV, *needs), has_lab)


def files(folder: str, names: str) -> list[str]:
    return [f"tests/{folder}/test_{name}.py" for name in names.split()]


def fast() -> list[Job]:
    """Return the jobs that need no root."""
    workers = [f"--numprocesses={_SPARE_CORES}"] if _SPARE_CORES > 1 else []
    return [
        make(VENV),
        *(make(f"lint-{name}", VENV) for name in FIRST_LINTERS),  # they take seconds
        *(
            pytest(paths[0].removeprefix("tests/"), "not long", [*workers, *paths])
            for paths in WITHOUT_HOSTS
        ),
        *(make(f"lint-{name}", VENV) for name in OTHER_LINTERS),
    ]


def first() -> list[Job]:
    """Return the fast jobs, and a few tests of a real cluster and of the operator."""
    cluster = [*files("e2e", "cluster clients"), "-k", "ceph20"]
    operator = files("integration/apiserver", "pools")
    return [
        make("image-20"),
        pytest("cluster", "not long", cluster, "image-20", has_lab=True),
        *fast(),
        make("kubernetes"),
        pytest("operator", "first", operator, "kubernetes"),
    ]


def more() -> list[Job]:
    """Return all other tests that are not long. Each job with a lab builds it once."""

    def after(earlier: str, job: Job) -> Job:
        # Even idle nodes use much of two cores, so each minute that other jobs add to their life is
        # paid twice. Only one job without a lab runs beside them, to use what they leave.
        return replace(job, after=(earlier,)) if _SPARE_CORES < 1 else job

    def lab(name: str, arguments: Sequence[str], *needs: str) -> Job:
        return after("nodes", pytest(name, "not long", arguments, *needs, has_lab=True))

    ceph_20_image = "image-20"
    node_tests = files("kubernetes", "backups beside cluster leadership mending resources teardown")
    control_plane_tests = files(
        "kubernetes", "control_plane deploy objects rights services_play spare_osds"
    )
    shared_lab_tests = files("e2e", "applications host_keys passwords pool_safety without_quorum")
    hosts = [*shared_lab_tests, "-k", "ceph20"]
    integration = ["tests/integration", "--ignore", API_SERVER, *files("e2e", "refusals")]
    return [
        make(VENV),
        make(ceph_20_image),
        make("kubernetes"),
        make("image-operator", VENV, ceph_20_image, "kubernetes"),
        pytest("nodes", "not long", node_tests, "image-operator", has_lab=True),
        lab("production", ["tests/e2e/production"], ceph_20_image),
        lab("ceph-20", hosts, ceph_20_image),
        lab("small", ["tests/e2e/small"], ceph_20_image),
        make("image-16"),
        make("image-cephadm"),
        make("image-guest", ceph_20_image),
        lab("cephadm", files("e2e", "cephadm"), ceph_20_image, "image-cephadm"),
        lab("encryption", files("e2e", "volumes"), "image-guest"),
        lab("retirement", files("e2e", "retirement"), ceph_20_image),
        lab("disks", files("e2e", "disks"), ceph_20_image),
        lab("molecule", files("e2e", "molecule"), ceph_20_image),
        lab("adoption", files("e2e", "adoption"), ceph_20_image),
        lab("ceph-16", [*files("e2e", "cluster"), "-k", "ceph16"], "image-16"),
        lab("interruption", files("e2e", "interruption"), ceph_20_image),
        make("promtool", VENV),
        pytest("api-server", "not long and not first", [API_SERVER], "kubernetes"),
        after("api-server", pytest("control-plane", "not long", control_plane_tests, "kubernetes")),
        after("control-plane", make("lint-ansible", VENV)),
        after("lint-ansible", pytest("packaging", "not long", ["tests/packaging"], ceph_20_image)),
        after(
            "packaging", pytest("integration", "not long", integration, ceph_20_image, "promtool")
        ),
    ]
