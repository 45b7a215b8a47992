"""Test the system limits that the lab needs on the machine."""

import pytest

from lab import machine
from lab.proc import LabError


@pytest.mark.parametrize(("before", "after"), [("128\n", "4096\n"), ("9999\n", "9999\n")])
def test_a_limit_is_raised_and_never_lowered(tmp_path, before, after):
    setting = tmp_path / "max_user_instances"
    setting.write_text(before)

    machine.allow_hosts({setting: 4096})

    assert setting.read_text() == after


def test_many_labs_may_have_osds_side_by_side():
    """The lab must raise the limit of asynchronous I/O requests.

    The kernel's default of 65,536 requests is enough for at most twenty OSDs.
    """
    assert machine.ENOUGH[machine.AIO] == 1_048_576


def test_a_limit_that_stays_too_low_is_named(tmp_path, monkeypatch):
    setting = tmp_path / "max_user_instances"
    setting.write_text("128\n")

    def refuse(*_words):
        raise PermissionError(1, "Operation not permitted")

    monkeypatch.setattr(type(setting), "write_text", refuse)

    with pytest.raises(LabError, match=r"max_user_instances is too low.*not permitted"):
        machine.allow_hosts({setting: 4096})


def test_containers_get_more_than_the_part_of_one_process(tmp_path):
    """With cgroup v1, all containers together get the CPU shares of ten processes."""
    group = tmp_path / "cpu" / "libpod_parent"
    group.mkdir(parents=True)
    (group / "cpu.shares").write_text("1024\n")
    machine.favour_containers(group)
    assert (group / "cpu.shares").read_text() == "10240\n"


def test_where_groups_are_of_the_second_version_nothing_is_done(tmp_path):
    """With cgroup v2 the folder `cpu` does not exist, and it is not created."""
    machine.favour_containers(tmp_path / "cpu" / "libpod_parent")
    assert list(tmp_path.iterdir()) == []
