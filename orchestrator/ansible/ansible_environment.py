"""Builds the environment variables for Ansible.

The working directory may contain the ansible.cfg of another project. We use the
connection settings from that file. We override the settings that would change how our
playbooks work.
"""

import locale
import os
import re
import sys
from collections.abc import Mapping
from dataclasses import dataclass
from functools import cache
from pathlib import Path

from orchestrator.ansible import config_file, logins
from orchestrator.ansible.config_file import Config

LARGEST_RESULT = 50_000_000
"""The maximum size of a task result that ansible-runner keeps, in characters.

The default of ansible-runner is 700,000, which is too low for a large cluster.
"""

MAX_RETRIES = 1
MAX_CONNECT_SECONDS = 30
"""The longest time that Ansible waits for a connection while it gathers facts from all hosts.

A longer wait would not help. If a host is off, it does not come back within seconds.
"""

_SSH_SECTION = "ssh_connection"
SSH_ARGS = "-o ControlMaster=auto -o ControlPersist=60s"
"""Ansible's default arguments for ssh, without `-C` (compression).

An Ansible module is already a zip file. Compressing it again costs much CPU time and
saves little.
"""

KEEPALIVE = "-o ServerAliveInterval=5 -o ServerAliveCountMax=4"
"""The ssh options that close a connection after the host has been silent for 25 seconds.

A host that loses power does not close its connections. Without these options, a run
waits for the TCP timeout, which is 15 minutes or more. Long tasks are not affected,
because sshd itself answers the keepalive probes.
"""

_DEFAULT_COLLECTION_PATHS = ("~/.ansible/collections", "/usr/share/ansible/collections")

_ATTEMPTS_OPTION = re.compile(r"ConnectionAttempts", re.IGNORECASE)
_LOCALES = ("C.UTF-8", "C.utf8", "en_US.UTF-8")
_LOCALE_VARIABLES = ("LC_ALL", "LC_CTYPE", "LANG")

FORCED_VARIABLES = {
    "ANSIBLE_PIPELINING": "True",
    "ANSIBLE_RETRY_FILES_ENABLED": "False",
    "ANSIBLE_NOCOLOR": "True",
    "ANSIBLE_DEPRECATION_WARNINGS": "False",
    # Fail before the first task if meta/runtime.yml doesn't allow this version of Ansible.
    "ANSIBLE_COLLECTIONS_ON_ANSIBLE_VERSION_MISMATCH": "error",
    "ANSIBLE_LOCALHOST_WARNING": "False",
    # Without our own prefix, facts cached by other playbooks would be variables of our roles.
    "ANSIBLE_CACHE_PLUGIN_PREFIX": "ceph_orchestrator_",
    # Ansible must not ask for passwords, because it has no terminal. We ask for the passwords
    # before Ansible starts.
    "ANSIBLE_ASK_PASS": "False",
    "ANSIBLE_BECOME_ASK_PASS": "False",
    "ANSIBLE_ASK_VAULT_PASS": "False",
    # If Ansible skipped a broken inventory file, the plan would treat its hosts as removed.
    "ANSIBLE_INVENTORY_ANY_UNPARSED_IS_FAILED": "True",
    "MAX_EVENT_RES": str(LARGEST_RESULT),
    "PYTHONUNBUFFERED": "1",
}
"""The variables that we set for every Ansible program, whatever the user has configured."""

LISTING = {
    "ANSIBLE_INVENTORY_EXPORT": "False",
    "ANSIBLE_VERBOSITY": "0",
}
"""Settings that make `ansible-inventory` print only JSON.

With these settings, the output for each host also includes its group variables.
"""

PLAYS = {
    "ANSIBLE_ANY_ERRORS_FATAL": "False",
    # Debug mode prints module results, including keys, even for tasks with `no_log`.
    "ANSIBLE_DEBUG": "False",
    "ANSIBLE_ERROR_ON_UNDEFINED_VARS": "True",
    "ANSIBLE_NO_LOG": "False",
    "ANSIBLE_RUN_TAGS": "all",
    "ANSIBLE_SKIP_TAGS": "never",
    "ANSIBLE_STDOUT_CALLBACK": "default",
    "ANSIBLE_STRATEGY": "linear",
    "ANSIBLE_TASK_TIMEOUT": "0",
}
"""The Ansible settings that our playbooks need.

These values are Ansible's defaults. We set them because the ansible.cfg of another
project may have other values.
"""


