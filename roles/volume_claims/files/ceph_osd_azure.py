"""Logs in to Azure Key Vault as a service principal with a certificate."""

from __future__ import annotations

import base64
import json
import time
import uuid
from typing import TYPE_CHECKING
from urllib.parse import urlsplit

from ceph_osd_https import Server, StoreError, bearer, tls

if TYPE_CHECKING:
    from collections.abc import Mapping

    from cryptography.hazmat.primitives.asymmetric.rsa import RSAPrivateKey
    from cryptography.x509 import Certificate

LOGIN_SERVERS = {
    "azurepubliccloud": "https://login.microsoftonline.com",
    "azureusgovernment": "https://login.microsoftonline.us",
    "azurechinacloud": "https://login.chinacloudapi.cn",
}
API_VERSION = "7.4"
ASSERTION_SECONDS = 600


def log_in(details: Mapping[str, str], credential: bytes) -> Server:
    """Return the vault. `credential` has the certificate and its key, as PEM or PKCS#12."""
    vault, client = details["AZURE_VAULT_URL"], details["AZURE_CLIENT_ID"]
    login = LOGIN_SERVERS[details.get("AZURE_ENVIRONMENT", "AzurePublicCloud").lower()]
    url = f"{login}/{details['AZURE_TENANT_ID']}/oauth2/v2.0/token"
    # All vaults of a cloud share one scope: their domain, such as vault.azure.net.
    domain = str(urlsplit(vault).hostname).partition(".")[2]
    form = {
        "grant_type": "client_credentials",
        "client_id": client,
        "scope": f"https://{domain}/.default",
        "client_assertion_type": "urn:ietf:params:oauth:client-assertion-type:jwt-bearer",
        "client_assertion": assertion(client, url, credential),
    }
    return Server(vault, tls(), headers=bearer(url, form), query={"api-version": API_VERSION})


def assertion(client: str, audience: str, credential: bytes) -> str:
    """Return a JSON Web Token that proves that the client has the key of its certificate."""
    certificate, key = parse(credential)
    from cryptography.hazmat.primitives import hashes  # noqa: PLC0415 - see `parse`
    from cryptography.hazmat.primitives.asymmetric import padding  # noqa: PLC0415

    digest, now = hashes.SHA256(), int(time.time())
    header = {"alg": "PS256", "typ": "JWT", "x5t#S256": encode(certificate.fingerprint(digest))}
    claims = {"aud": audience, "iss": client, "sub": client, "jti": str(uuid.uuid4())}
    times = {"iat": now, "nbf": now, "exp": now + ASSERTION_SECONDS}
    text = ".".join(encode(json.dumps(one).encode()) for one in (header, {**claims, **times}))
    scheme = padding.PSS(padding.MGF1(digest), digest.digest_size)
    return f"{text}.{encode(key.sign(text.encode(), scheme, digest))}"


def parse(credential: bytes) -> tuple[Certificate, RSAPrivateKey]:
    """Return the private key and the certificate that belongs to it, also from a whole chain."""
    try:  # only Azure needs this library, so the other stores must work without it
        from cryptography import x509  # noqa: PLC0415
        from cryptography.hazmat.primitives import serialization  # noqa: PLC0415
        from cryptography.hazmat.primitives.asymmetric import rsa  # noqa: PLC0415
        from cryptography.hazmat.primitives.serialization import pkcs12  # noqa: PLC0415
    except ImportError:
        raise StoreError("Azure Key Vault needs python3-cryptography in Ceph's image") from None

    start = b"-----BEGIN CERTIFICATE-----"
    key: object
    try:
        if start in credential:
            key = serialization.load_pem_private_key(credential, None)
            chain = [
                x509.load_pem_x509_certificate(start + one) for one in credential.split(start)[1:]
            ]
        else:
            key, first, others = pkcs12.load_key_and_certificates(credential, None)
            chain = [first, *others] if first else others
    except (ValueError, TypeError):  # their text may quote the key
        key, chain = None, []
    if isinstance(key, rsa.RSAPrivateKey):
        for one in chain:
            public = one.public_key()
            if isinstance(public, rsa.RSAPublicKey) and (
                public.public_numbers() == key.public_key().public_numbers()
            ):
                return one, key
    raise StoreError(
        "CLIENT_CERT must have a certificate and its RSA key, as PEM or PKCS#12 without a password"
    )


def encode(value: bytes) -> str:
    return base64.urlsafe_b64encode(value).rstrip(b"=").decode()
