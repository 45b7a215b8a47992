"""Judges the certificates in secrets. Only the controller does that: hosts lack cryptography."""

from __future__ import annotations

from datetime import datetime, timezone
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from collections.abc import Mapping

_STAMP = "%Y-%m-%dT%H:%M:%SZ"


def certificates(secrets: Mapping[str, Mapping[str, Any]]) -> dict[str, dict[str, str]]:
    """Say of each secret with a certificate when that expires, and why no server can use it."""
    return {
        str(name): _judge(
            *(str(keys.get("cert") or keys.get(key)) for key in ("tls.crt", "tls.key"))
        )
        for name, keys in secrets.items()
        if "cert" in keys or "tls.crt" in keys
    }


def _judge(chain: str, key: str) -> dict[str, str]:
    # Most clusters have no certificate, and each look would pay for these imports.
    from cryptography import exceptions, x509  # noqa: PLC0415
    from cryptography.hazmat.primitives import serialization  # noqa: PLC0415

    try:
        leaf = x509.load_pem_x509_certificate(chain.encode())
    except ValueError:
        return {"expires": "", "problem": "has no certificate in the format PEM"}
    start, end = (_time(leaf, name) for name in ("not_valid_before", "not_valid_after"))
    try:
        private = serialization.load_pem_private_key(key.encode(), None)
    except (ValueError, TypeError, exceptions.UnsupportedAlgorithm):
        return {"expires": end, "problem": "has no key in the format PEM, without a password"}
    form = serialization.Encoding.DER, serialization.PublicFormat.SubjectPublicKeyInfo
    fits = private.public_key().public_bytes(*form) == leaf.public_key().public_bytes(*form)
    now = datetime.now(timezone.utc).strftime(_STAMP)
    problems = {
        "has a key that does not fit its first certificate": not fits,
        f"has a certificate that expired at {end}": end < now,
        f"has a certificate that is not valid before {start}": now < start,
    }
    return {"expires": end, "problem": next(filter(problems.get, problems), "")}


def _time(certificate: object, name: str) -> str:
    """The names with `_utc` are from cryptography 42."""
    found: datetime = getattr(certificate, f"{name}_utc", None) or getattr(certificate, name)
    return found.strftime(_STAMP)
