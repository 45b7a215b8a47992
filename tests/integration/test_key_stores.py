"""Tests the key store clients of encrypted OSD pods with a real Vault and a real KMIP server.

`program` and `stores` are the code that runs in those pods. `FakeSecrets` is a fake of Kubernetes
Secrets, with their data in `held`. `SECRET_NAME` names the OSD's key and its Secret. With KMIP,
that Secret refers to the key on the server.
"""

import pytest

from lab import key_stores
from tests.unit.roles.encryption import SECRET_NAME, FakeSecrets, https, program, stores

pytestmark = pytest.mark.long

HOST = "127.0.0.1"


@pytest.fixture(scope="module")
def vault(tmp_path_factory):
    with key_stores.vault(tmp_path_factory.mktemp("vault"), HOST) as server:
        yield server


@pytest.fixture(scope="module")
def kmip(tmp_path_factory):
    with key_stores.kmip(tmp_path_factory.mktemp("kmip"), HOST) as server:
        yield server


def in_vault(vault, token, **details):
    """Return a client for the Vault that uses this token and these connection details."""
    secrets = FakeSecrets(token={"token": token}, authority={"cert": vault.authority})
    details = {"VAULT_ADDR": vault.url, "VAULT_CACERT": "authority", **details}
    return stores.InVault(secrets, SECRET_NAME, {"details": details, "secret": "token"})


@pytest.mark.parametrize(
    ("version", "path", "stored_at"),
    [(1, "one", "one"), (2, "two/", "two/data"), (2, "three/a b", "three/data/a%20b")],
)
def test_a_key_is_where_rook_looks_for_it(vault, version, path, stored_at):
    token = vault.add_engine(path.partition("/")[0], version)
    store = in_vault(vault, f"{token}\n", VAULT_BACKEND_PATH=path)
    assert store.read() == ""

    program.save(store, "first")
    program.save(store, "second")

    stored = vault.ask(f"{stored_at}/{SECRET_NAME}")["data"]
    assert stored.get("data", stored) == {SECRET_NAME: "second"}


@pytest.mark.parametrize(
    ("token", "details", "why"),
    [
        ("wrong-token", {}, "403 Forbidden"),
        ("wrong\ntoken", {}, "has a character that is not allowed"),
        (key_stores.ROOT_TOKEN, {"VAULT_BACKEND_PATH": "absent"}, "403 Forbidden"),
        (key_stores.ROOT_TOKEN, {"VAULT_BACKEND_PATH": "cubbyhole"}, "no key-value engine"),
        (key_stores.ROOT_TOKEN, {"VAULT_CACERT": ""}, "CERTIFICATE_VERIFY_FAILED"),
        (key_stores.ROOT_TOKEN, {"VAULT_TLS_SERVER_NAME": "other"}, "Hostname mismatch"),
    ],
)
def test_a_refusal_is_no_missing_key_and_shows_no_token(vault, token, details, why):
    with pytest.raises(https.StoreError, match=why) as refused:
        in_vault(vault, token, **details).read()
    assert not any(part in str(refused.value) for part in ("wrong", key_stores.ROOT_TOKEN))


def test_the_check_of_the_certificate_can_be_turned_off(vault):
    unchecked = {"VAULT_CACERT": "", "VAULT_SKIP_VERIFY": "true"}
    assert in_vault(vault, key_stores.ROOT_TOKEN, **unchecked).read() == ""


def test_a_kmip_server_gets_the_new_key_and_loses_the_old(kmip):
    secrets = FakeSecrets(login=kmip.secret)
    settings = {"details": {"KMIP_ENDPOINT": kmip.endpoint}, "secret": "login"}
    store = stores.InKmip(secrets, SECRET_NAME, settings)
    assert store.read() == ""
    program.save(store, program.new_key())
    first = secrets.held[SECRET_NAME]

    second = program.save(store, program.new_key())

    assert store.read() == second
    secrets.held[SECRET_NAME] = first
    with pytest.raises(https.StoreError, match="refuses Get: Could not locate object"):
        store.read()
