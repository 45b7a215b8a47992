"""Turns Ansible's errors about an inventory into one helpful message.

Ansible tries several plugins on a file and prints an error for each one that fails. Only
the error of the plugin that fits the file is useful.

This module does no I/O.
"""

import re
from collections.abc import Callable, Iterator

from orchestrator.ansible.logins import failures
from orchestrator.model.manifest.text import traces
from orchestrator.model.outcome import Explanation

_PARSE_FAILURE = re.compile(r"Completely failed to parse inventory source (?P<path>.+)")
_PLUGIN_ERROR = re.compile(
    r"\[WARNING\]:\s+(?:\* )?Failed to parse (?:inventory|\S+) with '?(?P<plugin>\w+)'? plugin: "
    r"(?P<reason>.+)"
)
_ORIGIN = re.compile(r"^Origin: (?P<path>[^<>\n]+):(?P<line>\d+):\d+$", re.MULTILINE)
_SKIPPED_KEY = re.compile(
    r"Skipping\s+unexpected\s+key\s+\((.{1,255}?)\)\s+in\s+group\s+\(([^()]+)\)"
)
_ERROR_PREFIX = re.compile(r"^(?:\[ERROR\]: |ERROR! )")
_SSH_ERROR_PREFIX = re.compile(r"(?i)^Data could not be sent .{1,400} over ssh: (?=\S)")
_BROKEN_PIPE = re.compile(
    r"(?:Unexpected failure during module execution: )?\[Errno 32\] Broken pipe"
)
"""All that Ansible says if ssh ends while a module is being sent to the host."""
_VAULT = re.compile(r"\bvault\b", re.IGNORECASE)
_YAML_SUFFIXES = (".yml", ".yaml", ".json")
_NO_PLUGIN = "no root 'plugin' key"
_VAULT_REMEDY = (
    "give its password with --ask-vault-pass, or name a file with it: --vault-password-file or "
    "ANSIBLE_VAULT_PASSWORD_FILE"
)
_REMEDIES = {
    "Missing sudo password": "give it with --ask-become-pass, or name a file with it: "
    "--become-password-file",
    **dict.fromkeys(
        ("Incorrect sudo password", "Incorrect su password"),
        "give the right one with --ask-become-pass or --become-password-file; "
        "ansible_become_password in the inventory wins over both",
    ),
    **dict.fromkeys(
        ("sudo: not found", "sudo: command not found"), "install sudo, or log in as root"
    ),
    "no vault secrets found": _VAULT_REMEDY,
}
"""Maps a phrase in an Ansible error message to the advice that we add to that message."""

_MAX_ERROR_LINES = 3


ReadLines = Callable[[str], list[str]]


def with_remedy(text: str) -> Explanation:
    """Return the message of a failed task, with advice on how to fix it if we have any."""
    lookup_error = text.partition("The lookup plugin ")[2]
    if lookup_error and "Finalization of task args" in text:
        cause = lookup_error.partition(". Use -v")[0]
        return Explanation(
            f"the lookup {cause}", "correct it in the inventory, such as in ceph_secrets"
        )
    # `failures.explain` recognises SSH errors, such as a changed host key.
    if login_failure := failures.explain(text):
        return login_failure
    text = text.removeprefix("Task failed: ")
    if _BROKEN_PIPE.fullmatch(text):
        return Explanation("the connection to the host was lost")
    remedy = next((remedy for phrase, remedy in _REMEDIES.items() if phrase in text), "")
    if remedy:
        return Explanation(text.rstrip("."), remedy)
    return Explanation(_SSH_ERROR_PREFIX.sub("", text), "")


def inventory_error_message(stderr: str, lines_of: ReadLines = lambda _: []) -> str:
    """Turn the stderr of a failed `ansible-inventory` into an error message for the user.

    The callback `lines_of` returns the lines of a file.
    """
    if failed := _PARSE_FAILURE.search(stderr):
        return _parse_failure_message(failed["path"].strip(), stderr, lines_of)
    lines = [line.strip() for line in stderr.splitlines() if line.strip()]
    first_error = next((index for index, line in enumerate(lines) if _ERROR_PREFIX.match(line)), 0)
    error_lines = lines[first_error:]
    text = _ERROR_PREFIX.sub("", " ".join(error_lines[-_MAX_ERROR_LINES:]))
    if not text:
        return "ansible-inventory failed without a message"
    remedy = f"; remedy: {_VAULT_REMEDY}" if _VAULT.search(text) else ""
    if not remedy and text.startswith("YAML parsing failed"):  # Ansible does not name the file
        remedy = "; remedy: correct the file in group_vars or host_vars; yamllint finds it"
    return f"the inventory cannot be read: {text.rstrip('.')}{remedy}"


def skipped_keys_message(stderr: str) -> str:
    """Return a message about keys that Ansible skipped in a YAML inventory, or "".

    For example, Ansible skips all hosts below a misspelled `hosts`. Without this message, the plan
    would act as if the user had removed these hosts.
    """
    skipped = [f"{key} in group {group}" for key, group in _SKIPPED_KEY.findall(stderr)]
    if not skipped:
        return ""
    return (
        f"the inventory has keys that Ansible skips: {', '.join(skipped)}; "
        "remedy: a group has only vars, children and hosts: correct or remove the others"
    )


def _parse_failure_message(path: str, stderr: str, lines_of: ReadLines) -> str:
    reason = _relevant_plugin_error(path, stderr)
    if not reason:
        return f"{path}: holds no inventory; remedy: write one, or give another path with -i"
    if path.lower().endswith(_YAML_SUFFIXES) and not path.endswith(_YAML_SUFFIXES):
        cause = "Ansible reads a file as YAML only if its ending is in lower case"
        return f"{path}: {cause}; remedy: let its name end in .{path.rpartition('.')[2].lower()}"
    if not path.endswith(_YAML_SUFFIXES) and "".join(lines_of(path)[:1]).startswith(
        "\N{BYTE ORDER MARK}"
    ):
        return f"{path}:1: begins with a byte order mark; remedy: save it as UTF-8 without BOM"
    line_numbers = (origin["line"] for origin in _ORIGIN.finditer(stderr) if origin["path"] == path)
    line_number = next(line_numbers, "")
    if line_number and (
        syntax_error := traces.find_syntax_error_cause(lines_of(path), int(line_number))
    ):
        number, message, remedy = syntax_error
        return f"{path}:{number}: {message}; remedy: {remedy}"
    place = f"{path}:{line_number}" if line_number else path
    text = reason.removeprefix("Failed to parse inventory: ").rstrip(".")
    return f"{place}: is no inventory: {text}; remedy: correct it, or leave it out"


def _relevant_plugin_error(path: str, stderr: str) -> str:
    """Return the one useful error from Ansible's stderr about an inventory file.

    Ansible tries several inventory plugins, and each prints its own error. If the file has a
    `plugin` key, use the error of that plugin. Otherwise use the error of the YAML plugin or the
    INI plugin, depending on the file extension.
    """
    # The plugin `auto` runs the plugin that the key `plugin` names, and reports its error.
    reasons = dict(_plugin_errors(stderr))
    auto_plugin_error = reasons.pop("auto", "")
    if auto_plugin_error and _NO_PLUGIN not in auto_plugin_error:
        return auto_plugin_error
    format_error = reasons.get("yaml" if path.endswith(_YAML_SUFFIXES) else "ini", "")
    return format_error or next(iter(reasons.values()), "")


def _plugin_errors(stderr: str) -> Iterator[tuple[str, str]]:
    for match in _PLUGIN_ERROR.finditer(stderr):
        yield match["plugin"], match["reason"].strip()
