"""The program behind `make test`, `make test-more` and `make test-long`.

A "lab" is a test cluster, and a "part" is a named group of long tests. A part is "due" if it must
run again, for example because a changed file "touches" it. `long.note` records a part's result.
`Ended` has a job's name, its exit code (None if it did not run) and its seconds. `job.then()`
returns the job that takes its place, if any.
"""

import json
import subprocess
import sys
import threading
from types import SimpleNamespace

import pytest

from tests import lab_folders
from tests.tiers import long, parts, summary, touches
from tests.tiers.jobs import Ended, Job, Jobs
from tests.tiers.recording import Recorder
from tests.waiting import eventually


def shell(name, script, *needs, **more):
    """Return a job that runs a shell script after the jobs named in `needs` have passed."""
    return Job(name, ["sh", "-c", script], needs, **more)


def test_a_failure_holds_up_only_what_needs_it_and_its_output_is_shown(tmp_path, capsys):
    jobs = [shell("a", "echo broken; exit 3"), shell("b", "true", "a"), shell("c", "echo quiet")]
    ended = Jobs(tmp_path, at_once=1, labs=1).run(jobs)
    assert {job.name: job.code for job in ended} == {"a": 3, "b": None, "c": 0}
    output = capsys.readouterr().out
    assert ("broken" in output, "quiet" in output, "c: begins" in output) == (True, False, True)


def test_labs_take_turns_while_other_jobs_run_beside_them(tmp_path):
    # `mkdir` fails if two labs run at once. Each lab waits until job c has run.
    alone = f"mkdir {tmp_path}/lab && until [ -e {tmp_path}/beside ]; do sleep 0.01; done"
    labs = [shell(name, f"{alone} && rmdir {tmp_path}/lab", has_lab=True) for name in "ab"]
    jobs = [*labs, shell("c", f"touch {tmp_path}/beside")]
    assert [job.code for job in Jobs(tmp_path, at_once=3, labs=1).run(jobs)] == [0, 0, 0]


@pytest.mark.parametrize(
    ("build", "script", "code"), [("true", "true", 0), ("true", "false", 1), ("false", "", None)]
)
def test_a_job_runs_after_another_one_whatever_its_result(tmp_path, build, script, code):
    jobs = [
        shell("image", build),
        shell("last", "true", after=("first",)),
        shell("first", script, "image"),
        shell("other", "true", after=("first",)),
    ]
    ended = Jobs(tmp_path, at_once=4, labs=1).run(jobs)
    assert [(job.name, job.code) for job in ended[1:2]] == [("first", code)]
    assert [job.code for job in ended[2:]] == [0, 0]


def test_a_ctrl_c_reaches_the_running_jobs_and_starts_no_other(tmp_path):
    script = f"trap 'touch {tmp_path}/tidy; exit 1' INT; touch {tmp_path}/up; while :; do sleep .05; done"  # noqa: E501
    runner = Jobs(tmp_path, at_once=1, labs=1)
    threading.Thread(
        target=lambda: eventually((tmp_path / "up").exists) and runner.interrupt()
    ).start()
    ended = runner.run([shell("a", script), shell("b", "true")])
    assert ([job.code for job in ended], (tmp_path / "tidy").exists()) == ([1, None], True)


def test_the_summary_names_each_skip_and_counts_a_failed_linter():
    tests = [
        {"job": "unit", "test": "t.py::a", "outcome": "passed", "reason": ""},
        {"job": "unit", "test": "t.py::b", "outcome": "skipped", "reason": "no registry"},
        {"job": "unit", "test": "t.py::c", "outcome": "failed", "reason": "assert 1 == 2"},
    ]
    ended = [Ended("unit", 1, 61), Ended("lint", 2, 1), Ended("cluster", None)]
    assert [" ".join(line.split()) for line in summary.lines(ended, tests)] == [
        "unit FAILED 1:01",
        "lint FAILED 0:01",
        "cluster not run 0:00",
        "skipped: t.py::b: no registry",
        "failed: t.py::c: assert 1 == 2",
        "1 passed, 3 failed, 1 skipped",
    ]


TESTS = {
    "a": "import pytest\ndef test_ok(): pass\ndef test_gone(): pytest.skip('no image')",
    "b": "def test_bad(): assert 1 == 2\ndef test_ok(): pass",
    "c": "def test_ok(): pass",
}
CONFTEST = """
from pathlib import Path
from tests.tiers import long, parts
from tests.tiers.recording import pytest_configure
long.RESULTS = Path("results")
parts.PARTS = {name: parts.Part([f"test_{name}.py"]) for name in "abc"}
"""


