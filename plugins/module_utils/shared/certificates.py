"""Checks the TLS certificates in Secrets.

The checks run on the Ansible controller, because hosts lack the package `cryptography`.
"""

from __future__ import annotations

import re
from datetime import datetime, timezone
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from collections.abc import Mapping

_BEGIN, _END = "-----BEGIN CERTIFICATE-----", "-----END CERTIFICATE-----"
_HOST = re.compile(r"[A-Za-z0-9*._-]+")
_TIME_FORMAT = "%Y-%m-%dT%H:%M:%SZ"


def certificates(secrets: Mapping[str, Mapping[str, Any]]) -> dict[str, dict[str, Any]]:
    """Return the names, the expiry time and any problem of the certificate in each Secret."""
    results: dict[str, dict[str, Any]] = {}
    for name, values in secrets.items():
        if "cert" in values or "tls.crt" in values:
            # The entry `cert` has the chain and the private key in one text.
            chain = str(values.get("cert") or values.get("tls.crt"))
            key = str(values.get("cert") or values.get("tls.key"))
            results[str(name)] = _check_certificate(chain, key)
    return results


def _check_certificate(chain: str, key: str) -> dict[str, Any]:
    # Most clusters have no certificate, and these imports would slow down each fact gathering.
    from cryptography import x509  # noqa: PLC0415

    try:
        leaf = x509.load_pem_x509_certificate(chain.encode())
        return {**identity(chain), **_expiry_and_problem(leaf, key)}
    except Exception:  # noqa: BLE001 - cryptography's errors share no class
        return {"expires": "", "problem": "has no certificate in the format PEM"}


def first_in(text: str) -> str:
    """Return the first certificate in a PEM file, or "". It is public, unlike the file's key."""
    inside, end, __ = text.partition(_BEGIN)[2].partition(_END)
    return f"{_BEGIN}{inside}{end}\n" if end and "-----" not in inside else ""


def identity(chain: str) -> dict[str, Any]:
    """Return the subject, issuer, names and expiry time of the chain's first certificate.

    An IP address is listed as `IP:ADDRESS`. If there is no DNS name among the subject alternative
    names, use the common name, as clients such as curl do. `rsa` is False for another kind of key.
    """
    from cryptography import x509  # noqa: PLC0415
    from cryptography.hazmat.primitives.asymmetric.rsa import RSAPublicKey  # noqa: PLC0415

    leaf = x509.load_pem_x509_certificate(chain.encode())
    extensions = (extension.value for extension in leaf.extensions)
    alt_names = next(
        (ext for ext in extensions if isinstance(ext, x509.SubjectAlternativeName)), ()
    )
    hosts = [name.value for name in alt_names if isinstance(name, x509.DNSName)]
    common_names = leaf.subject.get_attributes_for_oid(x509.NameOID.COMMON_NAME)
    hosts = hosts or [str(name.value) for name in common_names if _HOST.fullmatch(str(name.value))]
    addresses = (f"IP:{name.value}" for name in alt_names if isinstance(name, x509.IPAddress))
    return {
        "subject": leaf.subject.rfc4514_string(),
        "issuer": leaf.issuer.rfc4514_string(),
        "names": sorted({*(host.lower().rstrip(".") for host in hosts), *addresses}),
        "expires": _time(leaf, "not_valid_after"),
        **({} if isinstance(leaf.public_key(), RSAPublicKey) else {"rsa": False}),
    }


def _expiry_and_problem(leaf: Any, key: str) -> dict[str, str]:  # noqa: ANN401 - hosts lack its class
    from cryptography import exceptions  # noqa: PLC0415
    from cryptography.hazmat.primitives import serialization  # noqa: PLC0415

    start = _time(leaf, "not_valid_before")
    end = _time(leaf, "not_valid_after")
    try:
        private = serialization.load_pem_private_key(key.encode(), password=None)
    except (ValueError, TypeError, exceptions.UnsupportedAlgorithm):
        return {"expires": end, "problem": "has no key in the format PEM, without a password"}
    form = serialization.Encoding.DER, serialization.PublicFormat.SubjectPublicKeyInfo
    fits = private.public_key().public_bytes(*form) == leaf.public_key().public_bytes(*form)
    now = datetime.now(timezone.utc).strftime(_TIME_FORMAT)
    problems = {
        "has a key that does not fit its first certificate": not fits,
        f"has a certificate that expired at {end}": end < now,
        f"has a certificate that is not valid before {start}": now < start,
    }
    first_problem = next((text for text, applies in problems.items() if applies), "")
    return {"expires": end, "problem": first_problem}


def _time(certificate: object, name: str) -> str:
    """Return a time of the certificate as text. The names with `_utc` need cryptography 42."""
    moment: datetime = getattr(certificate, f"{name}_utc", None) or getattr(certificate, name)
    return moment.strftime(_TIME_FORMAT)
