"""For each code that files decide, `validate` says what the plan says on real hosts.

A code names a kind of reason, such as PoolImpossible. `codes.NEEDS` says which input decides each
code. `store()` is a CephObjectStore, `annotated` adds `ceph-orchestrator/` annotations, and
`patched` merges fields into a manifest. `ROWS` are the manifests that tests/laws runs on clusters.
"""

from dataclasses import dataclass, field, replace

import pytest

from orchestrator.ansible.inventories.inventory import parse_hosts
from orchestrator.model import adoption
from orchestrator.model.facts import Facts
from orchestrator.model.platform import Platform
from orchestrator.reconcile import planner
from orchestrator.validation import codes, inventory, reasons
from orchestrator.validation.codes import Input
from tests.fakes.new_clusters import (
    COPIES,
    NAMES,
    annotated,
    cluster,
    empty_host,
    filesystem,
    nfs,
    objects,
    pool,
    store,
)
from tests.laws.cases import document, patched
from tests.laws.rows import ROWS

MISTAKE, WARNING = "mistakes", "warnings"
ADDRESS, ZONE, RACK = "192.0.2.100", "topology.kubernetes.io/zone", "topology.rook.io/rack"
FAST = {"matchExpressions": [{"key": "disk", "operator": "In", "values": ["fast"]}]}
ON_FAST = {
    "nodeAffinity": {
        "requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": [FAST]}
    }
}
WIDE = {"erasureCoded": {"dataChunks": 4, "codingChunks": 2}}
HTTPS = {"securePort": 443, "sslCertificateRef": "tls"}
CAPS = {"mon": "allow r"}
PEERS = {"secretNames": ["west"]}
MIRRORED = {"enabled": True, "mode": "image"}
CLAIM = "objectbucket.io/v1alpha1"


@dataclass(frozen=True)
class Case:
    """`secrets` and `hosts` are those of the inventory. `pods` means Kubernetes.

    `validate` must report `code` for `documents`, in the field of its result that `verdict` names.
    """

    code: str
    verdict: str
    documents: list
    hosts: dict = field(default_factory=lambda: {name: {} for name in NAMES})
    secrets: object = field(default_factory=dict)
    pods: bool = False

    @property
    def objects(self):
        """Return the parsed documents, with a default CephCluster unless the first is one."""
        has_cluster = self.documents[:1] and self.documents[0]["kind"] == "CephCluster"
        documents = self.documents if has_cluster else [cluster(), *self.documents]
        return objects(*documents, platform=self.platform)

    @property
    def platform(self):
        return Platform.KUBERNETES if self.pods else Platform.HOSTS

    @property
    def inventory(self):
        variables = {
            name: {"ceph_secrets": self.secrets, **self.hosts[name]} for name in self.hosts
        }
        return inventory.read(parse_hosts({"_meta": {"hostvars": variables}}), variables)

    def judge(self, *, with_inventory=True):
        """Return the result of `validate`, which has `mistakes` and `warnings`."""
        known_inventory = self.inventory if with_inventory and not self.pods else None
        return reasons.validate(self.objects, self.platform, known_inventory)

    def plan(self):
        """Plan on hosts with disks, addresses and packages."""
        hosts = {}
        for letter, listed in zip("abcdef", self.inventory.hosts, strict=False):
            real = empty_host(letter, ceph_version="20.2.0" if self.pods else "19.2.1")
            gathered_fields = ("binaries", "devices", "addresses", "interfaces", "ceph_version")
            gathered = {name: getattr(real, name) for name in gathered_fields}
            hosts[listed.name] = replace(listed, **gathered, pods=self.pods, mon_services=self.pods)
        return planner.plan(self.objects, Facts(hosts=hosts), planner.Memory())


def user(**spec):
    """Return a CephObjectStoreUser, by default of the store s3."""
    return document("CephObjectStoreUser", "alice", **({"store": "s3"} | spec))


def client(name="app", /, **spec):
    """Return a CephClient."""
    return document("CephClient", name, caps=CAPS, **spec)


