"""Test how the benchmark runs commands: their output, duration and error messages."""

import sys

import pytest

from bench import commands
from lab.proc import LabError


def python_command(text):
    return [sys.executable, "-c", text]


def test_both_outputs_are_returned_and_the_environment_is_extended():
    text = (
        "import os, sys; print(os.environ['WHO'], file=sys.stderr); print(bool(os.environ['PATH']))"
    )

    printed = commands.run(python_command(text), environment={"WHO": "bench"}, timeout=60)

    assert sorted(printed.splitlines()) == ["True", "bench"]


def test_a_failure_shows_the_command_and_the_end_of_its_output():
    with pytest.raises(LabError, match=r"-c .*sys.exit.* failed \(3\):\nno such host\n$"):
        commands.timed(python_command("import sys; print('no such host'); sys.exit(3)"), timeout=60)


def test_the_time_is_that_of_the_program():
    assert 0.2 < commands.timed(python_command("import time; time.sleep(0.2)"), timeout=60) < 60
