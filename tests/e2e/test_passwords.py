"""A host needs passwords for SSH and sudo. They are typed, or come from files.

`site` is the shared lab of three hosts with two disks each, and `initial_run` is the run that has
created its cluster. `logins` adds USER with PASSWORD to HOST.
"""

import json
import random
import subprocess
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path
from typing import Any

import pexpect
import pytest
import yaml

from tests.e2e import logins
from tests.e2e.logins import HOST, PASSWORD, USER
from tests.e2e.site import VENV_BIN, CommandResult, Site, assert_succeeded


@pytest.fixture
def inventory(site: Site, tmp_path: Path) -> Iterator[Path]:
    """Yield an inventory with one host and a user who can log in only with a password."""
    options = f"-o UserKnownHostsFile={site.folder}/ssh/known_hosts -o PubkeyAuthentication=no"
    with logins.user_with_password(site):
        yield logins.write_inventory(
            tmp_path,
            {HOST: {"ansible_host": logins.host_address(site)}},
            ansible_user=USER,
            ansible_ssh_common_args=options,
        )


def test_passwords_of_ssh_and_sudo_are_asked_for_once(
    site: Site, inventory: Path, tmp_path: Path
) -> None:
    words = ["devices", "-f", str(site.manifest), "-i", str(inventory), "-o", "json", "-k", "-K"]
    environment = {**site.environment(), "XDG_STATE_HOME": str(tmp_path / "state")}
    command = pexpect.spawn(
        str(VENV_BIN / "orchestrator"), words, env=environment, encoding="utf-8", timeout=120
    )
    command.expect_exact("SSH password: ")
    command.sendline(PASSWORD)
    command.expect_exact("BECOME password[defaults to SSH password]: ")
    command.sendline("")
    command.expect(pexpect.EOF)
    command.close()

    output = str(command.before)
    assert command.exitstatus == 0, output
    listed = json.loads(output[output.index("{") :])
    assert {device["host"] for device in listed["devices"]} == {HOST}
    kept = [path for path in tmp_path.rglob("*") if path.is_file()]
    assert not [path for path in kept if PASSWORD in path.read_text(errors="replace")]


class Admin:
    """Runs commands as the user with a password, on a workstation that knows only one host."""

    def __init__(self, site: Site, inventory: Path) -> None:
        self.site, self.inventory, self.folder = site, inventory, inventory.parent
        self.environment = {**site.environment(), "XDG_STATE_HOME": str(self.folder / "state")}
        self.set(ansible_password=PASSWORD, ansible_control_path_dir=str(self.folder))

    def set(self, **variables: Any) -> None:
        """Set variables in the inventory."""
        inventory = yaml.safe_load(self.inventory.read_text())
        inventory["all"]["vars"] |= variables
        self.inventory.write_text(yaml.safe_dump(inventory))

    def file(self, password: str, option: str = "become") -> str:
        """Write a password into a file, and return the option `--OPTION-password-file` for it."""
        (self.folder / option).write_text(password)
        return f"--{option}-password-file={self.folder / option}"

    def command(self, verb: str, *words: str) -> list[str]:
        """Return the arguments of an orchestrator command, with the manifest and the inventory."""
        files = ["-f", str(self.site.manifest), "-i", str(self.inventory)]
        return [str(VENV_BIN / "orchestrator"), verb, *files, *words]

    def run(self, *words: str, stdin: bytes = b"") -> subprocess.CompletedProcess[bytes]:
        return subprocess.run(
            self.command(*words),
            input=stdin,
            env=self.environment,
            capture_output=True,
            timeout=120,
            check=False,
        )


@pytest.fixture
def admin(site: Site, initial_run: CommandResult, inventory: Path) -> Admin:
    return Admin(site, inventory)


def test_ceph_gets_its_input_and_no_password(admin: Admin) -> None:
    """`orchestrator ceph` passes binary stdin on unchanged, without the password for sudo."""
    content = random.Random(0).randbytes(4096)  # noqa: S311 - no secret
    words = ("ceph", admin.file(PASSWORD), "--", "config-key")

    stored = admin.run(*words, "set", "it's a key", "-i", "-", stdin=content)
    assert stored.returncode == 0, stored.stderr
    assert admin.run(*words, "get", "it's a key", "-o", "-").stdout == content

    admin.site.ssh(HOST, 'ceph config-key rm "it\'s a key"')