def claim(**parameters):
    """Return a StorageClass with these parameters, and an ObjectBucketClaim that uses it."""
    parameters = {"objectStoreName": "s3", "objectStoreNamespace": "rook-ceph"} | parameters
    bucket_class = {"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass"} | {
        "metadata": {"name": "buckets"},
        "provisioner": "rook-ceph.ceph.rook.io/bucket",
        "parameters": parameters,
    }
    asked = document("ObjectBucketClaim", "photos", storageClassName="buckets", bucketName="photos")
    return [bucket_class, asked | {"apiVersion": CLAIM}]


def notified(documents, value="events"):
    """Label the claim in the result of `claim()`, and add a topic and a notification."""
    labels = {"metadata": {"labels": {"bucket-notification-events": value}}}
    place = {"objectStoreName": "s3", "objectStoreNamespace": "rook-ceph"}
    return [
        documents[0],
        patched(documents[1], labels),
        document("CephBucketTopic", "news", **place, endpoint={"http": {"uri": "http://a.test"}}),
        document("CephBucketNotification", "events", topic="news"),
    ]


def with_spec(manifest, **spec):
    """Return the manifest with these fields merged into its spec."""
    return patched(manifest, {"spec": spec})


def labelled(*labels):
    """Return inventory variables that give each of the three hosts its labels."""
    return {name: {"ceph_labels": own} for name, own in zip(NAMES, labels, strict=True)}


def image(tag, **spec):
    """Return a CephCluster with this tag of Ceph's image."""
    return cluster(cephVersion={"image": f"quay.io/ceph/ceph:{tag}"}, **spec)


def gateways(name="nvme", **spec):
    """Return a CephNVMeOFGateway for the pool images."""
    return document(
        "CephNVMeOFGateway", name, **{"instances": 1, "group": "a", "pool": "images"} | spec
    )


def group(**spec):
    """Return a subvolume group of the filesystem files."""
    return document("CephFilesystemSubVolumeGroup", "csi", filesystemName="files", **spec)


def namespace():
    """Return a RADOS namespace in the pool images."""
    return document("CephBlockPoolRadosNamespace", "blue", blockPoolName="images")


