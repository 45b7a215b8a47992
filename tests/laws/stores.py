"""An object store as people have them, with boto3, Vault and Keystone. The cases run in order.

A subclass gives the fixtures `platform` (see tests/laws), `own_address` and `consumer`, and the
methods `file_of_gateway`, `operations` and `traces`.

`platform` applies manifests and runs clients. `own_address` is where the gateways reach this
machine, and `consumer` is the namespace of an external CephCluster. `operations` returns the
gateway's ops log, and `traces` the texts in which no secret may appear.
"""

import base64
import json
import ssl
import urllib.request
from functools import partial

import pytest

from lab import key_stores, keystone
from lab.kubernetes import certificates
from tests.applications.buckets import claim_manifest
from tests.laws.cases import InvalidEdit, make_manifest, merge_patched
from tests.laws.rows.object_stores import (
    BOTO_PRELUDE,
    POOL_SPEC,
    PORT,
    RADOSGW_ADMIN,
    BucketClient,
    radosgw_admin,
)
from tests.waiting import eventually

SECURE_PORT = 8443
KEYS = ("FIRSTACCESS", "first-secret-key")
NEW_KEYS = ("SECONDACCESS", "second-secret-key")
HIDDEN_VALUE = "cn=hidden-bind-name"
POOLS = [
    make_manifest("CephBlockPool", name, application="rgw", **POOL_SPEC) for name in ("hot", "cold")
]
SHARED = {"metadataPoolName": "hot", "dataPoolName": "hot"}
STORE = make_manifest(
    "CephObjectStore",
    "laws",
    sharedPools=SHARED,
    gateway={"port": PORT},
    allowUsersInNamespaces=["default"],
)
ARCHIVE = {
    "name": "archive",
    **SHARED,
    "storageClasses": [{"name": "GLACIER", "dataPoolName": "cold"}],
}
READ_PROGRAM = "print(s3.get_object(Bucket='photos', Key='kept')['Body'].read().decode())"


def user_manifest(name):
    """Return a CephObjectStoreUser in the namespace `default`, with the keys in `own-keys`."""
    pair = {f"{part}KeyRef": {"name": "own-keys", "key": part} for part in ("access", "secret")}
    manifest = make_manifest(
        "CephObjectStoreUser", name, store="laws", clusterNamespace="rook-ceph", keys=[pair]
    )
    return merge_patched(manifest, {"metadata": {"namespace": "default"}})


def store_manifests(*edits):
    """Return the two pools, the store with these merge patches of its spec, and its user."""
    store = STORE
    for edit in edits:
        store = merge_patched(store, {"spec": edit})
    return [*POOLS, store, user_manifest("gallery")]


def s3(platform, program, keys=NEW_KEYS):
    """Run a Python program that can use `s3` and `put`. Return its output, or its error."""
    url = f"http://{platform.address('rook-ceph-rgw-laws')}:{PORT}"
    try:
        return platform.python(BOTO_PRELUDE.format(url=url, keys=keys) + program).strip()
    except AssertionError as error:
        return str(error)


def wait_for_output(platform, program, expected, keys=NEW_KEYS):
    """Wait until the S3 program prints `expected`."""
    run_program = partial(s3, platform, program, keys)
    seconds = 20 + platform.repair_seconds
    eventually(run_program, seconds, until=lambda output: output == expected, pause=3)


def keystone_keys(url, authority):
    """Log in to Keystone as admin, and return a new EC2 access key and secret key."""
    context = ssl.create_default_context(cafile=authority.certificate)
    direct = urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(context=context)

    def post(path, body, token=""):
        headers = {"Content-Type": "application/json", "X-Auth-Token": token}
        request = urllib.request.Request(f"{url}/v3/{path}", json.dumps(body).encode(), headers)  # noqa: S310
        with urllib.request.build_opener(*direct).open(request, timeout=60) as answer:
            return answer.headers["X-Subject-Token"], next(iter(json.load(answer).values()))

    named = {"name": "admin", "domain": {"id": "default"}}
    login = {"methods": ["password"], "password": {"user": named | {"password": keystone.PASSWORD}}}
    token, token_info = post(
        "auth/tokens", {"auth": {"identity": login, "scope": {"project": named}}}
    )
    path = f"users/{token_info['user']['id']}/credentials/OS-EC2"
    _, keys = post(path, {"tenant_id": token_info["project"]["id"]}, token)
    return keys["access"], keys["secret"]


