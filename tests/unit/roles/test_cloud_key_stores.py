"""Test the clients for Azure Key Vault and IBM Key Protect with fake servers.

A key store holds the LUKS key of the OSD on the PVC `CLAIM_NAME`; `SECRET_NAME` is the name of that
key. `program.save` writes a key to a store. "Is no missing key" means that the store raises an
error instead of reading "".
"""

import datetime as dt
import json
import sys

import pytest
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import rsa
from cryptography.hazmat.primitives.serialization import pkcs12

from lab.kubernetes import certificates
from tests.fakes import key_clouds
from tests.unit.roles.encryption import (
    CLAIM_NAME,
    SECRET_NAME,
    FakeSecrets,
    azure,
    https,
    program,
    stores,
)

PEM, OPEN = serialization.Encoding.PEM, serialization.NoEncryption()


class Credential:
    """An RSA key with a self-signed certificate. `public` is the certificate as PEM."""

    def __init__(self):
        self.key = rsa.generate_private_key(65537, 2048)
        name, now = x509.Name.from_rfc4514_string("CN=ceph"), dt.datetime.now(dt.UTC)
        builder = x509.CertificateBuilder(name, name, self.key.public_key(), 1, now, now)
        self.certificate = builder.sign(self.key, hashes.SHA256())
        self.public = self.certificate.public_bytes(PEM)

    def private(self, form=serialization.PrivateFormat.PKCS8, encryption=OPEN):
        """Return the private key as PEM."""
        return self.key.private_bytes(PEM, form, encryption)


OUR_CREDENTIAL, OTHER_CREDENTIAL = Credential(), Credential()


@pytest.fixture
def tls_pair(tmp_path, monkeypatch):
    """Return a certificate and key for the fake servers, from a CA that the clients trust."""
    authority = certificates.ensure_authority(tmp_path)
    monkeypatch.setenv("SSL_CERT_FILE", str(authority.certificate))
    return certificates.ensure(authority, "server", "cloud", (), ("127.0.0.1",))


@pytest.fixture
def vault(tls_pair, monkeypatch):
    """Yield a fake Azure Key Vault that accepts the login with `OUR_CREDENTIAL`."""
    with key_clouds.serving(
        key_clouds.FakeAzureVault(OUR_CREDENTIAL.certificate), tls_pair
    ) as cloud:
        monkeypatch.setattr(azure, "LOGIN_SERVERS", {"azurepubliccloud": cloud.url})
        yield cloud


@pytest.fixture
def ibm(tls_pair):
    """Yield a fake IBM Key Protect."""
    with key_clouds.serving(key_clouds.FakeIbmKeyProtect(), tls_pair) as cloud:
        yield cloud


def in_azure(vault, credential=None, **details):
    """Return a key store that has logged in to the fake vault, by default with `OUR_CREDENTIAL`."""
    secrets = FakeSecrets(
        login={"CLIENT_CERT": credential or OUR_CREDENTIAL.private() + OUR_CREDENTIAL.public}
    )
    details = {
        "AZURE_VAULT_URL": f"{vault.url}/",
        "AZURE_TENANT_ID": key_clouds.TENANT,
        "AZURE_CLIENT_ID": key_clouds.CLIENT,
        "AZURE_CERT_SECRET_NAME": "login",
        **details,
    }
    return stores.store_for(secrets, CLAIM_NAME, {"provider": "azure-kv", "details": details})


def ibm_secrets(api_key=f"{key_clouds.API_KEY}\n"):
    """Return Secrets that hold the API key for IBM."""
    return FakeSecrets(login={"IBM_KP_SERVICE_API_KEY": api_key})


def in_ibm(ibm, secrets, instance=key_clouds.INSTANCE):
    """Return a key store that uses the fake IBM server."""
    urls = {"IBM_KP_BASE_URL": ibm.url, "IBM_KP_TOKEN_URL": f"{ibm.url}/oidc/token"}
    details = {**urls, "IBM_KP_SERVICE_INSTANCE_ID": instance}
    settings = {"provider": "ibmkeyprotect", "details": details, "secret": "login"}
    return stores.store_for(secrets, CLAIM_NAME, settings)


def store_error_text(work):
    """Return the StoreError of `work` as text, which must not show the secret "precious"."""
    with pytest.raises(https.StoreError) as refused:
        work()
    assert "precious" not in str(refused.value)
    return str(refused.value)


def test_azure_has_each_key_in_rooks_form(vault):
    store = in_azure(vault)
    assert store.read() == ""

    program.save(store, "first")
    program.save(store, "second")

    assert [json.loads(version) for version in vault.secrets[SECRET_NAME]] == [
        {SECRET_NAME: "first"},
        {SECRET_NAME: "second"},
    ]