EXPORT = {"exports": [{"pseudoPath": "/files", "filesystemName": "files"}]}
PODMAN = {name: {"ceph_runtime": "podman"} for name in NAMES}
REALM = document("CephObjectRealm", "earth")
ZONE_GROUP = document("CephObjectZoneGroup", "europe", realm="earth")
FROM_SECRET = {"global": {"mgr_ttl": {"name": "options", "key": "ttl"}}}
CASES = [
    Case(
        "AmbiguousNode",
        MISTAKE,
        [cluster(storage={"useAllDevices": True, "nodes": [{"name": "a"}]})],
        hosts={"a.east": {}, "a.west": {}, "b": {}},
    ),
    Case("AnnotationIgnored", WARNING, [annotated(pool(), virtual_address=ADDRESS)]),
    Case("AnnotationIgnored", WARNING, [annotated(cluster(), prometheus_hosts="a")], pods=True),
    Case("BucketClaimFieldUnused", WARNING, [store(), *claim(bucketName="other")]),
    Case("BucketClaimImpossible", WARNING, claim()),
    Case(
        "BucketFileNotWritten",
        MISTAKE,
        [store(), claim()[0], annotated(claim()[1], credentials_hosts="gone")],
    ),
    Case(
        "CephadmIsOn",
        MISTAKE,
        [image("v20.2.4", mgr={"modules": [{"name": "cephadm", "enabled": True}]})],
        hosts=PODMAN,
    ),
    Case("CertificateRefused", MISTAKE, [store(**HTTPS)], secrets={"tls": {"cert": "no PEM"}}),
    Case(
        "CleanupConfirmed",
        WARNING,
        [cluster(cleanupPolicy={"confirmation": "yes-really-destroy-data"})],
    ),
    Case("ClientRefused", MISTAKE, [client(), client("other", name="app")]),
    Case("CrushHostTaken", WARNING, [], hosts={"store.a": {}, "store-a": {}, "store-b": {}}),
    Case("ExternalCluster", MISTAKE, [cluster(external={"enable": True}, storage={})]),
    Case(
        "FilesystemImpossible",
        WARNING,
        [
            document(
                "CephFilesystem",
                "files",
                metadataPool={},
                dataPools=[],
                metadataServer={"activeCount": 1},
            )
        ],
    ),
    Case("FilesystemIncomplete", WARNING, [filesystem(), group(clusterID="east")]),
    Case("GatewayPlacement", WARNING, [store(instances=4)]),
    Case("GatewayPlacement", MISTAKE, [store(instances=3), store("other")]),
    Case("HostExcluded", MISTAKE, [cluster(placement={"mon": ON_FAST})]),
    Case("HostExcluded", MISTAKE, [store(placement=ON_FAST)]),
    Case("HostExcluded", WARNING, [cluster(placement={"osd": ON_FAST})]),
    Case("ImageNeeded", MISTAKE, [cluster(cephVersion={"image": "ceph:v20"})], hosts=PODMAN),
    Case(
        "KeyringNotWritten",
        MISTAKE,
        [annotated(client(), keyring_hosts="store-a", keyring_path="app.keyring")],
    ),
    Case("KeyringNotWritten", WARNING, [annotated(client(), keyring_hosts="a")], pods=True),
    Case("ImageNotFollowed", WARNING, [image("latest")]),
    Case(
        "FilesystemImpossible",
        MISTAKE,
        [patched(filesystem(), {"metadata": {"name": "f" * 62}})],
        pods=True,
    ),
    Case("MgrPortsClash", MISTAKE, [cluster(dashboard={"enabled": True, "port": 9283})]),
    Case("MdsNoStandby", WARNING, [filesystem(metadataServer={"activeCount": 1})]),
    Case("MdsPlacement", WARNING, [with_spec(filesystem(), metadataServer={"placement": ON_FAST})]),
    Case("MdsTogether", WARNING, [with_spec(filesystem(), metadataServer={"activeCount": 2})]),
    Case("MemoryLimitLow", WARNING, [cluster(resources={"osd": {"limits": {"memory": "1200Mi"}}})]),
    Case("MgrPlacement", WARNING, [cluster(mon={"count": 1})], hosts={"store-a": {}}),
    Case(
        "MirroringImpossible",
        MISTAKE,
        [
            cluster(mgr={"modules": [{"name": "mirroring", "enabled": False}]}),
            filesystem(mirroring={"enabled": True}),
        ],
    ),
    Case("MirrorPlacement", MISTAKE, [document("CephRBDMirror", "copy", count=4)]),
    Case(
        "MonitoringRefused",
        MISTAKE,
        [annotated(cluster(monitoring={"metricsDisabled": True}), prometheus_hosts="store-a")],
    ),
    Case("MonPlacement", MISTAKE, [cluster(mon={"count": 5})]),
    Case(
        "MonZone",
        MISTAKE,
        [cluster(mon={"zones": [{"name": name} for name in "abc"]})],
        hosts=labelled({ZONE: "a"}, {ZONE: "b"}, {ZONE: "b"}),
    ),
    Case("NfsExportWaits", WARNING, [with_spec(nfs(), **EXPORT)]),
    Case(
        "NfsExportWaits",
        MISTAKE,
        [
            cluster(mgr={"modules": [{"name": "nfs", "enabled": False}]}),
            filesystem(),
            with_spec(nfs(), **EXPORT),
        ],
    ),
    Case("NfsName", MISTAKE, [nfs("with.dots")]),
    Case("NfsPlacement", MISTAKE, [nfs(active=3), nfs("other")]),
    Case(
        "NodeNotFound",
        WARNING,
        [cluster(storage={"useAllDevices": True, "nodes": [{"name": "gone"}]})],
    ),
    Case("NoEquivalentOnHosts", WARNING, [gateways()]),
    Case("NoObjectApi", WARNING, [store(rgwConfig={"rgw_enable_apis": "admin"})]),
    Case(
        "NotBuiltYet",
        MISTAKE,
        [cluster(network={"provider": "multus", "selectors": {"public": "a"}})],
        pods=True,
    ),
    Case(
        "NotificationImpossible",
        WARNING,
        [document("CephBucketNotification", "events", topic="news")],
    ),
    Case("NotificationImpossible", WARNING, notified(claim())[2:3]),
    Case("NotificationImpossible", MISTAKE, [store(), *notified(claim(bucketName="shared"))]),
    Case(
        "NotificationImpossible",
        MISTAKE,
        [store(), store("other", port=81), *notified(claim(objectStoreName="other"))],
    ),
    Case("NotificationLabelIgnored", WARNING, [store(), *notified(claim(), "true")]),
    Case(
        "ObjectStoreImpossible", WARNING, [document("CephObjectStore", "s3", gateway={"port": 80})]
    ),
    Case("ObjectStoreImpossible", MISTAKE, [REALM, store("earth")]),
    Case("ObjectStoreImpossible", MISTAKE, [store("with.dots")], pods=True),
    Case("ObjectStoreImpossible", MISTAKE, [store(securePort=443)], pods=True),
    Case("ObjectStoreIncomplete", WARNING, [store(securePort=443)]),
    Case("ObjectStoreNotBuilt", MISTAKE, [store(port=0, **HTTPS)]),
    Case("ObjectUserImpossible", WARNING, [user()]),
    Case("ObjectUserImpossible", WARNING, [store(), user(defaultPlacement="cold")]),
    Case("ObjectUserImpossible", WARNING, [store(), user(accountRef={"name": "team"})]),
    Case("ObjectUserImpossible", WARNING, [document("CephObjectStoreAccount", "team", store="s3")]),
    Case(
        "ObjectUserImpossible",
        MISTAKE,
        [store(), patched(user(clusterNamespace="rook-ceph"), {"metadata": {"namespace": "team"}})],
        pods=True,
    ),
    Case("ObjectUserNotBuilt", MISTAKE, [store(), user(opMask=[])]),
    Case(
        "OptionTakenBack",
        WARNING,
        [image("v19.2.1", cephConfig={"osd": {"osd_max_backfills": "4"}})],
    ),
    Case("PeerTokenMissing", WARNING, [pool(**COPIES, mirroring=MIRRORED | {"peers": PEERS})]),
    Case(
        "PeerWithoutPool",
        MISTAKE,
        [document("CephRBDMirror", "copy", count=1, peers=PEERS)],
        secrets={"west": {"token": "t", "pool": "gone"}},
    ),
    Case("PoolImpossible", MISTAKE, [pool(**WIDE)]),
    Case("PoolImpossible", MISTAKE, [filesystem(dataPools=[COPIES, WIDE])]),
    Case("PoolImpossible", MISTAKE, [with_spec(store(), dataPool={"replicated": None, **WIDE})]),
    Case("PoolImpossible", WARNING, [pool(**COPIES, failureDomain="rack")]),
    Case(
        "PoolImpossible",
        WARNING,
        [cluster(storage={"useAllDevices": True, "nodes": [{"name": "store-a"}]}), pool()],
    ),
    Case("PoolIncomplete", WARNING, [filesystem(dataPools=[COPIES | {"mirroring": MIRRORED}])]),
    Case("PoolUndersized", WARNING, [pool(replicated={"size": 4})]),
    Case(
        "PortInUse", WARNING, [cluster(dashboard={"enabled": True, "ssl": True}), store(port=8443)]
    ),
    Case("PortInUse", WARNING, [annotated(cluster(), host_metrics="true"), nfs(port=9100)]),
    Case(
        "RadosNamespaceImpossible",
        MISTAKE,
        [pool(erasureCoded={"dataChunks": 2, "codingChunks": 1}), namespace()],
    ),
    Case("RadosNamespaceWaits", WARNING, [namespace()]),
    Case(
        "ReadAffinityUnsafe",
        WARNING,
        [image("v20.2.0", csi={"readAffinity": {"enabled": True}})],
        pods=True,
    ),
    Case("SecondMirror", MISTAKE, [document("CephRBDMirror", name, count=1) for name in "ab"]),
    Case(
        "SecretEncrypted",
        MISTAKE,
        [cluster(cephConfigFromSecret=FROM_SECRET)],
        secrets={"options": {"ttl": "ENC[AES256_GCM,data:x]"}},
    ),
    Case("SecretMissing", MISTAKE, [cluster(cephConfigFromSecret=FROM_SECRET)]),
    Case(
        "SecretMissing",
        MISTAKE,
        [cluster(dashboard={"enabled": True, "ssl": True, "sslCertificateRef": "tls"})],
    ),
    Case("SecretMissing", MISTAKE, [store(**HTTPS)]),
    Case("SecretMissing", MISTAKE, [with_spec(REALM, pull={"endpoint": "http://a.test"})]),
    Case("SecretUnreadable", MISTAKE, [store(**HTTPS)], secrets={"tls": "a text"}),
    Case("SubVolumeGroupWaits", WARNING, [group()]),
    Case("SubVolumeGroupWaits", WARNING, [filesystem(), group(dataPoolName="gone")]),
    Case(
        "TopologyConflict",
        MISTAKE,
        [],
        hosts=labelled({ZONE: "a", RACK: "r"}, {ZONE: "b", RACK: "r"}, {}),
    ),
    Case("VersionNotAdvised", WARNING, [image("v19.2.1")]),
    Case("VirtualAddressRefused", MISTAKE, [annotated(store(port=80), virtual_address=ADDRESS)]),
    Case(
        "VirtualAddressRefused",
        MISTAKE,
        [annotated(child, virtual_address=ADDRESS) for child in (store(), nfs())],
    ),
    Case("WorkloadImpossible", MISTAKE, [pool(), gateways("with.dots")], pods=True),
    Case("WorkloadWaits", WARNING, [gateways()], pods=True),
    Case(
        "ZoneImpossible",
        WARNING,
        [REALM, ZONE_GROUP, document("CephObjectZone", "east", zoneGroup="europe")],
    ),
    Case("ZoneWaits", WARNING, [ZONE_GROUP]),
]
ONLY_WITH_INVENTORY = [
    Case("KeyringNotWritten", MISTAKE, [annotated(client(), keyring_hosts="gone")]),
    Case("MonitoringRefused", MISTAKE, [annotated(cluster(), prometheus_hosts="gone")]),
    Case(
        "FilesystemImpossible",
        MISTAKE,
        [with_spec(filesystem(), metadataServer={"placement": ON_FAST})],
    ),
    Case(
        "VirtualAddressRefused",
        MISTAKE,
        [annotated(store(), virtual_address=ADDRESS, virtual_hosts="gone")],
    ),
]
BEFORE_ANY_PLAN = {"VariableMistyped", "ImageUnusable", "SeveralClusters"}
"""The operator says these itself. See test_operator.py."""


