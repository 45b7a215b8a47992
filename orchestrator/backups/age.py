"""Validates public keys, and decrypts with the program `age`. Plaintext stays in memory."""

import re
import subprocess
from pathlib import Path

from orchestrator.backups import BackupError

_PUBLIC_KEY = re.compile(r"(age1[0-9a-z]{58,}|ssh-(?:ed25519|rsa) [A-Za-z0-9+/]+=*)(?:\s.*)?")
_PRIVATE_KEY_MARKS = ("AGE-SECRET-KEY-", "PRIVATE KEY")


def recipients(text: str, source: str) -> list[str]:
    """Return the public keys in `text`, one per line.

    Errors never quote a line, because it may be a secret.
    """
    if any(mark in text for mark in _PRIVATE_KEY_MARKS):
        remedy = "give the public one: what `age-keygen -y FILE` prints, or SSH's .pub file"
        raise BackupError(f"{source} is a private key; {remedy}")
    keys = []
    for number, line in enumerate(map(str.strip, text.splitlines()), 1):
        if match := _PUBLIC_KEY.fullmatch(line):
            keys.append(match[1])
        elif line and not line.startswith("#"):
            forms = "age1…, ssh-ed25519 … or ssh-rsa …"
            raise BackupError(f"line {number} of {source} is not a whole public key: {forms}")
    if not keys:
        raise BackupError(f"{source} has no public key")
    return keys


def new_key() -> tuple[bytes, str]:
    """Return a private key and its public key."""
    private = _run("age-keygen")
    return private, _run("age-keygen", "-y", stdin=private).decode().strip()


def decrypt(file: Path, identity: Path | bytes) -> bytes:
    """Decrypt a file.

    `identity` is a private key, or the path of a key file. If the key has a passphrase, age prompts
    for it.
    """
    command = ("age", "--decrypt", "--identity")
    if isinstance(identity, bytes):
        return _run(*command, "-", str(file.absolute()), stdin=identity)
    return _run(*command, str(identity), str(file.absolute()))


def _run(*command: str, stdin: bytes | None = None) -> bytes:
    try:
        # Inherit the open file descriptors, so that `--identity <(pass show ceph)` works.
        process = subprocess.run(
            command, input=stdin, capture_output=True, check=False, close_fds=False
        )
    except FileNotFoundError:
        raise BackupError(f"{command[0]} is not on this machine; install the package age") from None
    if process.returncode:
        raise BackupError(_explain(process.stderr.decode("utf-8", "replace")))
    return process.stdout


def _explain(stderr: str) -> str:
    """Turn an error of age into a message for the user.

    The output of age is never shown: it quotes the file, which may be a private key given by
    mistake.
    """
    if "no identity matched" in stderr:
        return "it was encrypted for other keys than that of --identity"
    if "passphrase" in stderr or "password" in stderr:
        return "the passphrase of --identity is wrong, or there is no terminal to ask for it"
    if "error: reading " in stderr:
        return "--identity is not a private key of age or SSH"
    return "it is damaged, or is no file of age"
