"""Translates ssh's error output for a failed login into a cause and a remedy."""

import re
import shlex

from orchestrator.model.outcome import Explanation

_HOST_KEY_CHANGED = re.compile(r"ost key for (\S{1,300}) has changed and you have requested strict")
_KNOWN_HOSTS_FILE = re.compile(r"^Offending \S+ key in (.{1,1000}):\d+\s?$", re.MULTILINE)
_FINGERPRINT = re.compile(r"SHA256:[\w+/]{43}")
_HOST_KEY_UNKNOWN = re.compile(r"host key is known for (\S{1,300}) and you have requested strict")
_LOGIN_DROPPED = re.compile(r"The SSH server (\S{1,300}) drops logins before they begin")


def explain(text: str) -> Explanation | None:
    """Return the explanation, or None if the text is about something else."""
    if (host := _HOST_KEY_CHANGED.search(text)) and (file := _KNOWN_HOSTS_FILE.search(text)):
        fingerprint = _FINGERPRINT.search(text)
        to_new_key = f" to {fingerprint[0]}" if fingerprint else ""
        removal = shlex.join(["ssh-keygen", "-R", host[1], "-f", file[1]])
        return Explanation(
            f"the SSH host key of {host[1]} has changed{to_new_key}, so "
            "another machine may answer in its place",
            "check the key at the host's console, and only if it is right, remove the old one "
            f"from {file[1]}: {removal}",
        )
    if host := _HOST_KEY_UNKNOWN.search(text):
        return Explanation(
            f"the SSH host key of {host[1]} is unknown, and either your settings "
            "(StrictHostKeyChecking, host_key_checking) forbid new keys or known_hosts cannot be "
            "written",
            "add the key to known_hosts, for example by logging in with ssh once",
        )
    if host := _LOGIN_DROPPED.search(text):
        return Explanation(
            f"the SSH server {host[1]} closes each connection before the login begins, as sshd "
            "does with more unfinished logins than its MaxStartups allows",
            "raise MaxStartups in its sshd_config, or look in its log for another cause",
        )
    return None
