"""The ordinary mistakes in the settings of gateways, and in shared pools.

STORE_POOLS are the pools that this store has if it shares none.
"""

from dataclasses import replace

import pytest

from orchestrator.kinds.object_stores import rules
from orchestrator.kinds.object_stores.rgw import options
from orchestrator.kinds.object_stores.spec import ObjectStoreSpec
from orchestrator.model.facts import Pool
from orchestrator.model.manifest.checks import rule
from tests.laws.cases import merge_patched
from tests.unit.kinds.object_stores.test_object_store_planning import (
    MINIMAL_STORE_SPEC,
    STORE_POOLS,
    plan_store,
    store_facts,
)

DETAILS = {
    "KMS_PROVIDER": "vault",
    "VAULT_ADDR": "https://v:8200",
    "VAULT_SECRET_ENGINE": "transit",
}
KEYSTONE = {"url": "https://k", "acceptedRoles": ("a",), "serviceUserSecretName": "login"}
SHARED_POOLS_SPEC = {
    "gateway": {"port": 80},
    "sharedPools": {"metadataPoolName": "a", "dataPoolName": "a"},
}
POOL = Pool(id=20, name="a")


def parse_store_spec(edit):
    """Return the parsed spec MINIMAL_STORE_SPEC with this edit."""
    return ObjectStoreSpec.model_validate(merge_patched(MINIMAL_STORE_SPEC, edit))


def vault(**details):
    """Return an edit that enables SSE-S3 with Vault, with these connection details."""
    return {"security": {"s3": {"tokenSecretName": "a", "connectionDetails": DETAILS | details}}}


def secret_mount_edit(path, **secret):
    """Return an edit that mounts a Secret at this subPath in the gateways."""
    volume = {"subPath": path, "volumeSource": {"secret": {"secretName": "a", **secret}}}
    return {"gateway": {"additionalVolumeMounts": (volume,)}}


@pytest.mark.parametrize(
    ("edit", "field"),
    [
        (vault(VAULT_ADDR="v:8200"), "VAULT_ADDR"),
        (vault(VAULT_SECRET_ENGINE="kv"), "VAULT_SECRET_ENGINE"),  # noqa: S106
        (vault(VAULT_AUTH_METHOD="agent"), "tokenSecretName"),
        (vault(VAULT_CLIENT_CERT="a"), "VAULT_CLIENT_KEY"),
        ({"auth": {"keystone": KEYSTONE | {"url": "k:5000"}}}, "url"),
        ({"security": {"ciphers": ("AES128-SHA port=81",)}}, 0),
        ({"gateway": {"securePort": 80, "sslCertificateRef": "a"}}, "securePort"),
        ({"gateway": {"rgwConfig": {"a": "b\n[global]"}}}, "a"),
        ({"gateway": {"rgwConfig": {"a=b": "c"}}}, "a=b"),
        ({"gateway": {"rgwCommandFlags": {"a": " b"}}}, "a"),
        ({"protocols": {"swift": {"urlPrefix": "a "}}}, "urlPrefix"),
        ({"auth": {"keystone": KEYSTONE | {"acceptedRoles": ("a", "b,admin")}}}, 1),
        (secret_mount_edit("../etc"), "subPath"),
        (secret_mount_edit("ldap", items=["password"]), "items"),
    ],
)
def test_a_mistake_is_refused_with_its_field(edit, field):
    """`field` is the last part of the error's path: a key, or an index in a list."""
    assert [
        finding.path[-1] for finding in rule.apply(rules.ERROR_RULES, parse_store_spec(edit), ())
    ] == [field]


def test_an_option_from_a_secret_is_not_overruled_by_ceph_conf():
    secret = {"rgw ldap binddn": {"name": "a", "key": "b"}}
    both = parse_store_spec(
        {"gateway": {"rgwConfig": {"rgw_ldap_binddn": "x"}, "rgwConfigFromSecret": secret}}
    )
    assert list(options.secret_options(both)) == ["rgw_ldap_binddn"]
    assert "rgw_ldap_binddn" not in options.ceph_conf_options("objects", both)


@pytest.mark.parametrize(
    ("pools", "words"),
    [
        ((), "Add CephBlockPools"),
        ((replace(POOL, erasure_coded=True),), "cannot hold metadata"),
        ((POOL, *STORE_POOLS), "has the metadata in objects.rgw.meta:root"),
    ],
)
def test_unfit_shared_pools_are_refused(pools, words):
    plan = plan_store(store_facts(*pools), SHARED_POOLS_SPEC)
    assert (plan.changes, words in plan.blocked[0].message) == ((), True)