@pytest.mark.parametrize("value", ["precious", '"precious"', '{"other": "precious"}'])
def test_a_secret_of_another_form_is_no_missing_key(vault, value):
    vault.secrets[SECRET_NAME] = [value]
    assert "must have the form" in store_error_text(in_azure(vault).read)


@pytest.mark.parametrize(
    "credential",
    [
        OUR_CREDENTIAL.public
        + OUR_CREDENTIAL.private(serialization.PrivateFormat.TraditionalOpenSSL),
        (OUR_CREDENTIAL.private() + OUR_CREDENTIAL.public).replace(b"\n", b"\r\n"),
        b"Bag Attributes\n"
        + OTHER_CREDENTIAL.public
        + OUR_CREDENTIAL.public
        + OUR_CREDENTIAL.private(),
        pkcs12.serialize_key_and_certificates(
            b"", OUR_CREDENTIAL.key, OUR_CREDENTIAL.certificate, None, OPEN
        ),
    ],
    ids=["key last", "from Windows", "a chain", "PKCS#12"],
)
def test_azure_takes_a_certificate_in_the_usual_forms(vault, credential):
    assert in_azure(vault, credential).read() == ""


@pytest.mark.parametrize(
    "credential",
    [
        OUR_CREDENTIAL.public,
        OUR_CREDENTIAL.private(),
        OTHER_CREDENTIAL.public + OUR_CREDENTIAL.private(),
        OUR_CREDENTIAL.public
        + OUR_CREDENTIAL.private(encryption=serialization.BestAvailableEncryption(b"word")),
        b"precious",
    ],
    ids=["no key", "no certificate", "another certificate", "a password", "a text"],
)
def test_an_unusable_certificate_is_named_before_the_login(vault, credential):
    assert "CLIENT_CERT must have" in store_error_text(lambda: in_azure(vault, credential))
    assert vault.scopes == []


def test_a_refusal_of_azure_is_no_missing_key(vault):
    assert "401" in store_error_text(
        lambda: in_azure(vault, OTHER_CREDENTIAL.public + OTHER_CREDENTIAL.private())
    )


def test_the_token_is_for_the_cloud_of_the_vault(vault, monkeypatch):
    monkeypatch.setattr(azure, "LOGIN_SERVERS", {"azurechinacloud": vault.url})
    in_azure(vault, AZURE_VAULT_URL="https://a.vault.test", AZURE_ENVIRONMENT="AzureChinaCloud")
    assert vault.scopes == ["https://vault.test/.default"]


def test_an_image_without_the_library_is_named(vault, monkeypatch):
    credential = OUR_CREDENTIAL.private() + OUR_CREDENTIAL.public
    monkeypatch.setitem(sys.modules, "cryptography", None)
    assert "needs python3-cryptography" in store_error_text(lambda: in_azure(vault, credential))


def test_ibm_has_the_first_key_where_rook_looks_for_it(ibm):
    store = in_ibm(ibm, ibm_secrets())
    assert store.read() == ""

    key = program.save(store, program.new_key())

    assert [(entry["aliases"], entry["payload"]) for entry in ibm.keys.values()] == [
        ([CLAIM_NAME], key)
    ]


@pytest.mark.parametrize("id_was_saved", [True, False])
def test_ibm_gets_the_new_key_and_loses_the_old(ibm, id_was_saved):
    secrets = ibm_secrets()
    first = program.save(in_ibm(ibm, secrets), program.new_key())
    secrets = secrets if id_was_saved else ibm_secrets()
    assert in_ibm(ibm, secrets).read() == first

    second = program.save(in_ibm(ibm, secrets), program.new_key())

    assert [(entry["name"], entry["payload"]) for entry in ibm.keys.values()] == [
        (CLAIM_NAME, second)
    ]


def test_a_rotation_ends_although_ibm_keeps_the_old_key(ibm, capsys):
    store, ibm.may_delete = in_ibm(ibm, ibm_secrets()), False

    keys = [program.save(store, program.new_key()) for _ in range(2)]

    assert store.read() == keys[1]
    assert "stays on the server" in capsys.readouterr().err


def test_a_deleted_key_or_a_refusal_of_ibm_is_no_missing_key(ibm):
    store = in_ibm(ibm, ibm_secrets())
    program.save(store, program.new_key())
    ibm.keys.clear()

    assert "gives no payload" in store_error_text(store.read)
    assert "401" in store_error_text(in_ibm(ibm, ibm_secrets(), "another-instance").read)
    assert "401" in store_error_text(lambda: in_ibm(ibm, ibm_secrets("precious but wrong")))


def test_no_login_goes_to_a_server_with_an_unknown_certificate(ibm, monkeypatch):
    monkeypatch.delenv("SSL_CERT_FILE")
    assert "CERTIFICATE_VERIFY_FAILED" in store_error_text(lambda: in_ibm(ibm, ibm_secrets()))