def texts(code, *groups):
    """Return the host and the message of each reason with this code, from all groups."""
    return {(why.host, why.message) for group in groups for why in group if why.code == code}


@pytest.mark.parametrize("case", [*CASES, *ONLY_WITH_INVENTORY], ids=lambda case: case.code)
def test_validate_and_the_plan_say_the_same(case):
    plan, validation_texts = case.plan(), texts(case.code, getattr(case.judge(), case.verdict))
    assert validation_texts
    assert validation_texts == texts(case.code, plan.blocked, plan.notices)


@pytest.mark.parametrize(
    "case",
    [case for case in CASES if codes.NEEDS.get(case.code, Input.MANIFESTS) is Input.MANIFESTS],
    ids=lambda case: case.code,
)
def test_what_the_manifests_decide_needs_no_inventory(case):
    without_inventory, with_inventory = case.judge(with_inventory=False), case.judge()
    assert texts(case.code, getattr(without_inventory, case.verdict)) == texts(
        case.code, getattr(with_inventory, case.verdict)
    )


@pytest.mark.parametrize(
    "case",
    [
        *ONLY_WITH_INVENTORY,
        *(c for c in CASES if codes.NEEDS.get(c.code, Input.MANIFESTS) is not Input.MANIFESTS),
    ],
    ids=lambda case: case.code,
)
def test_what_some_inventory_allows_is_valid_without_one(case):
    assert case.judge(with_inventory=False) == reasons.ValidationResult()


