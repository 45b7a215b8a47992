"""Which host keys a login accepts. Each row is one name of the same host, with its own settings.

`site` is a lab of three hosts. `logins` adds a user with a password to one of them, and writes
inventories.
"""

import os
import shlex
import subprocess
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import pytest

from orchestrator.ansible import launch
from orchestrator.ansible.run import Runner
from tests.e2e import logins
from tests.e2e.site import Site

# The outcomes of a login: no error, or a part of the message with which it is refused.
ENTERS, CHANGED, UNKNOWN = "", "has changed to SHA256:", "is unknown"
YES, NO = "StrictHostKeyChecking yes", "StrictHostKeyChecking no"
BY_PASSWORD = {"ansible_user": logins.USER, "ansible_password": logins.PASSWORD}
PING = "- {hosts: all, gather_facts: false, tasks: [ansible.builtin.raw: 'true']}"


@dataclass(frozen=True)
class Row:
    """One way to log in, and its expected outcome.

    `stored` and `of_jump` are the types of the wrong keys that known_hosts has for the host and
    for its jump host, or "" for no key.
    """

    expected: str
    stored: str = ""
    ssh_config: str = ""
    variables: Mapping[str, Any] = field(default_factory=dict)
    of_jump: str = ""


ROWS = {
    "unknown": Row(ENTERS),
    "unknown-password": Row(ENTERS, variables=BY_PASSWORD),
    "unknown-own-arguments": Row(ENTERS, variables={"ansible_ssh_extra_args": "-4"}),
    "unknown-config-yes": Row(UNKNOWN, ssh_config=YES),
    "unknown-argument-yes": Row(UNKNOWN, variables={"ansible_ssh_extra_args": f"-o '{YES}'"}),
    "unknown-variable-true": Row(UNKNOWN, variables={"ansible_host_key_checking": True}),
    "unknown-cannot-be-stored": Row(UNKNOWN, ssh_config="UserKnownHostsFile /proc/sys/known"),
    "unknown-jump": Row(ENTERS, ssh_config="ProxyJump jump-of-unknown-jump"),
    "changed": Row(CHANGED, "ed25519"),
    "changed-type": Row(CHANGED, "ecdsa"),
    "changed-password": Row(CHANGED, "ed25519", variables=BY_PASSWORD),
    "changed-quiet": Row(CHANGED, "ed25519", "LogLevel QUIET", {"ansible_ssh_extra_args": "-q"}),
    "changed-config-no": Row(ENTERS, "ed25519", NO),
    "changed-argument-no": Row(ENTERS, "ed25519", YES, {"ansible_ssh_args": f"-o '{NO}'"}),
    "changed-variable-false": Row(ENTERS, "ed25519", "", {"ansible_host_key_checking": False}),
    "changed-behind-jump": Row(CHANGED, "ed25519", "ProxyJump jump-of-changed-behind-jump"),
    "changed-jump": Row(CHANGED, ssh_config="ProxyJump jump-of-changed-jump", of_jump="ed25519"),
}


@pytest.fixture(scope="module", autouse=True)
def _user(site: Site) -> Iterator[None]:
    with logins.user_with_password(site):
        yield


