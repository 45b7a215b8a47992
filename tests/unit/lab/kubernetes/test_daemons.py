"""Background programs can be found again and stopped.

They are never confused with other processes.
"""

import os
import sys
from pathlib import Path

import pytest

from lab.kubernetes.daemons import Daemon
from tests.waiting import eventually

SLEEP = ("sleep", "600")
# The main thread of this program ends while another thread still runs. The kernel shows a killed
# multi-threaded program in the same way until its last thread ends.
HALF_DEAD = """
import ctypes, threading, time
threading.Thread(target=time.sleep, args=(600,)).start()
ctypes.CDLL(None).pthread_exit(None)
"""


@pytest.fixture
def daemon(tmp_path):
    daemon = Daemon(tmp_path, "sleeper")
    yield daemon
    daemon.stop()


def test_it_is_found_again_by_its_folder(daemon, tmp_path):
    daemon.start(SLEEP)
    assert daemon.pid() is not None
    assert Daemon(tmp_path, "sleeper").pid() == daemon.pid()


def test_one_that_runs_is_not_started_twice(daemon):
    daemon.start(SLEEP)
    first = daemon.pid()
    daemon.start(SLEEP)
    assert daemon.pid() == first


def test_it_does_not_keep_inherited_files_open(daemon, tmp_path):
    lock = os.open(tmp_path / "lock", os.O_CREAT | os.O_RDWR)
    os.set_inheritable(lock, True)  # noqa: FBT003 - it takes no keyword
    daemon.start(SLEEP)
    folder = Path(f"/proc/{daemon.pid()}/fd")
    # While the program starts, it also has its libraries open for a moment.
    eventually(lambda: {path.name for path in folder.iterdir()} == {"0", "1", "2"})
    os.close(lock)


def test_a_stopped_program_is_gone(daemon):
    daemon.start(SLEEP)
    pid = daemon.pid()
    daemon.stop()
    assert daemon.pid() is None
    with pytest.raises(ProcessLookupError):
        os.kill(pid, 0)


def test_a_program_runs_while_one_of_its_threads_does(daemon):
    daemon.start((sys.executable, "-c", HALF_DEAD))
    pid = daemon.pid()
    stat = Path(f"/proc/{pid}/stat")
    eventually(lambda: stat.read_text().rpartition(")")[2].split()[0] == "Z")
    assert daemon.pid() == pid
    daemon.stop()
    assert daemon.pid() is None


def test_a_process_that_got_the_same_number_later_is_left_alone(daemon, tmp_path):
    """The pid file has a pid and a start time. Here the pid is ours, but the time is not."""
    tmp_path.joinpath("sleeper.pid").write_text(f"{os.getpid()} 1\n")
    assert daemon.pid() is None
    daemon.stop()  # would end this test otherwise
    assert not tmp_path.joinpath("sleeper.pid").exists()


def test_its_last_words_are_part_of_the_complaint(daemon):
    """The error about a program that has ended includes the end of its log."""
    daemon.start(("sh", "-c", "echo no such flag >&2"))
    eventually(lambda: daemon.pid() is None)
    assert "no such flag" in str(daemon.complaint("ended"))


def test_one_that_is_bound_still_has_its_own_process(daemon):
    """A `bound` program ends with the thread that started it. Its pid is found as usual."""
    daemon.start(SLEEP, bound=True)
    assert daemon.pid() is not None
