"""Runs `orchestrator` in a fork of a process that has imported it. That saves a second each time.

Tests of signals, terminals and packaging start the real program, and so does test_clients.py.
"""

import multiprocessing
import os
import subprocess
import sys
import tempfile
from collections.abc import Mapping, Sequence
from pathlib import Path

_TIDY_SECONDS = 10
_FORKS = multiprocessing.get_context("forkserver")
_FORKS.set_forkserver_preload(
    [__name__, "orchestrator.cli.common.workstations", "orchestrator.cli.watch"]
)


def run(
    command: Sequence[str], environment: Mapping[str, str], folder: Path, seconds: float
) -> tuple[int, str, str]:
    """Return the exit code, the output and the errors. Raises subprocess.TimeoutExpired."""
    with tempfile.TemporaryDirectory() as scratch:
        streams = [Path(scratch, name) for name in ("out", "err")]
        words = [str(word) for word in command]
        process = _FORKS.Process(target=_main, args=(words, dict(environment), folder, streams))
        process.start()
        try:
            process.join(seconds)
            if process.exitcode is None:
                raise subprocess.TimeoutExpired(words, seconds, *map(Path.read_text, streams))
            return process.exitcode, streams[0].read_text(), streams[1].read_text()
        finally:
            process.join(_TIDY_SECONDS)  # after a Ctrl-C, it has got the signal too
            process.kill()
            process.join()
            process.close()


def _main(words: list[str], environment: dict[str, str], folder: Path, streams: list[Path]) -> None:
    from orchestrator import cli  # noqa: PLC0415 - only the fork needs it

    os.environ.clear()
    os.environ.update(environment)
    os.chdir(folder)
    os.dup2(os.open(os.devnull, os.O_RDONLY), 0)
    for number, path in enumerate(streams, 1):
        os.dup2(os.open(path, os.O_WRONLY | os.O_CREAT | os.O_APPEND), number)
    sys.argv = words
    cli.main()
