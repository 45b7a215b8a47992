"""A Secret that cannot be used holds up what uses it, by name, and is never taken for absent.

`sites`, `mirroring` and `test_dashboard` are other test modules. `ALL` stands for every Secret.
"""

import base64
from dataclasses import replace

import pytest

from orchestrator.addons import monitoring
from orchestrator.kinds.object_stores import given_secrets
from orchestrator.model import addon_requests, certificates
from orchestrator.model.facts import Dashboard, UnreadableSecret
from orchestrator.model.objects import Objects
from orchestrator.model.platform import Platform
from orchestrator.planning.mgrs import dashboard
from orchestrator.reconcile import planner
from orchestrator.shared.secret_values import ALL, Secrets
from tests.fakes import facts
from tests.fakes.clusters import make_ceph_cluster
from tests.unit.kinds import test_site_planning as sites
from tests.unit.kinds.mirroring import test_pool_mirroring as mirroring
from tests.unit.kinds.object_stores.test_pod_gateways import node_facts
from tests.unit.planning.mgrs import test_dashboard

FAILS = UnreadableSecret(problem="its key k has a lookup that fails")
OPTIONAL = {"name": "mine", "key": "k", "optional": True}
POOLS = {name: {"replicated": {"size": 3}} for name in ("metadataPool", "dataPool")}


def with_unreadable(cluster_facts, name, cause=FAILS):
    """Return the facts, in which every host reports the Secret `name` as unreadable."""
    hosts = (
        replace(host, unreadable_secrets={name: cause}) for host in cluster_facts.hosts.values()
    )
    return facts.with_changes(cluster_facts, *hosts)


def make_manifest(kind, name, **spec):
    metadata = {"name": name, "namespace": "rook-ceph"}
    return {"apiVersion": "ceph.rook.io/v1", "kind": kind, "metadata": metadata, "spec": spec}


def store_manifest(**gateway):
    """Return the manifest of the object store s3 with these gateway settings."""
    return make_manifest("CephObjectStore", "s3", **POOLS, gateway={"port": 80, **gateway})


def make_objects(*documents, annotations=(), **spec):
    """Return the desired state: a CephCluster with `spec`, and the resources in `documents`."""
    own = replace(make_ceph_cluster(), spec=facts.make_spec(**spec), annotations=dict(annotations))
    return Objects(cluster=own, children=sites.parse_objects(list(documents)).children)


MOUNT = {"subPath": "a", "volumeSource": {"secret": {"secretName": "mine", "optional": True}}}
KEYS = ({"accessKeyRef": OPTIONAL, "secretKeyRef": OPTIONAL},)
USER = make_manifest("CephObjectStoreUser", "u", store="s3", keys=KEYS)
KAFKA = {"kafka": {"uri": "kafka://k:9093", "useSSL": True, "passwordSecretRef": OPTIONAL}}
TOPIC = {"objectStoreName": "s3", "objectStoreNamespace": "rook-ceph", "endpoint": KAFKA}
# For each use: the Secret's name, the desired state, and the subject of the change that waits.
USES = {
    "option": (
        "mine",
        make_objects(cephConfigFromSecret={"global": {"a": OPTIONAL}}),
        "config global/a",
    ),
    "password": (
        dashboard.PASSWORD.name,
        make_objects(dashboard={"enabled": True}),
        "dashboard user",
    ),
    "dashboard": (
        certificates.DASHBOARD,
        make_objects(dashboard={"enabled": True, "ssl": True}),
        "dashboard certificate",
    ),
    "alertmanager": (
        monitoring.ROUTES.name,
        make_objects(annotations={addon_requests.PROMETHEUS_HOSTS: "store-a"}),
        "alertmanager",
    ),
    "https": (
        "mine",
        make_objects(store_manifest(securePort=443, sslCertificateRef="mine")),
        "rgw.",
    ),
    "authorities": ("mine", make_objects(store_manifest(caBundleRef="mine")), "rgw."),
    "gateway option": (
        "mine",
        make_objects(store_manifest(rgwConfigFromSecret={"a": OPTIONAL})),
        "rgw.",
    ),
    "mount": ("mine", make_objects(store_manifest(additionalVolumeMounts=(MOUNT,))), "rgw."),
    "user": ("mine", make_objects(store_manifest(), USER), "user u"),
    "topic": (
        "mine",
        make_objects(store_manifest(), make_manifest("CephBucketTopic", "t", **TOPIC)),
        "topic",
    ),
    "realm": ("world-keys", make_objects(make_manifest("CephObjectRealm", "world")), "realm world"),
}
OTHER = sites.parse_objects(
    [make_manifest("CephBlockPool", "other", replicated={"size": 3})]
).children