def test_each_code_has_a_case():
    assert {case.code for case in CASES} == {*codes.NEEDS, *codes.OF_REFERENCES} - BEFORE_ANY_PLAN


ADOPTED = {"metadata": {"annotations": {adoption.DAEMONS: "old-1,old-2"}}}
VAULT = {"__ansible_vault": "$ANSIBLE_VAULT;1.1;AES256\n6134"}


@pytest.mark.parametrize(
    ("documents", "secrets"),
    [
        (
            [
                annotated(store(), virtual_address="2001:db8::9"),
                annotated(nfs(), virtual_address="10.0.0.1"),
            ],
            {},
        ),
        (
            [
                cluster(
                    network={"ipFamily": "IPv6", "addressRanges": {"public": ["2001:db8::/127"]}}
                )
            ],
            {},
        ),
        ([pool(**WIDE, failureDomain="osd"), pool("fast", **COPIES, deviceClass="tape")], {}),
        (
            [patched(store(), ADOPTED), user(), *notified(claim()), patched(filesystem(), ADOPTED)],
            {},
        ),
        (
            [
                store(),
                user(),
                *notified(claim()),
                filesystem(),
                group(),
                with_spec(nfs(), **EXPORT),
            ],
            {},
        ),
        ([store(**HTTPS)], "{{ lookup('community.sops.sops', 'secrets.yml') | from_yaml }}"),
        ([store(**HTTPS)], {"tls": "{{ from_the_play }}"}),
        ([store(**HTTPS)], {"{{ name }}": {"cert": VAULT}}),
        ([store(**HTTPS)], {"tls": {"tls.crt": "{{ lookup('file', 'a') }}", "tls.key": VAULT}}),
    ],
)
def test_what_is_right_on_some_hosts_raises_no_alarm(documents, secrets):
    assert Case("", "", documents, secrets=secrets).judge() == reasons.ValidationResult()


