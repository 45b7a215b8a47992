"""Installs `ssh.sh` as a wrapper around ssh. The wrapper handles host keys and jump hosts."""

import os
import shutil
from collections.abc import Mapping
from dataclasses import dataclass, field
from pathlib import Path

from orchestrator.ansible.config_file import Config

HOST_KEY_CHECKING = "ANSIBLE_HOST_KEY_CHECKING"
_SCRIPT = Path(__file__).with_name("ssh.sh")
_STRICT_SSH_NAME = "ssh-to-known-hosts"
_CHECKING_IN_INVENTORY = "ansible_ssh_host_key_checking | default(ansible_host_key_checking)"


@dataclass(frozen=True, slots=True)
class Wrapper:
    """The command for ssh, the environment that it needs, and defaults for the inventory."""

    command: str = "ssh"
    environment: Mapping[str, str] = field(default_factory=dict)
    variables: Mapping[str, str] = field(default_factory=dict)


def host_key_checking(config: Config) -> bool | None:
    """Return Ansible's setting `host_key_checking`, or None if the user has not set it.

    `config.get` returns a setting's text from the environment or from ansible.cfg, and
    `config.boolean` returns the same as a boolean.
    """
    keys = [(section, "host_key_checking") for section in ("defaults", "ssh_connection")]
    variable = "ANSIBLE_SSH_HOST_KEY_CHECKING"
    if variable not in config.environment:
        variable = HOST_KEY_CHECKING
    return config.boolean(variable, *keys) if config.get(variable, *keys) else None


def install(private_dir: Path, config: Config, path: str) -> Wrapper:
    """Link the script into a private folder. `path` is the search path for programs.

    If the script cannot run, plain ssh is used, which rejects both changed and unknown host keys.
    """
    ssh = shutil.which("ssh", path=path)
    if not (ssh and shutil.which("bash", path=path) and os.access(_SCRIPT, os.X_OK)):
        return Wrapper()
    folder = private_dir / "ssh"
    folder.mkdir()
    for name in ("ssh", _STRICT_SSH_NAME):
        (folder / name).symlink_to(_SCRIPT)
    is_strict = bool(host_key_checking(config))
    # Ansible passes no option to ssh if a host enables key checking. So the script has two names:
    # called as `ssh-to-known-hosts`, it accepts only known hosts. A Jinja expression chooses the
    # name for each host.
    is_checking = f"{_CHECKING_IN_INVENTORY} | default({is_strict}) | bool"
    name_expression = f"'{_STRICT_SSH_NAME}' if {is_checking} else 'ssh'"
    custom_ssh = config.get("ANSIBLE_SSH_EXECUTABLE", ("ssh_connection", "ssh_executable"))
    environment = {"PATH": f"{folder}{os.pathsep}{path}", "CEPH_ORCHESTRATOR_SSH": ssh}
    # The user's own ssh executable is not replaced, so the environment must tell the script.
    if custom_ssh and is_strict:
        environment["CEPH_ORCHESTRATOR_KNOWN_HOSTS_ONLY"] = "1"
    variables = {}
    if not custom_ssh:
        variables["ansible_ssh_executable"] = "{{ " + name_expression + " }}"
    return Wrapper(
        command=_STRICT_SSH_NAME if is_strict else "ssh",
        environment=environment,
        variables=variables,
    )
