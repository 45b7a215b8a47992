"""A host needs passwords for SSH and sudo. They are typed at the terminal."""

import json
from collections.abc import Iterator
from pathlib import Path

import pexpect
import pytest

from tests.e2e import logins
from tests.e2e.logins import HOST, PASSWORD, USER
from tests.e2e.site import BIN, Site


@pytest.fixture
def inventory(site: Site, tmp_path: Path) -> Iterator[Path]:
    """Yield an inventory with one host and a user who can log in only with a password."""
    options = f"-o UserKnownHostsFile={site.folder}/ssh/known_hosts -o PubkeyAuthentication=no"
    with logins.user_with_password(site):
        yield logins.write_inventory(
            tmp_path,
            {HOST: {"ansible_host": logins.address(site)}},
            ansible_user=USER,
            ansible_ssh_common_args=options,
        )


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