@pytest.mark.parametrize("use", USES)
@pytest.mark.parametrize("whole", [False, True])
def test_only_what_uses_the_secret_waits(use, whole):
    name, objects, subject = USES[use]
    objects = replace(objects, children=(*objects.children, *OTHER))
    cluster_facts = with_unreadable(sites.site_facts(), ALL if whole else name)
    plan = planner.plan(objects, cluster_facts, planner.Memory())

    reasons = [reason for reason in plan.blocked if reason.code.startswith("Secret")]
    assert {reason.code for reason in reasons} == {"SecretUnreadable"}
    assert any(f"{name} cannot be used: {FAILS.problem}" in reason.message for reason in reasons)
    subjects = [change.subject for change in (*plan.changes, *plan.postponed)]
    assert "pool other" in subjects
    assert not [changed for changed in subjects if changed.startswith(subject)]
    assert "SecretUnreadable" not in [notice.code for notice in plan.notices]


def test_a_secret_that_nothing_uses_is_only_named():
    plan = planner.plan(
        make_objects(), with_unreadable(facts.healthy_cluster(), "mine"), planner.Memory()
    )
    assert plan.blocked == ()
    assert [notice.message for notice in plan.notices if notice.code == "SecretUnreadable"] == [
        f"the Secret mine cannot be used: {FAILS.problem}; correct it in ceph_secrets"
    ]


def test_no_password_is_invented_for_a_certificate_s_sake():
    """With an unreadable password Secret, no dashboard setup is planned, even if SSL is on."""
    cluster_facts = with_unreadable(
        test_dashboard.dashboard_facts(Dashboard()), dashboard.PASSWORD.name
    )
    context = facts.planner_context(cluster_facts, dashboard=test_dashboard.SSL_DASHBOARD)
    assert dashboard.plan_setup(context) == (None, ())
    assert not list(dashboard.still_starting_reasons(context))


def test_the_peer_of_a_mirror_daemon_stays():
    spec = {"count": 1, "peers": {"secretNames": ("west",)}}
    daemon = mirroring.make_resource("CephRBDMirror", mirroring.RbdMirrorSpec, "mirror", spec)
    record = {"peers": [{"secret": "west", "digest": "d", "kept": True}]}
    cluster_facts = with_unreadable(mirroring.mirroring_facts(record), "west")
    plan = mirroring.plan_mirroring(
        cluster_facts, mirroring.make_pool(mirroring.IMAGE_MIRRORING), daemon
    )
    assert not [change for change in plan.changes if "peer" in change.subject]
    reasons = mirroring.peers.daemon_reasons(
        daemon, mirroring.cluster_with_resources(daemon), cluster_facts
    )
    assert [reason.code for reason in reasons] == ["SecretUnreadable"]


CIPHERTEXTS = {
    "ENC[AES256_GCM,data:aA==,iv:aA==,tag:aA==,type:str]": "SOPS",
    "route:\n  receiver: ENC[AES256_GCM,data:aA==]\n": "SOPS",
    "$ANSIBLE_VAULT;1.2;AES256;work\n6162\n": "Ansible Vault",
    "-----BEGIN AGE ENCRYPTED FILE-----\nYQ==\n": "age",
    "age-encryption.org/v1\n-> X25519 a\n\udcff": "age",
    "-----BEGIN PGP MESSAGE-----\n\nYQ==\n": "PGP",
    "\0GITCRYPT\0\udcff": "git-crypt",
    "ENC[PKCS7,YQ==]": "eyaml",
}


@pytest.mark.parametrize("text", CIPHERTEXTS, ids=CIPHERTEXTS.values())
def test_ciphertext_is_no_value(text):
    secrets = Secrets({"mine": {"k": text}, "plain": {"k": "ENC[ is no mark"}})
    problem = f"its key k is still encrypted with {CIPHERTEXTS[text]}"
    assert secrets.unreadable == {"mine": {"problem": problem, "encrypted": True}}
    assert list(secrets.values) == ["plain"]


def test_the_secret_of_a_tenant_is_judged_by_the_same_rule():
    """Ciphertext is also refused in a Secret that is read from an application's namespace."""

    class Around:
        platform = Platform.KUBERNETES

        def get(self, *_place):
            return {"data": {"k": base64.b64encode(b"ENC[AES256_GCM,data:aA==]").decode()}}

    secret = given_secrets.read({"metadata": {"namespace": "app"}}, OPTIONAL, Around())
    reason = given_secrets.unusable_reason("mine", secret, "user u", node_facts())
    assert (reason.code, "still encrypted with SOPS" in reason.message) == ("SecretEncrypted", True)
