"""Reads the Secrets that a manifest refers to. The roles get them in the variable `ceph_secrets`.

The secret values are written only to the private inventory of a run. The facts contain
only hashes of the values.
"""

import base64
import binascii
from collections.abc import Callable, Iterable

from orchestrator.model import certificates
from orchestrator.model.formats.raw import Raw
from orchestrator.shared import ciphertext
from orchestrator.shared.well_known import DASHBOARD_SECRET

Values = dict[str, dict[str, str]]
"""The decoded values, by the name of the Secret and then by key."""


def names(spec: Raw) -> tuple[str, ...]:
    """Return the names of the Secrets from which a spec takes values."""
    sections = (spec.get("cephConfigFromSecret") or {}).values()
    secret_names = [
        str(reference["name"]) for options in sections for reference in options.values()
    ]
    dashboard = spec.get("dashboard") or {}
    if dashboard.get("enabled"):
        secret_names.append(DASHBOARD_SECRET)
        if dashboard.get("ssl"):
            secret_names.append(dashboard.get("sslCertificateRef") or certificates.DASHBOARD)
    return tuple(dict.fromkeys(secret_names))


def read(spec: Raw, secret: Callable[[str], Raw | None], more: Iterable[str] = ()) -> Values:
    """Read the Secrets that the spec refers to, and also the Secrets listed in `more`.

    `secret` returns the Secret with a given name, or None. Missing Secrets and values that aren't
    text are left out.
    """
    encoded_data_by_secret = {
        name: (secret(name) or {}).get("data") or {} for name in (*names(spec), *sorted(more))
    }
    return {name: _decode_values(data) for name, data in encoded_data_by_secret.items() if data}


def _decode_values(data: Raw) -> dict[str, str]:
    texts = {str(key): _decode_text(raw) for key, raw in data.items()}
    return {key: text for key, text in texts.items() if text is not None}


def _decode_text(raw: object) -> str | None:
    """Decode a value of a Secret. Return None if it is neither text nor encrypted data."""
    try:
        data = base64.b64decode(str(raw), validate=True)
        return data.decode()
    except binascii.Error:
        return None
    except UnicodeDecodeError:
        text = data.decode(errors="replace")
        # `ciphertext.problem` recognizes values that a tool such as SOPS has left encrypted.
        # Keep those, so that a later error can tell the user to decrypt them.
        return text if ciphertext.problem(text) else None
