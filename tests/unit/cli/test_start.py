"""A command loads only what it needs, because imports are most of the time that it takes."""

import os
import subprocess
import sys

import pytest

PROGRAM = """
import atexit, sys
atexit.register(lambda: print(*sys.modules, file=sys.stderr))
from orchestrator.cli import main
main()
"""
SLOW_IMPORTS = {"pydantic", "rich", "yaml", "jinja2", "ansible", "ansible_runner", "kubernetes"}


def output_and_imports(*words, **environment):
    """Return what the command printed, and the modules that it loaded."""
    done = subprocess.run(
        [sys.executable, "-c", PROGRAM, *words],
        env={**os.environ, **environment},
        capture_output=True,
        text=True,
        check=False,
    )
    return done.stdout + done.stderr, set(done.stderr.splitlines()[-1].split())


@pytest.mark.parametrize("words", ["--help", "osd remove --help", "run --no-such-option"])
def test_help_needs_no_library_but_click(words):
    printed, loaded = output_and_imports(*words.split())

    assert "Usage: orchestrator" in printed
    assert loaded & {"click", *SLOW_IMPORTS} == {"click"}


def test_completion_needs_no_library_but_click():
    printed, loaded = output_and_imports(
        _ORCHESTRATOR_COMPLETE="bash_complete", COMP_WORDS="orchestrator run --ti", COMP_CWORD="2"
    )

    assert "--timeout" in printed
    assert loaded & {"click", *SLOW_IMPORTS} == {"click"}
