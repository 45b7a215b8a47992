"""Settings are refused if an encrypted OSD could not fetch its key with them."""

import pytest

from orchestrator.model.manifest.checks import key_store_rules
from orchestrator.model.manifest.mistakes.problems import SpecError
from tests.fakes import facts
from tests.unit.model.manifest.checks.test_device_set_rules import claim_template, refused_paths

SET = {"name": "set1", "count": 1, "encrypted": True, "volumeClaimTemplates": [claim_template()]}
STORAGE = {"storageClassDeviceSets": [SET]}
VAULT = {"KMS_PROVIDER": "vault", "VAULT_ADDR": "https://vault.example.com:8200\n"}
BY_ACCOUNT = {**VAULT, "VAULT_AUTH_METHOD": "kubernetes"}
FOR_AZURE = {
    "AZURE_VAULT_URL": "https://example.vault.azure.net/",
    "AZURE_TENANT_ID": "example.onmicrosoft.com",
    "AZURE_CLIENT_ID": "3f2b8c1e-5a47-4d09-9e6b-7c1d2a4f8b30",
    "AZURE_CERT_SECRET_NAME": "azure-login",
}
AZURE = {"KMS_PROVIDER": "azure-kv", **FOR_AZURE}
IBM = {"KMS_PROVIDER": "ibmkeyprotect", "IBM_KP_SERVICE_INSTANCE_ID": "3f2b8c1e"}


def security_spec(details, secret="login"):  # noqa: S107 - a name
    """Return `spec.security` with these connection details and this name of the token Secret."""
    return {"kms": {"connectionDetails": details, "tokenSecretName": secret}}


def unused_setting_warnings(**spec):
    """Return the field name and the remedy of each warning about an unused setting."""
    return [
        (finding.path[-1], finding.remedy)
        for finding in key_store_rules.warn_unused_settings(facts.make_spec(**spec))
    ]


@pytest.mark.parametrize(
    ("given", "fields"),
    [
        ({}, []),
        (security_spec(VAULT), []),
        (security_spec({**VAULT, "VAULT_ADDR": "http://[fd00::1]:8200/"}), []),
        (security_spec({**BY_ACCOUNT, "VAULT_AUTH_KUBERNETES_ROLE": "ceph"}, ""), []),
        (security_spec({"KMS_PROVIDER": "kmip", "KMIP_ENDPOINT": "kmip:5696"}), []),
        (security_spec(VAULT, ""), ["tokenSecretName"]),
        (security_spec(BY_ACCOUNT), ["VAULT_AUTH_KUBERNETES_ROLE"]),
        (security_spec({"VAULT_ADDR": "https://vault"}), ["KMS_PROVIDER"]),
        (security_spec({"KMS_PROVIDER": "valut"}), ["KMS_PROVIDER"]),
        (security_spec(AZURE, ""), []),
        (security_spec({**AZURE, "AZURE_ENVIRONMENT": "azureusgovernment"}), []),
        (security_spec({"KMS_PROVIDER": "azure-kv"}), list(FOR_AZURE)),
        (security_spec({**AZURE, "AZURE_VAULT_URL": "http://example.test"}), ["AZURE_VAULT_URL"]),
        (security_spec({**AZURE, "AZURE_TENANT_ID": "<tenant id>"}), ["AZURE_TENANT_ID"]),
        (security_spec({**AZURE, "AZURE_ENVIRONMENT": "China"}), ["AZURE_ENVIRONMENT"]),
        (security_spec({**IBM, "IBM_KP_TOKEN_URL": "https://iam.example.com/identity/token"}), []),
        (security_spec(IBM, ""), ["tokenSecretName"]),
        (security_spec({"KMS_PROVIDER": "ibmkeyprotect"}), ["IBM_KP_SERVICE_INSTANCE_ID"]),
        (
            security_spec({**IBM, "IBM_KP_TOKEN_URL": "https://iam.example.com"}),
            ["IBM_KP_TOKEN_URL"],
        ),
        (security_spec({**IBM, "IBM_KP_BASE_URL": "kms.example.com"}), ["IBM_KP_BASE_URL"]),
        (security_spec({"KMS_PROVIDER": "vault"}), ["VAULT_ADDR"]),
        (security_spec({**VAULT, "VAULT_ADDR": "vault:8200"}), ["VAULT_ADDR"]),
        (security_spec({**VAULT, "VAULT_ADDR": "https://vault:65536"}), ["VAULT_ADDR"]),
        (security_spec({**VAULT, "VAULT_ADDR": "https://me:secret@vault"}), ["VAULT_ADDR"]),
        (security_spec({**VAULT, "VAULT_SECRET_ENGINE": "transit"}), ["VAULT_SECRET_ENGINE"]),
        (security_spec({**VAULT, "VAULT_CLIENT_CERT": "cert"}), ["VAULT_CLIENT_KEY"]),
        (security_spec({"KMS_PROVIDER": "kmip", "KMIP_ENDPOINT": "kmip"}), ["KMIP_ENDPOINT"]),
        ({"keyRotation": {"enabled": True, "schedule": "*/5 3 * * MON"}}, []),
        ({"keyRotation": {"enabled": True, "schedule": "weekly"}}, ["schedule"]),
    ],
)
def test_the_wrong_field_is_named(given, fields):
    assert [
        path.rpartition(".")[2] for path in refused_paths(storage=STORAGE, security=given)
    ] == fields


@pytest.mark.parametrize(
    ("details", "name"),
    [(VAULT, "VAULT_TOKEN"), (AZURE, "AZURE_CLIENT_SECRET"), (IBM, "IBM_KP_SERVICE_API_KEY")],
)
def test_a_token_in_the_manifest_is_refused_and_not_shown(details, name):
    with pytest.raises(SpecError, match="must not be in the manifest") as error:
        facts.make_spec(storage=STORAGE, security=security_spec({**details, name: "hvs.precious"}))
    assert "precious" not in str(error.value)


def test_without_encrypted_sets_any_store_only_causes_a_warning():
    assert unused_setting_warnings(security=security_spec({"KMS_PROVIDER": "azure-kv"})) == [
        ("kms", "remove it; the keys of encryptedDevice are always in the mons' store")
    ]


def test_an_unknown_option_causes_a_warning():
    given = security_spec({**VAULT, "VAULT_CA_CERT": "ca", "VAULT_BACKEND": "v2"})
    assert unused_setting_warnings(storage=STORAGE, security=given) == [
        ("VAULT_CA_CERT", "did you mean VAULT_CACERT?")
    ]


def test_the_names_in_rooks_manual_lead_to_those_that_rook_reads():
    given = security_spec({**IBM, "IBM_BASE_URL": "https://a", "IBM_TOKEN_URL": "https://b/token"})
    assert unused_setting_warnings(storage=STORAGE, security=given) == [
        ("IBM_BASE_URL", "did you mean IBM_KP_BASE_URL?"),
        ("IBM_TOKEN_URL", "did you mean IBM_KP_TOKEN_URL?"),
    ]


@pytest.mark.parametrize(("details", "count"), [(VAULT, 0), (AZURE, 1), (IBM, 1)])
def test_a_store_that_the_lab_cannot_run_causes_a_warning(details, count):
    spec = facts.make_spec(storage=STORAGE, security=security_spec(details))
    assert len(list(key_store_rules.warn_untested_store(spec))) == count
