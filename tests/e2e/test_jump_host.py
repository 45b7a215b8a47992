"""Sixty hosts stand behind a jump host that has sshd's default limits, and is far away.

A `Relay` on this machine adds the latency and counts the connections. In the ssh config, `way` is
the line that leads through the jump host, and `of_jump` has further settings for the jump host
itself.
"""

import asyncio
import json
import os
import socket
import subprocess
import threading
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

import pytest
import yaml

from lab import keys
from orchestrator.ansible import logins as wrapper
from orchestrator.ansible.config_file import Config
from tests.e2e import logins
from tests.e2e.site import CommandResult, Site, temporary_lab
from tests.waiting import eventually

pytestmark = pytest.mark.long

HOSTS = [f"ceph-{number}" for number in range(1, 61)]
JUMP = "ceph-61"
ONE_WAY_SECONDS = 0.05
CHANGES_PENDING = 10


class Relay:
    """Passes connections on to a host's sshd, with a delay. It closes the first `drops` at once."""

    def __init__(self, address: str) -> None:
        self.address, self.port, self.connections, self.drops = address, 0, 0, 0

    async def serve(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        self.connections += 1
        if self.connections <= self.drops:
            writer.close()
            return
        far_reader, far_writer = await asyncio.open_connection(self.address, 22)
        await asyncio.gather(delay(reader, far_writer), delay(far_reader, writer))


async def delay(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    """Copy one direction of a connection, with each chunk ONE_WAY_SECONDS late."""
    later = asyncio.get_running_loop().call_later
    try:
        with suppress(OSError):
            while chunk := await reader.read(1 << 20):
                later(ONE_WAY_SECONDS, writer.write, chunk)
        await asyncio.sleep(ONE_WAY_SECONDS)
    finally:
        writer.close()


@contextmanager
def listening(relay: Relay) -> Iterator[Relay]:
    """Let the relay listen on a free local port during the block."""
    started, ended = threading.Event(), threading.Event()

    async def listen() -> None:
        server = await asyncio.start_server(relay.serve, "127.0.0.1", 0)
        relay.port = server.sockets[0].getsockname()[1]
        started.set()
        await asyncio.to_thread(ended.wait)
        server.close()

    thread = threading.Thread(target=asyncio.run, args=(listen(),))
    thread.start()
    assert started.wait(10)
    try:
        yield relay
    finally:
        ended.set()
        thread.join()


@pytest.fixture(scope="module")
def jump_host_lab() -> Iterator[Site]:
    """Yield a lab with HOSTS and JUMP, whose sshd has the default limits."""
    with temporary_lab("jump-host", "--hosts", "61", "--disks", "0") as site:
        limits = site.ssh(JUMP, "sshd -T").lower().splitlines()
        assert {"maxstartups 10:30:100", "maxsessions 10"} <= set(limits)
        yield site


@pytest.fixture
def relay(jump_host_lab: Site, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Relay]:
    """Yield a running relay to the jump host. The test shares no ssh connection with others."""
    monkeypatch.setenv("ANSIBLE_SSH_CONTROL_PATH_DIR", str(tmp_path))
    with listening(Relay(logins.host_address(jump_host_lab, JUMP))) as relay:
        yield relay


def ssh_arguments(site: Site, relay: Relay, folder: Path, way: str, of_jump: str = "") -> str:
    """Return the arguments for ssh, with a configuration that leads through the jump host."""
    lines = [
        *("Host jump", "HostName 127.0.0.1", f"Port {relay.port}", f"HostKeyAlias {JUMP}", of_jump),
        *("Host * !jump", way.format(config=folder / "config")),
        *("Host *", "User root", f"IdentityFile {site.folder}/ssh/id_ed25519"),
        f"UserKnownHostsFile {site.folder}/ssh/known_hosts",
        "KexAlgorithms curve25519-sha256",
    ]
    (folder / "config").write_text("\n".join([*lines, ""]))
    return f"-F {folder}/config"


def run_plan(site: Site, folder: Path, ssh_arguments: str, hosts: list[str]) -> CommandResult:
    """Run `orchestrator plan` with an inventory of these hosts and these arguments for ssh."""
    inventory = logins.write_inventory(
        folder,
        {host: {"ansible_host": logins.host_address(site, host)} for host in hosts},
        ansible_ssh_common_args=ssh_arguments,
    )
    return site.cli("plan", "-f", str(site.manifest), "-i", str(inventory), "-o", "json")


@pytest.mark.parametrize(
    ("way", "of_jump", "is_shared"),
    [
        ("ProxyJump jump", "", True),
        ("ProxyCommand ssh -F {config} -q jump -W %h:%p", "", True),
        ("ProxyJump jump", "ControlMaster no\nControlPath /nonexistent", False),
    ],
    ids=["jump", "command", "unshared"],
)
def test_a_plan_reaches_all_hosts(
    jump_host_lab: Site, relay: Relay, tmp_path: Path, way: str, of_jump: str, *, is_shared: bool
) -> None:
    done = run_plan(
        jump_host_lab, tmp_path, ssh_arguments(jump_host_lab, relay, tmp_path, way, of_jump), HOSTS
    )

    assert "HostUnreachable" not in done.text
    assert done.code == CHANGES_PENDING, done.text
    assert relay.connections == 1 if is_shared else relay.connections >= len(HOSTS)


def test_init_reaches_all_hosts(jump_host_lab: Site, relay: Relay, tmp_path: Path) -> None:
    option = f"--ssh-common-args={ssh_arguments(jump_host_lab, relay, tmp_path, 'ProxyJump jump')}"
    addresses = [logins.host_address(jump_host_lab, host) for host in HOSTS]

    done = jump_host_lab.cli("init", *addresses, option, "-o", str(tmp_path / "new"))

    assert "all hosts reach" in done.text, done.text
    written = yaml.safe_load((tmp_path / "new" / "inventory.yml").read_text())
    assert list(written["all"]["hosts"]) == HOSTS


def test_a_dropped_login_is_repeated_and_a_command_is_not(
    jump_host_lab: Site, relay: Relay, tmp_path: Path
) -> None:
    relay.drops = 2
    options = ssh_arguments(jump_host_lab, relay, tmp_path, "ProxyJump jump").split()
    ssh = wrapper.install(tmp_path, Config(), os.environ["PATH"])
    cut_off = "cat >> /tmp/runs; kill -KILL $PPID"

    done = subprocess.run(
        [ssh.command, *options, logins.host_address(jump_host_lab, HOSTS[0]), cut_off],
        input=b"once",
        env={**os.environ, **ssh.environment},
        check=False,
    )

    # ssh returns 255 for a lost connection. Two logins were dropped, and the third got in.
    assert (done.returncode, relay.connections) == (255, 3)
    assert jump_host_lab.ssh(HOSTS[0], "cat /tmp/runs") == "once"


def test_a_jump_host_that_stays_full_is_named(
    jump_host_lab: Site, relay: Relay, tmp_path: Path
) -> None:
    limit = "/etc/ssh/sshd_config.d/full.conf"
    jump_host_lab.ssh(JUMP, f"echo 'MaxStartups 1' > {limit} && systemctl restart ssh")
    with socket.create_connection((relay.address, 22)) as unfinished:
        assert unfinished.recv(4) == b"SSH-"
        done = run_plan(
            jump_host_lab,
            tmp_path,
            ssh_arguments(jump_host_lab, relay, tmp_path, "ProxyJump jump"),
            HOSTS[:3],
        )
    eventually(lambda: keys.answers(relay.address))
    jump_host_lab.ssh(JUMP, f"rm {limit} && systemctl restart ssh")

    reasons = json.loads(done.out)["blocked"]
    assert len(reasons) == 3
    for reason in reasons:
        assert "the SSH server 127.0.0.1 closes each connection" in reason["message"]
        assert "raise MaxStartups" in reason["message"]
        assert "group" not in reason["message"]
