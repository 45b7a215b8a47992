"""Test the real script with which the lowest-ranked mon waits for the other mons.

A shell script replaces monmaptool.

In `MONMAPTOOL_OUTPUT`, mon.b has the lowest rank. With `timeout="cat"`, a fake `timeout` prints the
addresses that the script would wait for.
"""

import os
import socket
import subprocess

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.filter import ceph
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.mon import mon_election

MONMAPTOOL_OUTPUT = """monmaptool: monmap file /run/map
epoch 0
fsid 0a1b2c3d-1111-4222-8333-444455556666
min_mon_release 20 (tentacle)
election_strategy: 1
0: [v2:10.0.0.11:3300/0,v1:10.0.0.11:6789/0] mon.b
1: {first} mon.a
2: {second} mon.c
"""
OTHER_MONS = {
    "first": "[v2:10.0.0.12:3300/0,v1:10.0.0.12:6789/0]",
    "second": "[v2:[fd00::13]:3301/0]",
}
PATIENCE_SECONDS = 60.0


def listening_socket() -> socket.socket:
    """Return a socket that listens on a free local port."""
    return socket.create_server(("127.0.0.1", 0))


def addresses_at_port(port: int) -> str:
    """Return a mon's addresses as monmaptool prints them, with this local port for msgr2."""
    return f"[v2:127.0.0.1:{port}/0,v1:127.0.0.1:6789/0]"


@pytest.fixture
def start_script(tmp_path):
    """Return a function that starts the wait script of a mon.

    Its `programs` arguments are shell scripts that replace other programs.
    """

    def start(mon: str, printed: str, seconds: float = 60.0, **programs: str):
        (tmp_path / "map").write_text(printed)
        for name, text in {"monmaptool": 'cat "$2"', **programs}.items():
            (tmp_path / name).write_text(f"#!/bin/sh\n{text}\n")
            (tmp_path / name).chmod(0o755)
        words = mon_election.wait_command(mon, str(tmp_path / "map"))[:-1]
        environment = {**os.environ, "PATH": f"{tmp_path}:{os.environ['PATH']}"}
        return subprocess.Popen(
            [*words, str(seconds)], env=environment, stdout=subprocess.PIPE, text=True
        )

    return start


def wait_for_output(process) -> str:
    """Wait for the script to succeed, and return its output."""
    out, _ = process.communicate(timeout=PATIENCE_SECONDS)
    assert process.returncode == 0
    return out


def test_the_lowest_rank_waits_for_all_others_at_their_addresses(start_script):
    waiting = start_script("b", MONMAPTOOL_OUTPUT.format(**OTHER_MONS), timeout="cat")
    assert wait_for_output(waiting) == "10.0.0.12 3300\nfd00::13 3301\n"


@pytest.mark.parametrize("mon", ["a", "c", "d", "xb"])
def test_any_other_mon_starts_at_once(start_script, mon):
    assert (
        wait_for_output(start_script(mon, MONMAPTOOL_OUTPUT.format(**OTHER_MONS), timeout="cat"))
        == ""
    )


@pytest.mark.parametrize("printed", ["", "0: [v2:10.0.0.11:3300/0] mon.b\n"])
def test_a_mon_that_is_alone_starts_at_once(start_script, printed):
    assert wait_for_output(start_script("b", printed)) == ""


def test_it_starts_when_all_others_listen(start_script):
    with listening_socket() as first_peer, listening_socket() as second_peer:
        ports = first_peer.getsockname()[1], second_peer.getsockname()[1]
        second_peer.close()
        waiting = start_script(
            "b",
            MONMAPTOOL_OUTPUT.format(
                first=addresses_at_port(ports[0]), second=addresses_at_port(ports[1])
            ),
        )
        first_peer.accept()[0].close()
        assert waiting.poll() is None
        with socket.create_server(("127.0.0.1", ports[1])):
            wait_for_output(waiting)


def test_the_wait_is_limited_and_never_fails(start_script):
    with listening_socket() as free:
        port = free.getsockname()[1]
    wait_for_output(
        start_script(
            "b",
            MONMAPTOOL_OUTPUT.format(first=addresses_at_port(port), second=addresses_at_port(port)),
            seconds=0.2,
        )
    )


def test_the_command_fits_into_a_description_of_daemons():
    """The command still is the same after `daemon_descriptions` has filled in `{id}`."""
    words = ceph.lowest_rank_last("/run/{id}.map", "{id}")
    (description,) = ceph.daemon_descriptions([{"id": "a"}], {"init": [{"argv": words}]})
    assert description["init"][0]["argv"] == mon_election.wait_command("a", "/run/a.map")
