"""The folder with a cluster's keys is removed, even if its runner was killed."""

import gc
import json

from orchestrator.ansible.private import TMPFS
from tests.fakes.runners import make_cluster_runner


def runner_note_files(tmp_path):
    """Return the files that name each runner's process (`parent`) and key folder (`private`)."""
    return sorted((tmp_path / "processes").glob("home-*/parent.json"))


def test_it_is_removed_with_its_runner(tmp_path):
    runner = make_cluster_runner(tmp_path)
    (note,) = runner_note_files(tmp_path)
    home = json.loads(note.read_text())["private"]
    assert home.startswith(f"{TMPFS}/ceph-orchestrator-")
    assert runner._looker._environment["CEPH_CONF"].startswith(home)
    del runner
    gc.collect()
    assert runner_note_files(tmp_path) == []


def test_the_next_runner_removes_that_of_a_killed_one(tmp_path):
    killed = make_cluster_runner(tmp_path)
    (note,) = runner_note_files(tmp_path)
    text = json.loads(note.read_text())
    note.write_text(json.dumps({**text, "parent": {"pid": 1, "started": 1}}))
    left = TMPFS / text["private"].rpartition("/")[2]
    assert left.is_dir()
    following = make_cluster_runner(tmp_path)
    assert not left.exists()
    assert [note] != runner_note_files(tmp_path)
    assert len(runner_note_files(tmp_path)) == 1
    del killed, following