def test_each_part_gets_its_result_and_a_failed_one_ends_its_lab(tmp_path):
    for name, text in TESTS.items():
        (tmp_path / f"test_{name}.py").write_text(text)
    (tmp_path / "conftest.py").write_text(CONFTEST)
    environment = {
        "PYTHONPATH": str(touches.ROOT),
        "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1",
        "TEST_RECORD": "lab.jsonl",
        "TEST_PARTS": "a b c",
        "TEST_STATE": '{"commit": "1234"}',
    }
    command = [sys.executable, "-m", "pytest", "-q"]
    done = subprocess.run(command, cwd=tmp_path, env=environment, check=False)
    results = map(json.loads, (tmp_path / "results").read_text().splitlines())
    assert [(result["part"], result["passed"], result["commit"]) for result in results] == [
        ("a", True, "1234"),
        ("b", False, "1234"),
    ]
    reasons = [record["reason"] for record in summary.records(tmp_path)]
    assert (done.returncode, reasons) == (1, ["", "no image", "assert 1 == 2", ""])


@pytest.fixture
def results(tmp_path, monkeypatch):
    """Record results in a temporary file, for the commit "c"."""
    monkeypatch.setattr(long, "RESULTS", tmp_path / "results")
    monkeypatch.setattr(long, "_state", dict)
    monkeypatch.delenv("LAB_PODMAN", raising=False)
    monkeypatch.setenv("TEST_STATE", '{"commit": "c", "tree": "t", "runtime": "packages"}')


@pytest.mark.usefixtures("results")
def test_a_part_is_due_unless_it_has_passed_and_nothing_has_touched_it(monkeypatch):
    monkeypatch.setattr(long, "_changed_since", lambda _tree: ["roles/nfs/tasks/main.yml"])
    for part, passed in (("mons", False), ("mons", True), ("keys", False), ("nfs", True)):
        long.note(part, passed=passed, seconds=60)
    assert set(parts.PARTS) - set(long.due()) == {"mons"}
    row_by_part = {line.split()[0]: " ".join(line.split()[1:]) for line in long.table_lines()}
    assert [row_by_part[name] for name in ("mons", "keys", "nfs", "trust")] == [
        "passed 1:00 c",
        "FAILED 1:00 c failed",
        "passed 1:00 c touched by roles/nfs/tasks/main.yml",
        "- - - never run",
    ]


@pytest.mark.usefixtures("results")
def test_a_part_whose_tests_were_all_skipped_has_not_passed(tmp_path):
    test = "tests/kubernetes/test_csi.py::test_it"
    recorder = Recorder(tmp_path / "lab.jsonl", "k8s-csi")
    recorder.pytest_collection_modifyitems(None, [SimpleNamespace(nodeid=test)])
    for when, outcome in (("setup", "skipped"), ("teardown", "passed")):
        recorder.pytest_runtest_logreport(pytest.TestReport(test, None, {}, outcome, None, when))
    assert ["k8s-csi", "skipped", "0:00", "c", "skipped"] in map(str.split, long.table_lines())


@pytest.mark.usefixtures("results")
def test_parts_of_one_lab_share_a_job_and_go_on_after_a_failed_one():
    *_, small, keys = long.jobs(["keys", "sites", "nfs", "stores"])
    assert [job.environment["TEST_PARTS"] for job in (small, keys)] == ["nfs sites stores", "keys"]
    assert small.then() is None  # pytest has failed before any part
    long.note("nfs", passed=False, seconds=1)
    assert small.then().environment["TEST_PARTS"] == "sites stores"


def test_parts_with_the_same_fixture_do_not_remove_each_others_lab(monkeypatch):
    jobs, folders = [job for job in long.jobs(parts.named("all")) if job.has_lab], set()
    for job in jobs:
        monkeypatch.setenv(lab_folders.OWNER, job.environment[lab_folders.OWNER])
        folders.add(lab_folders.folder_for("nodes"))
    assert len(folders) == len(jobs) > 1


@pytest.mark.parametrize(
    ("path", "touched", "spared"),
    [
        ("orchestrator/reconcile/planner.py", "keys k8s-csi", ""),
        ("orchestrator/controller/manager.py", "k8s-csi without-ceph", "keys"),
        ("tests/e2e/test_keys.py", "keys", "mons"),
        ("tests/e2e/wide_cluster.py", "forecasts stretch", "keys"),
        ("tests/e2e/foreign/build.sh", "adoption", "keys"),
        ("docs/mirroring.md", "mirroring k8s-mirroring", "keys"),
        ("tests/unit/test_tiers.py", "", "keys"),
        ("README.md", "", "keys"),
    ],
)
def test_which_parts_a_file_touches(path, touched, spared):
    names = f"{touched} {spared}".split()
    assert [name for name in names if touches.is_touched(name, path)] == touched.split()


def test_each_pattern_of_an_area_names_a_part():
    for pattern in " ".join(touches.AREAS.values()).split():
        assert [name for name in parts.PARTS if touches.fnmatch(name, pattern)], pattern