def assert_refused(platform, documents, message):
    """Assert that the orchestrator refuses the manifests with this message.

    The API server accepts these manifests, so the message must be ours.
    """
    platform.refusal(documents, InvalidEdit(spec={}, says=message))


class StoreCases:
    @pytest.fixture(scope="class")
    @classmethod
    def authority(cls, tmp_path_factory):
        """Return the certificate authority of Keystone's and the gateway's certificates."""
        return certificates.ensure_authority(tmp_path_factory.mktemp("authority"))

    @pytest.fixture(scope="class")
    @classmethod
    def with_vault(cls, platform, own_address, tmp_path_factory):
        """Run Vault, and yield the store's `spec.security` for it."""
        with key_stores.vault(tmp_path_factory.mktemp("vault"), own_address, own_address) as vault:
            platform.secret("vault-token", {"token": key_stores.ROOT_TOKEN})
            platform.secret("vault-authority", {"cert": vault.authority})
            vault.ask("sys/mounts/transit", {"type": "transit"})
            vault.ask("secret/data/photos", {"data": {"key": base64.b64encode(b"k" * 32).decode()}})
            connection_details = {
                "KMS_PROVIDER": "vault",
                "VAULT_ADDR": vault.url,
                "VAULT_CACERT": "vault-authority",
            }
            engines = {
                "kms": {"VAULT_SECRET_ENGINE": "kv", "VAULT_BACKEND_PATH": "secret"},
                "s3": {"VAULT_SECRET_ENGINE": "transit"},
            }
            yield {
                field: {
                    "tokenSecretName": "vault-token",
                    "connectionDetails": connection_details | engine,
                }
                for field, engine in engines.items()
            }

    @pytest.fixture(scope="class")
    @classmethod
    def with_keystone(cls, platform, own_address, authority, tmp_path_factory):
        """Run Keystone, and yield the store's `spec.auth.keystone` for it."""
        login = {
            "OS_USERNAME": "admin",
            "OS_PROJECT_NAME": "admin",
            "OS_PASSWORD": keystone.PASSWORD,
        }
        platform.secret("keystone", login | {"OS_PROJECT_DOMAIN_NAME": "Default"})
        with keystone.serve(tmp_path_factory.mktemp("keystone"), own_address, authority) as url:
            yield {"url": url, "acceptedRoles": ["admin"], "serviceUserSecretName": "keystone"}

    @pytest.fixture(scope="class")
    @classmethod
    def everything(cls, platform, authority, with_vault, with_keystone):
        """Give the store Vault, Keystone, TLS and options from Secrets. Return that patch."""
        address = platform.address("rook-ceph-rgw-laws")
        pair = certificates.ensure(authority, "gateway", "gateway", (), (address,))
        platform.secret(
            "tls", {"tls.crt": pair.certificate.read_text(), "tls.key": pair.key.read_text()}
        )
        platform.secret("authorities", {"cabundle": authority.certificate.read_text()})
        platform.secret("more", {"name": HIDDEN_VALUE})
        edit = {
            "auth": {"keystone": with_keystone},
            "protocols": {"s3": {"authUseKeystone": True}},
            "security": with_vault
            | {"sslOptions": {"tlsv1_2": False}, "cipherSuites": ["TLS_AES_128_GCM_SHA256"]},
            "gateway": {
                "securePort": SECURE_PORT,
                "sslCertificateRef": "tls",
                "caBundleRef": "authorities",
                "opsLogSidecar": {},
                "additionalVolumeMounts": [
                    {"subPath": "more", "volumeSource": {"secret": {"secretName": "more"}}}
                ],
                "rgwConfigFromSecret": {
                    "rgw_service_provider_name": {"name": "more", "key": "name"}
                },
                "rgwCommandFlags": {"rgw_crypt_require_ssl": "false"},
            },
        }
        platform.apply(store_manifests(edit))
        wait_for_output(platform, READ_PROGRAM, "kept")
        return edit

    def test_a_user_of_another_namespace_writes_to_shared_pools_with_its_own_keys(self, platform):
        platform.secret("own-keys", {"access": KEYS[0], "secret": KEYS[1]}, "default")
        platform.apply(store_manifests())
        wait_for_output(
            platform,
            "s3.create_bucket(Bucket='photos'); print(put('photos', 'kept', b'kept'))",
            "stored",
            KEYS,
        )
        assert "_kept" in platform.sh("rados -p hot -N laws.buckets.data ls")
        assert "laws.rgw" not in platform.sh("ceph osd pool ls")
        credentials = platform.credentials(
            "CephObjectStoreUser/gallery", "rook-ceph-object-user-laws-gallery"
        )
        assert set(KEYS) < set(credentials.values())

    def test_new_keys_replace_the_old(self, platform):
        platform.secret("own-keys", {"access": NEW_KEYS[0], "secret": NEW_KEYS[1]}, "default")
        platform.apply(store_manifests())
        wait_for_output(platform, READ_PROGRAM, "kept")
        assert "(InvalidAccessKeyId)" in s3(platform, READ_PROGRAM, KEYS)

    def test_no_user_gets_the_access_key_of_another(self, platform):
        assert_refused(
            platform,
            [*store_manifests(), user_manifest("thief")],
            "another user has one of its access keys",
        )
        platform.delete([user_manifest("thief")])
        wait_for_output(platform, READ_PROGRAM, "kept")

    def test_data_is_never_hidden_by_other_pools(self, platform):
        """A change of `sharedPools` is refused, because the objects would stay in the old pool."""
        for shared in ({"dataPoolName": "cold"}, None):
            assert_refused(
                platform, store_manifests({"sharedPools": shared}), "Undo the change of spec.shared"
            )
        wait_for_output(platform, READ_PROGRAM, "kept")

    def test_a_placement_is_added_and_a_lost_zone_comes_back_with_it(self, platform):
        platform.apply(store_manifests({"sharedPools": {"poolPlacements": [ARCHIVE]}}))
        program = (
            "where = {'LocationConstraint': 'laws:archive'}\n"
            "s3.create_bucket(Bucket='old', CreateBucketConfiguration=where)\n"
            "s3.put_object(Bucket='old', Key='a', Body=b'a', StorageClass='GLACIER')"
        )
        wait_for_output(platform, program, "")
        assert platform.sh("rados -p cold -N laws.GLACIER ls").strip()
        platform.sh(f"{RADOSGW_ADMIN} zone delete")
        platform.repair(thorough=False)
        assert "cold:laws.GLACIER" in platform.sh(f"{RADOSGW_ADMIN} zone get")
        wait_for_output(platform, READ_PROGRAM, "kept")

    def test_a_store_with_external_gateways_serves_users_and_claims(self, platform, consumer):
        create_user = "user create --uid=ops --display-name=ops --caps='users=*;buckets=*'"
        key = radosgw_admin(platform, create_user)["keys"][0]
        login = {"accessKey": key["access_key"], "secretKey": key["secret_key"]}
        platform.secret("rgw-admin-ops-user", login, consumer)
        endpoints = [{"ip": platform.address("rook-ceph-rgw-laws")}]
        in_consumer = {"metadata": {"namespace": consumer}}
        gateway = {"port": PORT, "externalRgwEndpoints": endpoints}
        store = merge_patched(make_manifest("CephObjectStore", "far", gateway=gateway), in_consumer)
        user = make_manifest("CephObjectStoreUser", "guest", store="far", quotas={"maxBuckets": 7})
        guest = merge_patched(user, in_consumer)
        storage_class = {
            "apiVersion": "storage.k8s.io/v1",
            "kind": "StorageClass",
            "metadata": {"name": "far"},
            "provisioner": f"{consumer}.ceph.rook.io/bucket",
            "parameters": {"objectStoreName": "far", "objectStoreNamespace": consumer},
        }
        bucket = claim_manifest(
            "far", "far", bucketName="far", additionalConfig={"maxSize": "100Ki"}
        )
        platform.apply([store, guest, storage_class, bucket])
        writes = "print(put(bucket, 'small', b'a'), put(bucket, 'large', bytes(200_000)))"
        assert (
            BucketClient("far", "ObjectBucketClaim/far", "far").does(writes)(platform)
            == "stored QuotaExceeded"
        )
        visitor = BucketClient("", "CephObjectStoreUser/guest", "rook-ceph-object-user-far-guest")
        assert visitor.does("print(s3.list_buckets()['Owner']['ID'])")(platform) == "guest"
        assert_refused(
            platform,
            [merge_patched(store, {"spec": {"gateway": {"port": 81}}})],
            "no external RGW serves",
        )
        platform.delete([bucket, storage_class, guest, store])
        assert sorted(radosgw_admin(platform, "user list")) == ["gallery", "ops"]

    @pytest.mark.usefixtures("everything")
    @pytest.mark.parametrize(
        "sse", ["'AES256'", "'aws:kms', SSEKMSKeyId='photos'"], ids=["s3", "kms"]
    )
    def test_objects_are_encrypted_with_keys_from_vault(self, platform, sse):
        write = (
            f"s3.put_object(Bucket='photos', Key='safe', Body=b'plain', ServerSideEncryption={sse})"
        )
        assert s3(platform, f"{write}; {READ_PROGRAM.replace('kept', 'safe')}") == "plain"
        rados = "rados -p hot -N laws.buckets.data"
        stored = base64.b64decode(platform.sh(f"{rados} get $({rados} ls | grep _safe) - | base64"))
        assert (len(stored), stored == b"plain") == (5, False)

    def test_a_user_of_keystone_is_served(self, platform, everything, authority):
        keys = keystone_keys(everything["auth"]["keystone"]["url"], authority)
        assert s3(platform, "print(s3.list_buckets()['Owner']['DisplayName'])", keys) == "admin"

    @pytest.mark.usefixtures("everything")
    def test_https_has_the_options_of_the_manifest(self, platform, authority):
        address = platform.address("rook-ceph-rgw-laws")
        program = f"""import socket, ssl
context = ssl.create_default_context(cafile="{authority.certificate}")
context.maximum_version = ssl.TLSVersion.TLSv1_3
plain = socket.create_connection(("{address}", {SECURE_PORT}))
print(context.wrap_socket(plain, server_hostname="{address}").cipher()[0])"""
        assert s3(platform, program) == "TLS_AES_128_GCM_SHA256"
        assert "PROTOCOL_VERSION" in s3(platform, program.replace("v1_3", "v1_2"))

    @pytest.mark.usefixtures("everything")
    def test_secrets_reach_the_gateway_and_nothing_else(self, platform):
        program = "print(s3.list_buckets()['ResponseMetadata']['HTTPHeaders']['server'])"
        assert s3(platform, program) == HIDDEN_VALUE
        assert self.file_of_gateway(platform, "/var/rgw/more/name").strip() == HIDDEN_VALUE
        traces = self.traces(platform)
        secrets = (
            HIDDEN_VALUE,
            keystone.PASSWORD,
            key_stores.ROOT_TOKEN,
            NEW_KEYS[1],
            "PRIVATE KEY",
        )
        assert [secret for secret in secrets if secret in traces] == []
        assert '"operation":"get_obj"' in self.operations(platform)
        platform.secret("more", {"name": "another-name"})
        platform.repair(thorough=False)
        wait_for_output(platform, program, "another-name")

    def test_a_secret_with_a_wrong_name_stops_no_gateway(self, platform, everything):
        mount = {"subPath": "more", "volumeSource": {"secret": {"secretName": "less"}}}
        for gateway, message in (
            ({"caBundleRef": "nobody"}, "Secret nobody"),
            ({"additionalVolumeMounts": [mount]}, "Secret less"),
        ):
            assert_refused(platform, store_manifests(everything, {"gateway": gateway}), message)
            assert s3(platform, READ_PROGRAM) == "kept"

    def test_fields_leave_with_the_manifest_and_s3_can_be_turned_off(self, platform):
        """Options of Vault and Keystone are removed from Ceph when the manifest drops them."""
        platform.apply(store_manifests({"protocols": {"s3": {"enabled": False}}}))
        eventually(
            partial(s3, platform, READ_PROGRAM),
            30,
            until=lambda output: "Allowed)" in output or "(405)" in output,
            pause=3,
        )
        options = platform.sh("ceph config dump; cat /etc/ceph/ceph.conf")
        assert [word for word in ("keystone", "vault", "provider") if word in options] == []

    def test_a_deleted_store_leaves_the_shared_pools(self, platform):
        platform.sh(
            f"for b in photos old; do {RADOSGW_ADMIN} bucket rm --bucket=$b --purge-objects; done"
        )
        platform.delete([user_manifest("gallery"), STORE])
        assert {"hot", "cold"} < set(platform.sh("ceph osd pool ls").split())
        assert "laws" not in platform.sh(
            "radosgw-admin realm list; ceph config-key ls | sed -n /made/p"
        )
        for name in ("hot", "cold"):
            platform.sh(f"rados purge {name} --yes-i-really-really-mean-it")
        platform.delete(POOLS)
