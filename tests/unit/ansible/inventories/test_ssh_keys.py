"""Keys that ssh would refuse are repaired in a copy. A key with a passphrase is refused."""

import stat
import subprocess

import pytest

from orchestrator.ansible.inventories import ssh_keys
from orchestrator.ansible.inventories.ssh_keys import KeyRefusedError, repair_keys, write_key_files

AGENT = {"SSH_AUTH_SOCK": "/run/agent"}


@pytest.fixture(scope="module")
def key_dir(tmp_path_factory):
    """Create two keys with ssh-keygen, one with a passphrase, and return their folder."""
    folder = tmp_path_factory.mktemp("keys")
    for name, phrase in (("good", ""), ("protected", "a phrase")):
        command = ["ssh-keygen", "-q", "-t", "ed25519", "-N", phrase, "-f", str(folder / name)]
        subprocess.run(command, check=True)
    return folder


def repaired_keys(path, environment=None):
    """Return {"a": the repaired key} for a host "a" with this key; {} if it needs no repair."""
    return repair_keys(
        {"a": {"ansible_ssh_private_key_file": str(path)}}, path.parent, environment or {}
    )


def write_file(path, data, mode=0o600):
    """Write a file with this mode, and return its path."""
    path.write_bytes(data)
    path.chmod(mode)
    return path


def test_a_good_key_is_used_where_it_lies(key_dir):
    assert repaired_keys(key_dir / "good") == {}


@pytest.mark.parametrize(
    ("change", "mode"),
    [
        (lambda text: text.rstrip(b"\n"), 0o600),
        (lambda text: text.replace(b"\n", b"\r\n"), 0o600),
        (lambda text: text, 0o640),
    ],
    ids=["A: no last newline", "B: line ends of Windows", "D: readable by a group"],
)
def test_a_key_that_ssh_refuses_is_copied_in_order(key_dir, tmp_path, change, mode):
    good = (key_dir / "good").read_bytes()
    source = write_file(tmp_path / "key", change(good), mode)

    overlay = write_key_files(tmp_path, None, repaired_keys(source))

    copy = overlay["all"]["hosts"]["a"]["ansible_ssh_private_key_file"]
    assert subprocess.run(["ssh-keygen", "-y", "-f", copy], check=False, capture_output=True).stdout
    assert stat.S_IMODE((tmp_path / "keys").stat().st_mode) == 0o700
    assert stat.S_IMODE((tmp_path / "keys" / "0").stat().st_mode) == 0o600
    assert source.read_bytes() == change(good)
    assert stat.S_IMODE(source.stat().st_mode) == mode


def test_a_passphrase_is_refused_at_once_unless_an_agent_may_know_it(key_dir):
    with pytest.raises(KeyRefusedError, match="protected by a passphrase; load it into ssh-agent"):
        repaired_keys(key_dir / "protected")
    assert repaired_keys(key_dir / "protected", AGENT) == {}


@pytest.mark.parametrize("text", ["", "no key", "-----BEGIN X-----\n!\n-----END X-----\n"])
def test_unknown_forms_of_keys_are_left_to_ssh(tmp_path, text):
    assert repaired_keys(write_file(tmp_path / "key", text.encode())) == {}


def test_a_step_gets_copies_only_for_its_own_hosts(tmp_path):
    overlay = {"all": {"hosts": {"a": {"x": 1}}, "children": {"ceph_targets": {"hosts": {}}}}}

    new_overlay = write_key_files(tmp_path, overlay, {"a": "k", "b": "k"})

    assert set(new_overlay["all"]["hosts"]) == {"a"}
    assert new_overlay["all"]["hosts"]["a"]["x"] == 1
    assert new_overlay["all"]["children"] == overlay["all"]["children"]
    assert write_key_files(tmp_path, overlay, {}) is overlay


def test_the_folder_of_the_inventory_is_known(key_dir):
    host_variables = {"ansible_private_key_file": "{{ inventory_dir }}/protected"}

    with pytest.raises(KeyRefusedError):
        repair_keys({"a": host_variables}, key_dir, {})
    assert (
        repair_keys({"a": {"ansible_private_key_file": "{{ other }}/x"}, "b": {}}, key_dir, {})
        == {}
    )


def test_a_key_that_was_cut_off_is_no_crash():
    assert not ssh_keys._has_passphrase("b3BlbnNzaC1rZXktdjEA")
