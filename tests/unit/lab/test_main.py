"""Test how the command line selects a lab and passes options to it."""

from pathlib import Path

import pytest
from click.testing import CliRunner

from lab import __main__ as main
from lab.settings import Lab, Options


@pytest.fixture
def invoke(monkeypatch, tmp_path):
    """Return a function that runs the lab's command line in an empty folder."""
    monkeypatch.chdir(tmp_path)
    return lambda *arguments: CliRunner().invoke(main.cli, arguments, catch_exceptions=False)


@pytest.mark.parametrize(
    ("arguments", "folder"),
    [
        (("down",), ".lab"),
        (("down", "--dir", ".lab-x"), ".lab-x"),
        (("--dir", ".lab-x", "down"), ".lab-x"),
    ],
)
def test_the_folder_may_be_named_on_either_side(invoke, monkeypatch, arguments, folder):
    removed_labs = []
    monkeypatch.setattr(main.labs, "down", removed_labs.append)

    invoke(*arguments)

    assert removed_labs == [Lab.at(Path(folder))]


def test_up_keeps_the_options_of_the_lab_unless_others_are_asked_for(invoke, monkeypatch):
    up_calls = []

    def up(*arguments, **_options):
        up_calls.append(arguments)
        return []

    monkeypatch.setattr(main.labs, "up", up)
    Lab.at(".lab").remember(Options(ceph=16, disks=3))

    invoke("up", "--disk-size", "8G")
    invoke("up", "--ceph", "18", "--hosts", "5")

    assert [(count, options) for _, count, options in up_calls] == [
        (None, Options(ceph=16, disks=3, disk_size="8G")),
        (5, Options(ceph=18, disks=3)),
    ]


def test_words_after_the_host_belong_to_the_remote_command(invoke, monkeypatch):
    commands = []
    Lab.at(".lab").host_dir("ceph-1").mkdir(parents=True)
    monkeypatch.setattr(main.labs, "subnet", lambda _lab: None)
    monkeypatch.setattr(main.network, "address", lambda *_arguments: "10.0.0.1")
    monkeypatch.setattr(main.os, "execvp", lambda _program, arguments: commands.append(arguments))

    invoke("ssh", "ceph-1", "ls", "--all", "-l")

    assert commands[0][-4:] == ["root@10.0.0.1", "ls", "--all", "-l"]


def test_hosts_are_printed_one_a_line(invoke):
    for host in ("ceph-1", "ceph-2"):
        Lab.at(".lab").host_dir(host).mkdir(parents=True)

    assert invoke("hosts").output == "ceph-1\nceph-2\n"
