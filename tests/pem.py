"""Makes self-signed certificates, as the values of a Secret."""

from datetime import UTC, datetime, timedelta
from ipaddress import ip_address

from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec, rsa


def make_tls_secret(
    days_left: int, *names: str, subject: str = "CN=ceph", bits: int = 2048
) -> dict[str, str]:
    """Return a certificate and its key. It is valid for 90 days, of which `days_left` are left.

    `names` are its alternative names: DNS names, or addresses such as `IP:192.0.2.1`. With
    `bits=0` the key is on an elliptic curve.
    """
    key = rsa.generate_private_key(65537, bits) if bits else ec.generate_private_key(ec.SECP256R1())
    name = x509.Name.from_rfc4514_string(subject)
    end, pem = datetime.now(UTC) + timedelta(days_left, hours=12), serialization.Encoding.PEM
    draft = x509.CertificateBuilder(name, name, key.public_key(), 1, end - timedelta(90), end)
    listed = [
        x509.IPAddress(ip_address(text[3:])) if text.startswith("IP:") else x509.DNSName(text)
        for text in names
    ]
    if listed:
        draft = draft.add_extension(x509.SubjectAlternativeName(listed), critical=False)
    private = key.private_bytes(
        pem, serialization.PrivateFormat.PKCS8, serialization.NoEncryption()
    )
    return {
        "tls.crt": draft.sign(key, hashes.SHA256()).public_bytes(pem).decode(),
        "tls.key": private.decode(),
    }
