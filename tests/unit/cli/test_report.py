"""`orchestrator report` writes one page about the last run.

Fixtures of conftest.py: `orchestrator` runs the command. "F" and "I" stand for the paths of the
manifest and the inventory. `orchestrator_with_cluster` is `orchestrator` after a run has built the
cluster. With `fake_runner.broken = "ansible"`, gathering facts fails.
"""

from orchestrator.stores import files
from tests.fakes.commands import CLUSTER_KEY, state_home


def test_a_run_can_be_reported(orchestrator_with_cluster, tmp_path):
    page = tmp_path / "page.html"
    result = orchestrator_with_cluster("report", "-o", str(page))

    assert result.exit_code == 0
    assert result.stderr == f"rook-ceph/test: the report of the last run is in {page}\n"
    text = page.read_text()
    assert "converged: nothing is left to do" in text
    assert "new cluster, 10.0.0.1" in text
    assert "running, in quorum" in text
    assert "wwn-sda" in text


def test_a_report_goes_to_stdout_where_that_is_asked_for(orchestrator_with_cluster):
    result = orchestrator_with_cluster("report", "-f", "F", "-o", "-")

    assert result.exit_code == 0
    assert result.stdout.startswith("<!DOCTYPE html>")
    assert result.stderr == ""


def test_a_failed_run_is_reported_with_its_words(orchestrator, fake_runner):
    fake_runner.broken = "ansible"
    assert orchestrator("run", "-f", "F", "-i", "I").exit_code == 1

    page = orchestrator("report", "-f", "F", "-o", "-").stdout
    assert "ERROR! no module named x" in page
    assert '<span class="word bad">failed</span>' in page


def test_plan_and_status_do_not_change_the_report_of_the_last_run(orchestrator_with_cluster):
    before = orchestrator_with_cluster("report", "-o", "-").stdout
    assert orchestrator_with_cluster("plan", "-f", "F", "-i", "I").exit_code == 0
    assert orchestrator_with_cluster("status", "-f", "F", "-i", "I").exit_code == 0
    after = orchestrator_with_cluster("report", "-o", "-").stdout

    assert before.count("new cluster, 10.0.0.1") == after.count("new cluster, 10.0.0.1") == 1


def test_without_a_run_there_is_nothing_to_report_and_no_file_is_made(orchestrator, tmp_path):
    page = tmp_path / "page.html"
    result = orchestrator("report", "-f", "F", "-o", str(page))

    assert result.exit_code == 1
    assert "no run of rook-ceph/test is known here" in result.stderr
    assert not page.exists()


def test_an_invalid_record_gives_no_traceback(orchestrator_with_cluster, tmp_path):
    files.LastRunFile(state_home(tmp_path)).put(CLUSTER_KEY, {"from": "the future"})
    result = orchestrator_with_cluster("report", "-o", "-")

    assert result.exit_code == 3
    assert "another version noted the last run" in result.stderr


def test_a_place_that_cannot_be_written_is_wrong_usage(orchestrator_with_cluster, tmp_path):
    place = tmp_path / "missing" / "report.html"

    result = orchestrator_with_cluster("report", "-f", "F", "-o", str(place))

    assert result.exit_code == 2
    assert f"Error: Could not open file '{place}': No such file or directory" in result.stderr
