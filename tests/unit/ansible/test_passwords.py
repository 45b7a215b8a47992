"""Passwords are passed to Ansible only in files that no other user can read."""

import stat
from pathlib import Path

from orchestrator.ansible.passwords import Passwords


def test_typed_passwords_are_in_the_private_directory(tmp_path):
    typed = Passwords(connection="first", become="two", vault="three")

    arguments = typed.for_playbook(tmp_path)

    names = ["--connection-password-file", "--become-password-file", "--vault-password-file"]
    assert arguments[::2] == names
    assert [Path(path).read_text() for path in arguments[1::2]] == ["first\n", "two\n", "three\n"]
    assert {stat.S_IMODE(Path(path).stat().st_mode) for path in arguments[1::2]} == {0o600}
    assert all(Path(path).parent == tmp_path for path in arguments[1::2])
    assert "first" not in repr(typed)


def test_files_of_the_user_are_only_named(tmp_path):
    from_files = Passwords(
        connection_file=Path("/a"), become_file=Path("/b"), vault_files=(Path("/c"),)
    )

    assert from_files.for_inventory(tmp_path) == ["--vault-password-file", "/c"]
    assert from_files.for_playbook(tmp_path) == [
        "--connection-password-file",
        "/a",
        "--become-password-file",
        "/b",
        "--vault-password-file",
        "/c",
    ]
    assert list(tmp_path.iterdir()) == []


def test_without_passwords_there_are_no_options(tmp_path):
    assert Passwords().for_playbook(tmp_path) == []
