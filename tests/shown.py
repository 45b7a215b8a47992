"""Runs the commands of a page in one shell, as a reader would.

A `Block` is a code block of a documentation page. Its `Command`s have the text to run and the
output that the page shows. `missing` returns what the real output lacks of that.
"""

import os
import re
import subprocess
import sys
from pathlib import Path

from handbook.shown import Block, Command, missing

# Printed before and after each exit code, so that the shell's output can be split by command.
END = "\x01"


def run_documented_commands(blocks: list[Block], folder: Path, **environment: str) -> None:
    """Run all commands in one shell that starts in `folder`.

    Each command must print the output that the documentation shows.
    """
    commands = [command for block in blocks for command in block.commands]
    assert commands
    script = "\n".join(f"{command.text}\nprintf '{END}%d{END}\\n' $?" for command in commands)
    done = subprocess.run(
        ["bash", "-c", script],
        cwd=folder,
        env={**os.environ, "COLUMNS": "140", "PATH": venv_path(), **environment},
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
        timeout=900,
        check=False,
    )
    parts = done.stdout.split(END)[:-1]
    outputs, codes = parts[::2], [int(code) for code in parts[1::2]]
    assert len(codes) == len(commands), done.stdout
    for command, output, code in zip(commands, outputs, codes, strict=True):
        assert code in allowed_exit_codes(command), f"{command.text}: exit code {code}\n{output}"
        assert not missing(command, output), (
            f"{command.text} did not print: {missing(command, output)}\nbut:\n{output}"
        )


def venv_path() -> str:
    """Return a PATH that begins with the programs of this Python environment."""
    return f"{Path(sys.executable).parent}:{os.environ['PATH']}"


def allowed_exit_codes(command: Command) -> set[int]:
    """Return the allowed exit codes of a command. A plan with changes exits with 10."""
    plans = re.match(r"orchestrator (plan|release .*--check)", command.text)
    return {0, 10} if plans else {0}
