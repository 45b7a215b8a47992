"""Runs all commands of the pages about a first cluster and a first object, in a new checkout.

A `Block` is a block of commands on a page.
"""

import tempfile
from collections.abc import Iterator
from pathlib import Path

import pytest

from handbook.shown import Block, blocks
from tests import shown
from tests.e2e.site import ROOT, assert_succeeded, run_command

LEFT_OUT = frozenset({".git", ".lab", ".bench", ".cache"})


@pytest.fixture
def checkout() -> Iterator[Path]:
    """Yield a temporary folder with links to the content of the repository.

    The folder gets its own lab and its own new files. Its path is short, because socket
    paths have a length limit.
    """
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        for path in ROOT.iterdir():
            if path.name not in LEFT_OUT and not path.name.startswith(".lab"):
                (folder / path.name).symlink_to(path)
        yield folder
        assert_succeeded(run_command(["make", "demo-down"], cwd=folder, env=environment(folder)))


def environment(folder: Path) -> dict[str, str]:
    return {"PATH": shown.venv_path(), "HOME": "/root", "XDG_STATE_HOME": str(folder / "state")}


def runnable_blocks(page: str) -> list[Block]:
    """Return the blocks of a page that are marked to run with a lab."""
    return [block for block in blocks(ROOT / "docs" / page) if block.run == "lab"]


@pytest.mark.long
@pytest.mark.timeout(1200)
@pytest.mark.parametrize("page", [None, "first-object.md"], ids=["made", "used"])
def test_a_first_cluster_is_made_broken_changed_used_and_removed_as_the_pages_say(
    checkout: Path, page: str | None
) -> None:
    *cluster_blocks, removal = runnable_blocks("first-cluster.md")
    object_blocks = runnable_blocks(page) if page else []
    assert (len(cluster_blocks) >= 4, len(object_blocks) >= 6) == (True, bool(page))
    shown.run_documented_commands(
        [*cluster_blocks, *object_blocks, removal], checkout, XDG_STATE_HOME=str(checkout / "state")
    )
    assert (checkout / "report.html").read_text().startswith("<!DOCTYPE html>")
    assert not (checkout / ".lab").exists()