@dataclass(frozen=True, slots=True)
class AnsibleEnvironment:
    """Builds the environment variables for programs such as ansible-playbook.

    - `config`: the user's ansible.cfg
    - `working_dir`: the directory in which the user started the command
    """

    config: Config
    working_dir: Path

    def environment(self, forks: int) -> dict[str, str]:
        """Return the environment variables that every Ansible program gets."""
        path = self.config.environment.get("PATH", os.defpath)
        plugins = self.config.get("ANSIBLE_INVENTORY_ENABLED", ("inventory", "enable_plugins"))
        extra = self.config.get("ANSIBLE_SSH_EXTRA_ARGS", (_SSH_SECTION, "ssh_extra_args"))
        variables: dict[str, str] = {}
        if self.config.path:
            variables["ANSIBLE_CONFIG"] = str(self.config.path)
        if not self._has_ssh_args():
            variables["ANSIBLE_SSH_ARGS"] = SSH_ARGS
        if plugins:
            # We generate a YAML inventory for each step, so the yaml plugin must be enabled.
            variables["ANSIBLE_INVENTORY_ENABLED"] = f"{plugins},yaml"
        return {
            **variables,
            # If this variable is missing, ansible-runner sets it to False.
            logins.HOST_KEY_CHECKING: str(logins.host_key_checking(self.config) is not False),
            **_locale_override(tuple(os.environ.get(name) for name in _LOCALE_VARIABLES)),
            **FORCED_VARIABLES,
            "PATH": f"{Path(sys.executable).parent}{os.pathsep}{path}",
            "ANSIBLE_FORKS": str(forks),
            # The user's own ssh options win. Our options come last on the command line, and ssh
            # uses the first value of an option.
            "ANSIBLE_SSH_EXTRA_ARGS": f"{extra} {KEEPALIVE}".lstrip(),
        }

    def _has_ssh_args(self) -> bool:
        """Return whether the user has set `ssh_args`, in ansible.cfg or in the environment.

        An empty value also counts as set. Users choose it to turn off SSH connection sharing.
        """
        config = self.config
        return (
            "ANSIBLE_SSH_ARGS" in config.environment or (_SSH_SECTION, "ssh_args") in config.values
        )

    def short_timeouts(self) -> dict[str, str]:
        """Return environment variables with shorter timeouts and fewer retries.

        They are used when facts are read from all hosts, because some hosts may be off.
        """
        retries = self.config.number(
            "ANSIBLE_SSH_RETRIES", ("connection", "retries"), (_SSH_SECTION, "retries")
        )
        limits = {"ANSIBLE_SSH_RETRIES": str(MAX_RETRIES)} if retries > MAX_RETRIES else {}
        ssh_args = self.config.get("ANSIBLE_SSH_ARGS", (_SSH_SECTION, "ssh_args"))
        limit_options = self._ssh_limit_options(ssh_args)
        if limit_options:  # they come first, because ssh takes the first value of an option
            limits["ANSIBLE_SSH_ARGS"] = f"{limit_options}{ssh_args or SSH_ARGS}"
        return limits

    def _ssh_limit_options(self, ssh_args: str) -> str:
        """Return ssh options that cap the user's connection attempts and timeout, if needed."""
        common = self.config.get("ANSIBLE_SSH_COMMON_ARGS", (_SSH_SECTION, "ssh_common_args"))
        extra = self.config.get("ANSIBLE_SSH_EXTRA_ARGS", (_SSH_SECTION, "ssh_extra_args"))
        seconds = self.config.number("ANSIBLE_TIMEOUT", ("defaults", "timeout"))
        options = ""
        if _ATTEMPTS_OPTION.search(f"{ssh_args} {common} {extra}"):
            options += "-o ConnectionAttempts=1 "
        if seconds > MAX_CONNECT_SECONDS:
            options += f"-o ConnectTimeout={MAX_CONNECT_SECONDS} "
        return options

    def collections(self, our_directory: Path) -> str:
        """Return Ansible's search path for collections, with our own directory first."""
        variable = "ANSIBLE_COLLECTIONS_PATH"
        configured = self.config.get(variable, ("defaults", "collections_path"))
        base_directory = self.config.base_directory(variable, self.working_dir)
        user_paths = [
            str(base_directory / config_file.expand_path(path)) for path in configured.split(":")
        ]
        return ":".join(
            (str(our_directory), *(user_paths if configured else _DEFAULT_COLLECTION_PATHS))
        )


def load_environment(environment: Mapping[str, str]) -> AnsibleEnvironment:
    """Read the ansible.cfg that applies to this process. Raises ConfigError if it is broken."""
    here = Path.cwd()
    return AnsibleEnvironment(config_file.find(environment, here), here)


@cache
def _locale_override(_variables: tuple[str | None, ...]) -> dict[str, str]:
    """Return an LC_ALL setting for a UTF-8 locale, or {} if the current locale works.

    After an ssh login, the session has the locale of the user's own computer. That locale may not
    be installed here.

    The argument, the values of the locale variables, only serves as the key of the cache.
    """
    before = locale.setlocale(locale.LC_ALL)
    try:
        if _is_utf8_locale(""):  # "" is the locale that the environment selects
            return {}
        return next(({"LC_ALL": name} for name in _LOCALES if _is_utf8_locale(name)), {})
    finally:
        locale.setlocale(locale.LC_ALL, before)


def _is_utf8_locale(name: str) -> bool:
    try:
        locale.setlocale(locale.LC_ALL, name)
        encoding = locale.getlocale()[1] or ""
    except (locale.Error, ValueError):
        return False
    return encoding.lower() in {"utf-8", "utf8"}
