"""Turns what ssh says about a failed login into one sentence with a remedy."""

import re
import shlex

_CHANGED = re.compile(r"ost key for (\S{1,300}) has changed and you have requested strict")
_OFFENDING = re.compile(r"^Offending \S+ key in (.{1,1000}):\d+\s?$", re.MULTILINE)
_FINGERPRINT = re.compile(r"SHA256:[\w+/]{43}")
_UNKNOWN = re.compile(r"host key is known for (\S{1,300}) and you have requested strict")
_DROPPED = re.compile(r"The SSH server (\S{1,300}) drops logins before they begin")


def explained(text: str) -> str:
    """Return the sentence, or "" if the text is about something else."""
    if (host := _CHANGED.search(text)) and (file := _OFFENDING.search(text)):
        key = _FINGERPRINT.search(text)
        removal = shlex.join(["ssh-keygen", "-R", host[1], "-f", file[1]])
        return (
            f"the SSH host key of {host[1]} has changed{f' to {key[0]}' if key else ''}, so "
            f"another machine may answer in its place; remedy: check the key at the host's "
            f"console, and only if it is right, remove the old one from {file[1]}: {removal}"
        )
    if host := _UNKNOWN.search(text):
        return (
            f"the SSH host key of {host[1]} is unknown, and either your settings "
            "(StrictHostKeyChecking, host_key_checking) forbid new keys or known_hosts cannot be "
            "written; remedy: add the key to known_hosts, for example by logging in with ssh once"
        )
    if host := _DROPPED.search(text):
        return (
            f"the SSH server {host[1]} closes each connection before the login begins, as sshd "
            "does with more unfinished logins than its MaxStartups allows; remedy: raise "
            "MaxStartups in its sshd_config, or look in its log for another cause"
        )
    return ""