def test_a_variable_that_holds_a_secret_is_followed():
    hosts = {name: {"vault": {"ttl": "ENC[AES256_GCM,data:x]"}} for name in NAMES}
    case = Case("", "", [], hosts=hosts, secrets={"options": {"ttl": "{{ vault.ttl }}"}})
    assert [why.code for why in case.judge().mistakes] == ["SecretEncrypted"]


def test_the_address_of_a_host_is_no_virtual_one():
    hosts = {name: {"ansible_host": f"192.0.2.{n}"} for n, name in enumerate(NAMES, start=100)}
    case = Case("", "", [annotated(store(), virtual_address=ADDRESS)], hosts=hosts)
    (mistake,) = case.judge().mistakes
    assert mistake.message.endswith("store-a has it already; choose a free address")


def test_the_workstation_in_an_inventory_is_no_mistake():
    hosts = {"localhost": {"ansible_connection": "local"}, **{name: {} for name in NAMES}}
    assert Case("", "", [pool()], hosts=hosts).judge() == reasons.ValidationResult()


def test_a_refused_cluster_hides_no_mistake_of_a_resource():
    case = Case(
        "", "", [cluster(mon={"count": 5}), annotated(store(port=80), virtual_address=ADDRESS)]
    )
    assert [why.code for why in case.judge().mistakes] == ["MonPlacement", "VirtualAddressRefused"]


@pytest.mark.parametrize("pods", [False, True])
@pytest.mark.parametrize(
    "row", [row for row in ROWS if row.kind != "CephCluster"], ids=lambda row: row.kind
)
def test_what_the_laws_have_run_on_real_clusters_has_no_mistake(row, pods):
    case = Case("", "", [*row.needs, row.manifest, *row.served_by], pods=pods)
    assert case.judge(with_inventory=False).mistakes == ()


def test_a_mistyped_variable_is_a_warning():
    case = Case("VariableMistyped", WARNING, [], {name: {"ceph_lables": {}} for name in NAMES})
    assert [warning.code for warning in case.judge().warnings] == [case.code]
