"""Test the sources from which a manifest is read, and the accepted encodings.

Fixtures of conftest.py: `orchestrator` runs the command. "F" and "I" stand for the paths of the
manifest and the inventory. `orchestrator_with_cluster` is `orchestrator` after a run has built the
cluster. Exit code 10 means that changes are pending.
"""

import os
import threading

import pytest
from click.testing import CliRunner

from orchestrator import cli
from tests.fakes.commands import CLUSTER_MANIFEST


@pytest.fixture
def run_with_stdin(orchestrator, tmp_path):
    """Return a function that runs a command with a manifest on its standard input."""

    def call(*words, text=CLUSTER_MANIFEST):
        paths = {"I": str(tmp_path / "hosts.yml")}
        return CliRunner().invoke(cli.cli, [paths.get(word, word) for word in words], input=text)

    return call


def test_the_manifest_is_read_from_standard_input(run_with_stdin, orchestrator):
    result = run_with_stdin("plan", "-f", "-", "-i", "I")

    assert result.exit_code == 10
    assert result.stdout == orchestrator("plan", "-f", "F", "-i", "I").stdout


@pytest.mark.parametrize(
    ("words", "code"),
    [
        (("run",), 0),
        (("status",), 0),
        (("devices",), 0),
        (("delete", "--yes"), 0),
    ],
)
def test_every_command_takes_it(orchestrator_with_cluster, run_with_stdin, words, code):
    assert run_with_stdin(*words, "-f", "-", "-i", "I").exit_code == code


def test_the_report_takes_it(orchestrator_with_cluster, run_with_stdin):
    result = run_with_stdin("report", "-f", "-", "-o", "-")

    assert "rook-ceph/test" in result.stdout
    assert result.exit_code == 0


def test_a_problem_in_it_names_standard_input(run_with_stdin):
    result = run_with_stdin("plan", "-f", "-", "-i", "I", text="kind: Pod\n")

    assert result.exit_code == 2
    assert result.stderr.startswith('Error: standard input:1: kind: "Pod": is not a CephCluster')


def test_a_pipe_by_name_is_read_once_for_a_command_that_asks_twice(
    orchestrator_with_cluster, tmp_path
):
    """A named pipe can be read only once, although `status -i` needs the manifest twice."""
    pipe = tmp_path / "pipe"
    os.mkfifo(pipe)
    writer = threading.Thread(target=pipe.write_text, args=(CLUSTER_MANIFEST,), daemon=True)
    writer.start()

    assert orchestrator_with_cluster("status", "-f", str(pipe), "-i", "I").exit_code == 0
    writer.join()


def test_a_watch_needs_a_file_that_can_be_read_again(run_with_stdin, fake_runner):
    result = run_with_stdin("run", "--watch", "-f", "-", "-i", "I")

    assert result.exit_code == 2
    assert (
        "--watch reads the manifest again and again, but standard input can be read only once; "
        "save it to a file, and name that with -f"
    ) in " ".join(result.stderr.split())
    assert fake_runner.machines.runs == []


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
@pytest.mark.parametrize("end", ["\n", "\r\n", "\r"])
def test_encodings_that_name_themselves_and_all_ends_of_lines_are_read(
    orchestrator, tmp_path, encoding, end
):
    expected = orchestrator("plan", "-f", "F", "-i", "I").stdout
    (tmp_path / "cluster.yaml").write_bytes(CLUSTER_MANIFEST.replace("\n", end).encode(encoding))

    assert orchestrator("plan", "-f", "F", "-i", "I").stdout == expected