@pytest.mark.long
@pytest.mark.parametrize("way", ["vault", "login shell", "su", "needless"])
def test_ceph_becomes_root_as_ansible_does(
    admin: Admin, way: str, request: pytest.FixtureRequest
) -> None:
    option = admin.file(PASSWORD)
    if way == "vault":
        option = admin.file("synthetic-password-of-the-vault", "vault")
        secrets = admin.folder / "group_vars" / "all.yml"
        secrets.parent.mkdir()
        secrets.write_text(f"ansible_become_password: {PASSWORD}")
        subprocess.run(
            [VENV_BIN / "ansible-vault", "encrypt", option, secrets], check=True, input=b""
        )
    elif way == "login shell":
        admin.set(ansible_become_flags="-H -S -n -i", ansible_shell_type="sh")
    elif way == "su":
        admin.site.ssh(HOST, f"echo root:{PASSWORD} | chpasswd")
        request.addfinalizer(lambda: admin.site.ssh(HOST, "usermod --password '*' root"))
        admin.set(ansible_become_method="su")
    else:
        admin.site.ssh(HOST, f"echo '{USER} ALL=(ALL) NOPASSWD: ALL' > /etc/sudoers.d/{USER}")

    done = admin.run("ceph", option, "--", "config-key", "set", way, "-i", "-", stdin=b"text")

    assert done.returncode == 0, done.stderr
    assert admin.site.ssh(HOST, f"ceph config-key get '{way}'") == "text"
    admin.site.ssh(HOST, f"ceph config-key rm '{way}'")
    missing = admin.run("ceph", option, "--", "config-key", "get", way)
    assert (missing.returncode, missing.stdout) == (2, b"")
    assert missing.stderr.startswith(b"Error ENOENT")


@pytest.mark.long
def test_ceph_has_a_terminal_that_shows_no_password(admin: Admin) -> None:
    program, *words = admin.command("ceph", "-K")
    ceph = pexpect.spawn(program, words, env=admin.environment, encoding="utf-8", timeout=120)
    ceph.expect_exact("BECOME password: ")
    ceph.sendline(PASSWORD)
    ceph.expect_exact("ceph> ")
    shown = str(ceph.before).replace(f"waiting for an answer from {HOST}", "")  # if it is slow
    assert shown.strip() in {"", "\x1b[?2004h"}
    command_lines = (path for path in Path("/proc").glob("[0-9]*/cmdline"))
    private = Path("/dev/shm").glob("ceph-orchestrator-*/**/*")  # noqa: S108 - where they are
    for path in (*command_lines, *filter(Path.is_file, private)):
        with suppress(OSError):
            assert PASSWORD.encode() not in path.read_bytes(), path
    ceph.sendline("health")
    ceph.expect_exact("HEALTH_")
    ceph.sendline("quit")
    ceph.expect(pexpect.EOF)
    ceph.close()
    assert ceph.exitstatus == 0


@pytest.mark.long
@pytest.mark.parametrize("password", [PASSWORD, "wrong", ""])
@pytest.mark.parametrize("verb", ["ceph", "logs", "audit"])
def test_a_command_works_or_names_the_remedy(admin: Admin, verb: str, password: str) -> None:
    options = [admin.file(password)] if password else []
    if verb == "audit":
        known = f"--ssh-common-args=-oUserKnownHostsFile={admin.site.folder}/ssh/known_hosts"
        login = f"{USER}@{logins.host_address(admin.site)}"
        options += [known, admin.file(PASSWORD, "connection")]
        text = admin.site.cli(verb, login, *options, "-o", "json").text
        expected = '"findings"'
    else:
        mon = assert_succeeded(admin.site.orchestrator("ceph", "--", "node", "ls", "mon"))
        words = ["--", "health"] if verb == "ceph" else [f"mon.{json.loads(mon)[HOST][0]}"]
        done = admin.run(verb, *options, *words)
        text, expected = (
            (done.stdout + done.stderr).decode(),
            "HEALTH_" if verb == "ceph" else "mon.",
        )
        assert (done.returncode == 0) == (password == PASSWORD), text
    assert (expected if password == PASSWORD else "--ask-become-pass") in text
