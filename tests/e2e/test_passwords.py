"""A host needs passwords for SSH and sudo. They are typed at the terminal."""

import json
from collections.abc import Iterator
from pathlib import Path

import pexpect
import pytest
import yaml

from tests.e2e.site import BIN, Site

HOST = "ceph-3"
PASSWORD = "synthetic-password-of-ops"  # noqa: S105 - of a throw-away host
DROP_IN = "/etc/ssh/sshd_config.d/passwords.conf"
# The code below restarts ssh instead of reloading it. Only a restart waits until sshd listens
# again.


@pytest.fixture
def inventory(site: Site, tmp_path: Path) -> Iterator[Path]:
    """Yield an inventory with one host and a user who can log in only with a password."""
    site.ssh(HOST, f"useradd ops && echo ops:{PASSWORD} | chpasswd")
    site.ssh(HOST, "echo 'ops ALL=(ALL) ALL' > /etc/sudoers.d/ops")
    site.ssh(HOST, f"echo 'PasswordAuthentication yes' > {DROP_IN} && systemctl restart ssh")
    known = yaml.safe_load(site.inventory.read_text())["all"]
    options = f"-o UserKnownHostsFile={site.folder}/ssh/known_hosts -o PubkeyAuthentication=no"
    variables = {**known["hosts"][HOST], "ansible_user": "ops", "ansible_ssh_common_args": options}
    path = tmp_path / "hosts.yml"
    path.write_text(yaml.safe_dump({"all": {"hosts": {HOST: variables}}}))
    yield path
    site.ssh(HOST, f"rm /etc/sudoers.d/ops {DROP_IN} && systemctl restart ssh")
    site.ssh(HOST, "userdel --force ops")  # a connection of the orchestrator stays for a while


def test_passwords_of_ssh_and_sudo_are_asked_for_once(
    site: Site, inventory: Path, tmp_path: Path
) -> None:
    words = ["devices", "-f", str(site.manifest), "-i", str(inventory), "-o", "json", "-k", "-K"]
    environment = {**site.environment(), "XDG_STATE_HOME": str(tmp_path / "state")}
    command = pexpect.spawn(
        str(BIN / "orchestrator"), words, env=environment, encoding="utf-8", timeout=120
    )
    command.expect_exact("SSH password: ")
    command.sendline(PASSWORD)
    command.expect_exact("BECOME password[defaults to SSH password]: ")
    command.sendline("")
    command.expect(pexpect.EOF)
    command.close()

    said = str(command.before)
    assert command.exitstatus == 0, said
    listed = json.loads(said[said.index("{") :])
    assert {one["host"] for one in listed["devices"]} == {HOST}
    kept = [path for path in tmp_path.rglob("*") if path.is_file()]
    assert not [path for path in kept if PASSWORD in path.read_text(errors="replace")]
