"""Detects secrets that were not decrypted.

Ciphertext must not be used as a secret, because anyone with access to the repository can read it.
"""

from __future__ import annotations

REMEDY = "decrypt it first"
_MARKS = {
    "ENC[AES256_GCM,": "SOPS",
    "$ANSIBLE_VAULT;1.": "Ansible Vault",
    "-----BEGIN AGE ENCRYPTED FILE-----": "age",
    "age-encryption.org/v1\n": "age",
    "-----BEGIN PGP MESSAGE-----": "PGP",
    "\0GITCRYPT\0": "git-crypt",
    "ENC[PKCS7,": "eyaml",
    "ENC[GPG,": "eyaml",
}
"""Maps markers of ciphertext to their tools.

A marker may be anywhere in a value, because SOPS also encrypts single values inside a file.
"""


def problem(text: str) -> str:
    """Return a message such as "is still encrypted with SOPS", or "" for plaintext."""
    tool = next((tool for mark, tool in _MARKS.items() if mark in text), "")
    return f"is still encrypted with {tool}" if tool else ""


def problem_of_file(text: str) -> str:
    """Like `problem`, but only if the whole file is encrypted, so that it starts with a marker."""
    return problem(text) if text.startswith(tuple(_MARKS)) else ""
