"""Settings are refused if an encrypted OSD could not fetch its key with them."""

import pytest

from orchestrator.model.manifest import key_store_rules
from orchestrator.model.manifest.problems import SpecError
from tests.fakes import facts
from tests.unit.model.manifest.test_device_set_rules import refused, template

SET = {"name": "set1", "count": 1, "encrypted": True, "volumeClaimTemplates": [template()]}
STORAGE = {"storageClassDeviceSets": [SET]}
VAULT = {"KMS_PROVIDER": "vault", "VAULT_ADDR": "https://vault.example.com:8200\n"}
BY_ACCOUNT = {**VAULT, "VAULT_AUTH_METHOD": "kubernetes"}


def security(details, secret="login"):  # noqa: S107 - a name
    return {"kms": {"connectionDetails": details, "tokenSecretName": secret}}


def warned(**spec):
    return [
        (one.path[-1], one.remedy)
        for one in key_store_rules.warn_unused_settings(facts.spec(**spec))
    ]


@pytest.mark.parametrize(
    ("given", "fields"),
    [
        ({}, []),
        (security(VAULT), []),
        (security({**VAULT, "VAULT_ADDR": "http://[fd00::1]:8200/"}), []),
        (security({**BY_ACCOUNT, "VAULT_AUTH_KUBERNETES_ROLE": "ceph"}, ""), []),
        (security({"KMS_PROVIDER": "kmip", "KMIP_ENDPOINT": "kmip:5696"}), []),
        (security(VAULT, ""), ["tokenSecretName"]),
        (security(BY_ACCOUNT), ["VAULT_AUTH_KUBERNETES_ROLE"]),
        (security({"VAULT_ADDR": "https://vault"}), ["KMS_PROVIDER"]),
        (security({"KMS_PROVIDER": "valut"}), ["KMS_PROVIDER"]),
        (security({"KMS_PROVIDER": "azure-kv"}), ["KMS_PROVIDER"]),
        (security({"KMS_PROVIDER": "vault"}), ["VAULT_ADDR"]),
        (security({**VAULT, "VAULT_ADDR": "vault:8200"}), ["VAULT_ADDR"]),
        (security({**VAULT, "VAULT_ADDR": "https://vault:65536"}), ["VAULT_ADDR"]),
        (security({**VAULT, "VAULT_ADDR": "https://me:secret@vault"}), ["VAULT_ADDR"]),
        (security({**VAULT, "VAULT_SECRET_ENGINE": "transit"}), ["VAULT_SECRET_ENGINE"]),
        (security({**VAULT, "VAULT_CLIENT_CERT": "cert"}), ["VAULT_CLIENT_KEY"]),
        (security({"KMS_PROVIDER": "kmip", "KMIP_ENDPOINT": "kmip"}), ["KMIP_ENDPOINT"]),
        ({"keyRotation": {"enabled": True, "schedule": "*/5 3 * * MON"}}, []),
        ({"keyRotation": {"enabled": True, "schedule": "weekly"}}, ["schedule"]),
    ],
)
def test_the_wrong_field_is_named(given, fields):
    assert [one.rpartition(".")[2] for one in refused(storage=STORAGE, security=given)] == fields


def test_a_token_in_the_manifest_is_refused_and_not_shown():
    with pytest.raises(SpecError, match="must not be in the manifest") as error:
        facts.spec(storage=STORAGE, security=security({**VAULT, "VAULT_TOKEN": "hvs.precious"}))
    assert "precious" not in str(error.value)


def test_without_encrypted_sets_any_store_only_causes_a_warning():
    assert warned(security=security({"KMS_PROVIDER": "azure-kv"})) == [
        ("kms", "remove it; the keys of encryptedDevice are always in the mons' store")
    ]


def test_an_unknown_option_causes_a_warning():
    given = security({**VAULT, "VAULT_CA_CERT": "ca", "VAULT_BACKEND": "v2"})
    assert warned(storage=STORAGE, security=given) == [
        ("VAULT_CA_CERT", "did you mean VAULT_CACERT?")
    ]