@pytest.fixture(autouse=True)
def _no_other_settings(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    (tmp_path / "ansible.cfg").touch()
    for name in [name for name in os.environ if name.startswith("ANSIBLE_")]:
        monkeypatch.delenv(name)


def write_ssh_config(site: Site, folder: Path, rows: Mapping[str, Row]) -> Path:
    """Write an ssh config with two aliases for each row, each with its own known_hosts file."""
    keys = {}
    for kind in ("ed25519", "ecdsa"):
        subprocess.run(["ssh-keygen", "-qt", kind, "-N", "", "-f", folder / kind], check=True)
        keys[kind] = (folder / f"{kind}.pub").read_text()
    config_lines = []
    for name, row in rows.items():
        for alias, kind, settings in (
            (name, row.stored, row.ssh_config),
            (f"jump-of-{name}", row.of_jump, ""),
        ):
            known = folder / f"{alias}.known"
            known.write_text(f"{alias} {keys[kind]}" if kind else "")
            config_lines += [
                f"Host {alias}",
                settings,
                f"HostKeyAlias {alias}",
                f"UserKnownHostsFile {known}",
            ]
    config_lines += [
        "Host *",
        f"HostName {logins.host_address(site)}",
        "User root",
        "IdentitiesOnly yes",
    ]
    config_lines += [
        f"IdentityFile {site.folder}/ssh/id_ed25519",
        "KexAlgorithms curve25519-sha256",
    ]
    (folder / "config").write_text("\n".join([*config_lines, ""]))
    return folder / "config"


def log_in(config: Path, rows: Mapping[str, Row]) -> dict[str, str]:
    """Return why each host was unreachable, or "" if the login has worked."""
    folder = config.parent
    inventory = logins.write_inventory(
        folder,
        {name: dict(row.variables) for name, row in rows.items()},
        ansible_ssh_common_args=f"-F {config} -o ControlPath=none",
    )
    (folder / "ping.yml").write_text(PING)
    runner = Runner(
        inventories=(inventory,),
        artifacts=folder / "runs",
        on_progress=lambda _progress: None,
        canceled=lambda: False,
    )
    outcome = runner.run(
        launch.PlaybookRequest(playbook=str(folder / "ping.yml"), extra={}, forks=3)
    )
    assert outcome.failures == outcome.unreachable
    return dict.fromkeys(rows, ENTERS) | {
        str(failure.host): failure.message for failure in outcome.unreachable
    }


def host_key_states(messages: Mapping[str, str]) -> dict[str, str]:
    """Reduce each host's message to CHANGED or UNKNOWN. Any other message stays whole."""
    return {
        name: next((words for words in (CHANGED, UNKNOWN) if words in message), message)
        for name, message in messages.items()
    }


def test_a_changed_key_is_refused_until_the_remedy_is_run(site: Site, tmp_path: Path) -> None:
    config = write_ssh_config(site, tmp_path, ROWS)

    messages = log_in(config, ROWS)

    assert host_key_states(messages) == {name: row.expected for name, row in ROWS.items()}
    for alias in ("unknown", "unknown-password", "unknown-jump", "jump-of-unknown-jump"):
        assert (tmp_path / f"{alias}.known").read_text().startswith(f"{alias} ssh-ed25519 ")
    changed = {name: row for name, row in ROWS.items() if row.expected == CHANGED}
    for name, row in changed.items():
        alias = f"jump-of-{name}" if row.of_jump else name
        remedy = shlex.split(messages[name].rpartition(": ")[2])
        assert remedy == ["ssh-keygen", "-R", alias, "-f", f"{tmp_path}/{alias}.known"]
        subprocess.run(remedy, check=True, capture_output=True)
    assert log_in(config, changed) == dict.fromkeys(changed, ENTERS)


@pytest.mark.long
@pytest.mark.parametrize(
    ("setting", "unknown", "changed"),
    [
        ("[defaults]\nhost_key_checking = True", UNKNOWN, CHANGED),
        ("[ssh_connection]\nhost_key_checking = False", ENTERS, ENTERS),
    ],
)
def test_the_users_ansible_cfg_wins(
    site: Site, tmp_path: Path, setting: str, unknown: str, changed: str
) -> None:
    rows = {name: ROWS[name] for name in ("unknown", "changed")}
    (tmp_path / "ansible.cfg").write_text(setting)

    messages = log_in(write_ssh_config(site, tmp_path, rows), rows)

    assert host_key_states(messages) == {"unknown": unknown, "changed": changed}


@pytest.mark.long
@pytest.mark.parametrize("command", ["audit", "init"])
def test_commands_without_an_inventory_refuse_a_changed_key(
    site: Site, tmp_path: Path, command: str
) -> None:
    config = write_ssh_config(site, tmp_path, {"changed": ROWS["changed"]})

    done = site.cli(command, "root@changed", f"--ssh-common-args=-F {config}")

    assert done.code != 0
    assert f"ssh-keygen -R changed -f {tmp_path}/changed.known" in " ".join(done.text.split())
