"""Detects secrets that are still encrypted. Anyone who reads the repository knows such a text."""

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
"""A mark counts anywhere in a value, because SOPS also encrypts the values inside of a file."""


def problem(text: str) -> str:
    """Return such as "is still encrypted with SOPS", or "" for a plain text."""
    tool = next((tool for mark, tool in _MARKS.items() if mark in text), "")
    return tool and f"is still encrypted with {tool}"


def problem_of_file(text: str) -> str:
    """Like `problem`, for a file that is encrypted as a whole. Others may hold any text."""
    return problem(text) if text.startswith(tuple(_MARKS)) else ""
