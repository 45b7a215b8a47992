"""Shows that several processes run at the same time, without a measurement of time."""

from pathlib import Path

from tests.waiting import eventually

SECONDS = 60.0


def wait_for_all_processes(folder: Path, name: str, count: int) -> None:
    """Wait until `count` processes have called this function with the same empty folder."""
    (folder / name).touch()
    eventually(lambda: len(list(folder.iterdir())) == count, SECONDS, pause=0.02)
