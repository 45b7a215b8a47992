"""For each code that files decide, `validate` says what the plan says on real hosts.

A code names a kind of reason, such as PoolImpossible. `codes.NEEDS` says which input decides each
code. `ROWS` are the manifests that tests/laws runs on clusters.
"""

from dataclasses import dataclass, field, replace
from itertools import chain

import pytest

from orchestrator.ansible.inventories.inventory import parse_hosts
from orchestrator.model import adoption
from orchestrator.model.facts import Facts
from orchestrator.model.platform import Platform
from orchestrator.reconcile import planner
from orchestrator.validation import codes, inventory, reasons
from orchestrator.validation.codes import Input
from tests.fakes.new_clusters import (
    HOST_NAMES,
    THREE_REPLICAS,
    cluster_manifest,
    empty_host,
    filesystem_manifest,
    nfs_manifest,
    parse_objects,
    pool_manifest,
    store_manifest,
    with_annotations,
)
from tests.laws.cases import make_manifest, merge_patched
from tests.laws.rows import ROWS

MISTAKE = "mistakes"
WARNING = "warnings"
ADDRESS = "192.0.2.100"
ZONE = "topology.kubernetes.io/zone"
RACK = "topology.rook.io/rack"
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
    """Documents for which `validate` must report `code`, in its result's field `verdict`.

    `secrets` and `hosts` are those of the inventory. `pods` means Kubernetes.
    """

    code: str
    verdict: str
    documents: list
    hosts: dict = field(default_factory=lambda: {name: {} for name in HOST_NAMES})
    secrets: object = field(default_factory=dict)
    pods: bool = False

    @property
    def objects(self):
        """Return the parsed documents, with a default CephCluster unless the first is one."""
        has_cluster = bool(self.documents) and self.documents[0]["kind"] == "CephCluster"
        documents = self.documents if has_cluster else [cluster_manifest(), *self.documents]
        return parse_objects(*documents, platform=self.platform)

    @property
    def platform(self):
        return Platform.KUBERNETES if self.pods else Platform.HOSTS

    @property
    def inventory(self):
        variables = {
            name: {"ceph_secrets": self.secrets, **self.hosts[name]} for name in self.hosts
        }
        return inventory.read(parse_hosts({"_meta": {"hostvars": variables}}), variables)

    def validate(self, *, with_inventory=True):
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


def plain_case(documents, **fields):
    """Return a case that expects no particular code."""
    return Case(code="", verdict="", documents=documents, **fields)


def user_manifest(**spec):
    """Return a CephObjectStoreUser, by default of the store s3."""
    return make_manifest("CephObjectStoreUser", "alice", **({"store": "s3"} | spec))


def client(name="app", /, **spec):
    """Return a CephClient."""
    return make_manifest("CephClient", name, caps=CAPS, **spec)


def class_and_claim(**parameters):
    """Return a StorageClass with these parameters, and an ObjectBucketClaim that uses it."""
    parameters = {"objectStoreName": "s3", "objectStoreNamespace": "rook-ceph"} | parameters
    bucket_class = {"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass"} | {
        "metadata": {"name": "buckets"},
        "provisioner": "rook-ceph.ceph.rook.io/bucket",
        "parameters": parameters,
    }
    claim = make_manifest(
        "ObjectBucketClaim", "photos", storageClassName="buckets", bucketName="photos"
    )
    return [bucket_class, claim | {"apiVersion": CLAIM}]


def with_notification(documents, value="events"):
    """Label the claim in the result of `class_and_claim()`, and add a topic and a notification."""
    labels = {"metadata": {"labels": {"bucket-notification-events": value}}}
    place = {"objectStoreName": "s3", "objectStoreNamespace": "rook-ceph"}
    return [
        documents[0],
        merge_patched(documents[1], labels),
        make_manifest(
            "CephBucketTopic", "news", **place, endpoint={"http": {"uri": "http://a.test"}}
        ),
        make_manifest("CephBucketNotification", "events", topic="news"),
    ]


def with_spec(manifest, **spec):
    """Return the manifest with these fields merged into its spec."""
    return merge_patched(manifest, {"spec": spec})


def host_label_variables(*labels):
    """Return inventory variables that give each of the three hosts its labels."""
    return {
        name: {"ceph_labels": host_labels}
        for name, host_labels in zip(HOST_NAMES, labels, strict=True)
    }


def cluster_with_tag(tag, **spec):
    """Return a CephCluster with this tag of Ceph's image."""
    return cluster_manifest(cephVersion={"image": f"quay.io/ceph/ceph:{tag}"}, **spec)


def nvmeof_manifest(name="nvme", **spec):
    """Return a CephNVMeOFGateway for the pool images."""
    return make_manifest(
        "CephNVMeOFGateway", name, **{"instances": 1, "group": "a", "pool": "images"} | spec
    )


def group_manifest(**spec):
    """Return a subvolume group of the filesystem files."""
    return make_manifest("CephFilesystemSubVolumeGroup", "csi", filesystemName="files", **spec)


def namespace_manifest():
    """Return a RADOS namespace in the pool images."""
    return make_manifest("CephBlockPoolRadosNamespace", "blue", blockPoolName="images")


EXPORT = {"exports": [{"pseudoPath": "/files", "filesystemName": "files"}]}
PODMAN = {name: {"ceph_runtime": "podman"} for name in HOST_NAMES}
REALM = make_manifest("CephObjectRealm", "earth")
ZONE_GROUP = make_manifest("CephObjectZoneGroup", "europe", realm="earth")
FROM_SECRET = {"global": {"mgr_ttl": {"name": "options", "key": "ttl"}}}
CASES = [
    Case(
        "AmbiguousNode",
        MISTAKE,
        [cluster_manifest(storage={"useAllDevices": True, "nodes": [{"name": "a"}]})],
        hosts={"a.east": {}, "a.west": {}, "b": {}},
    ),
    Case(
        "AnnotationIgnored", WARNING, [with_annotations(pool_manifest(), virtual_address=ADDRESS)]
    ),
    Case(
        "AnnotationIgnored",
        WARNING,
        [with_annotations(cluster_manifest(), prometheus_hosts="a")],
        pods=True,
    ),
    Case(
        "BucketClaimFieldUnused", WARNING, [store_manifest(), *class_and_claim(bucketName="other")]
    ),
    Case("BucketClaimImpossible", WARNING, class_and_claim()),
    Case(
        "BucketFileNotWritten",
        MISTAKE,
        [
            store_manifest(),
            class_and_claim()[0],
            with_annotations(class_and_claim()[1], credentials_hosts="gone"),
        ],
    ),
    Case(
        "CephadmIsOn",
        MISTAKE,
        [cluster_with_tag("v20.2.4", mgr={"modules": [{"name": "cephadm", "enabled": True}]})],
        hosts=PODMAN,
    ),
    Case(
        "CertificateRefused",
        MISTAKE,
        [store_manifest(**HTTPS)],
        secrets={"tls": {"cert": "no PEM"}},
    ),
    Case(
        "CleanupConfirmed",
        WARNING,
        [cluster_manifest(cleanupPolicy={"confirmation": "yes-really-destroy-data"})],
    ),
    Case("ClientRefused", MISTAKE, [client(), client("other", name="app")]),
    Case("CrushHostTaken", WARNING, [], hosts={"store.a": {}, "store-a": {}, "store-b": {}}),
    Case("ExternalCluster", MISTAKE, [cluster_manifest(external={"enable": True}, storage={})]),
    Case(
        "FilesystemImpossible",
        WARNING,
        [
            make_manifest(
                "CephFilesystem",
                "files",
                metadataPool={},
                dataPools=[],
                metadataServer={"activeCount": 1},
            )
        ],
    ),
    Case(
        "FilesystemIncomplete", WARNING, [filesystem_manifest(), group_manifest(clusterID="east")]
    ),
    Case("GatewayPlacement", WARNING, [store_manifest(instances=4)]),
    Case("GatewayPlacement", MISTAKE, [store_manifest(instances=3), store_manifest("other")]),
    Case("HostExcluded", MISTAKE, [cluster_manifest(placement={"mon": ON_FAST})]),
    Case("HostExcluded", MISTAKE, [store_manifest(placement=ON_FAST)]),
    Case("HostExcluded", WARNING, [cluster_manifest(placement={"osd": ON_FAST})]),
    Case(
        "ImageNeeded", MISTAKE, [cluster_manifest(cephVersion={"image": "ceph:v20"})], hosts=PODMAN
    ),
    Case(
        "KeyringNotWritten",
        MISTAKE,
        [with_annotations(client(), keyring_hosts="store-a", keyring_path="app.keyring")],
    ),
    Case("KeyringNotWritten", WARNING, [with_annotations(client(), keyring_hosts="a")], pods=True),
    Case("ImageNotFollowed", WARNING, [cluster_with_tag("latest")]),
    Case(
        "FilesystemImpossible",
        MISTAKE,
        [merge_patched(filesystem_manifest(), {"metadata": {"name": "f" * 62}})],
        pods=True,
    ),
    Case("MgrPortsClash", MISTAKE, [cluster_manifest(dashboard={"enabled": True, "port": 9283})]),
    Case(
        "RookModuleIgnored",
        WARNING,
        [cluster_manifest(mgr={"modules": [{"name": "rook", "enabled": True}]})],
    ),
    Case(
        "StoreUnavailable",
        WARNING,
        [
            merge_patched(
                cluster_manifest(), {"spec": {"storage": {"store": {"type": "bluestore-rdr"}}}}
            )
        ],
    ),
    Case("MdsNoStandby", WARNING, [filesystem_manifest(metadataServer={"activeCount": 1})]),
    Case(
        "MdsPlacement",
        WARNING,
        [with_spec(filesystem_manifest(), metadataServer={"placement": ON_FAST})],
    ),
    Case(
        "MdsTogether",
        WARNING,
        [with_spec(filesystem_manifest(), metadataServer={"activeCount": 2})],
    ),
    Case(
        "MemoryLimitLow",
        WARNING,
        [cluster_manifest(resources={"osd": {"limits": {"memory": "1200Mi"}}})],
    ),
    Case("MgrPlacement", WARNING, [cluster_manifest(mon={"count": 1})], hosts={"store-a": {}}),
    Case(
        "MirroringImpossible",
        MISTAKE,
        [
            cluster_manifest(mgr={"modules": [{"name": "mirroring", "enabled": False}]}),
            filesystem_manifest(mirroring={"enabled": True}),
        ],
    ),
    Case("MirrorPlacement", MISTAKE, [make_manifest("CephRBDMirror", "copy", count=4)]),
    Case(
        "MonitoringRefused",
        MISTAKE,
        [
            with_annotations(
                cluster_manifest(monitoring={"metricsDisabled": True}), prometheus_hosts="store-a"
            )
        ],
    ),
    Case("MonPlacement", MISTAKE, [cluster_manifest(mon={"count": 5})]),
    Case(
        "MonZone",
        MISTAKE,
        [cluster_manifest(mon={"zones": [{"name": name} for name in "abc"]})],
        hosts=host_label_variables({ZONE: "a"}, {ZONE: "b"}, {ZONE: "b"}),
    ),
    Case("NfsExportWaits", WARNING, [with_spec(nfs_manifest(), **EXPORT)]),
    Case(
        "NfsExportWaits",
        MISTAKE,
        [
            cluster_manifest(mgr={"modules": [{"name": "nfs", "enabled": False}]}),
            filesystem_manifest(),
            with_spec(nfs_manifest(), **EXPORT),
        ],
    ),
    Case("NfsName", MISTAKE, [nfs_manifest("with.dots")]),
    Case("NfsPlacement", MISTAKE, [nfs_manifest(active=3), nfs_manifest("other")]),
    Case("NfsPortReserved", MISTAKE, [nfs_manifest(port=9587)], pods=True),
    Case(
        "NodeNotFound",
        WARNING,
        [cluster_manifest(storage={"useAllDevices": True, "nodes": [{"name": "gone"}]})],
    ),
    Case("NoEquivalentOnHosts", WARNING, [nvmeof_manifest()]),
    Case("NoObjectApi", WARNING, [store_manifest(rgwConfig={"rgw_enable_apis": "admin"})]),
    Case(
        "NotBuiltYet",
        MISTAKE,
        [cluster_manifest(network={"provider": "multus", "selectors": {"public": "a"}})],
        pods=True,
    ),
    Case(
        "NotificationImpossible",
        WARNING,
        [make_manifest("CephBucketNotification", "events", topic="news")],
    ),
    Case("NotificationImpossible", WARNING, with_notification(class_and_claim())[2:3]),
    Case(
        "NotificationImpossible",
        MISTAKE,
        [store_manifest(), *with_notification(class_and_claim(bucketName="shared"))],
    ),
    Case(
        "NotificationImpossible",
        MISTAKE,
        [
            store_manifest(),
            store_manifest("other", port=81),
            *with_notification(class_and_claim(objectStoreName="other")),
        ],
    ),
    Case(
        "NotificationLabelIgnored",
        WARNING,
        [store_manifest(), *with_notification(class_and_claim(), "true")],
    ),
    Case(
        "ObjectStoreImpossible",
        WARNING,
        [make_manifest("CephObjectStore", "s3", gateway={"port": 80})],
    ),
    Case("ObjectStoreImpossible", MISTAKE, [REALM, store_manifest("earth")]),
    Case("ObjectStoreImpossible", MISTAKE, [store_manifest("with.dots")], pods=True),
    Case("ObjectStoreImpossible", MISTAKE, [store_manifest(securePort=443)], pods=True),
    Case("ObjectStoreIncomplete", WARNING, [store_manifest(securePort=443)]),
    Case("ObjectStoreNotBuilt", MISTAKE, [store_manifest(port=0, **HTTPS)]),
    Case("ObjectUserImpossible", WARNING, [user_manifest()]),
    Case(
        "ObjectUserImpossible", WARNING, [store_manifest(), user_manifest(defaultPlacement="cold")]
    ),
    Case(
        "ObjectUserImpossible",
        WARNING,
        [store_manifest(), user_manifest(accountRef={"name": "team"})],
    ),
    Case(
        "ObjectUserImpossible",
        WARNING,
        [make_manifest("CephObjectStoreAccount", "team", store="s3")],
    ),
    Case(
        "ObjectUserImpossible",
        MISTAKE,
        [
            store_manifest(),
            merge_patched(
                user_manifest(clusterNamespace="rook-ceph"), {"metadata": {"namespace": "team"}}
            ),
        ],
        pods=True,
    ),
    Case("ObjectUserNotBuilt", MISTAKE, [store_manifest(), user_manifest(opMask=[])]),
    Case(
        "OptionTakenBack",
        WARNING,
        [cluster_with_tag("v19.2.1", cephConfig={"osd": {"osd_max_backfills": "4"}})],
    ),
    Case(
        "PeerTokenMissing",
        WARNING,
        [pool_manifest(**THREE_REPLICAS, mirroring=MIRRORED | {"peers": PEERS})],
    ),
    Case(
        "PeerWithoutPool",
        MISTAKE,
        [make_manifest("CephRBDMirror", "copy", count=1, peers=PEERS)],
        secrets={"west": {"token": "t", "pool": "gone"}},
    ),
    Case("PoolImpossible", MISTAKE, [pool_manifest(**WIDE)]),
    Case("PoolImpossible", MISTAKE, [filesystem_manifest(dataPools=[THREE_REPLICAS, WIDE])]),
    Case(
        "PoolImpossible",
        MISTAKE,
        [with_spec(store_manifest(), dataPool={"replicated": None, **WIDE})],
    ),
    Case("PoolImpossible", WARNING, [pool_manifest(**THREE_REPLICAS, failureDomain="rack")]),
    Case(
        "PoolImpossible",
        WARNING,
        [
            cluster_manifest(storage={"useAllDevices": True, "nodes": [{"name": "store-a"}]}),
            pool_manifest(),
        ],
    ),
    Case(
        "PoolIncomplete",
        WARNING,
        [filesystem_manifest(dataPools=[THREE_REPLICAS | {"mirroring": MIRRORED}])],
    ),
    Case("PoolUndersized", WARNING, [pool_manifest(replicated={"size": 4})]),
    Case(
        "PortInUse",
        WARNING,
        [cluster_manifest(dashboard={"enabled": True, "ssl": True}), store_manifest(port=8443)],
    ),
    Case(
        "PortInUse",
        WARNING,
        [with_annotations(cluster_manifest(), host_metrics="true"), nfs_manifest(port=9100)],
    ),
    Case(
        "RadosNamespaceImpossible",
        MISTAKE,
        [pool_manifest(erasureCoded={"dataChunks": 2, "codingChunks": 1}), namespace_manifest()],
    ),
    Case("RadosNamespaceWaits", WARNING, [namespace_manifest()]),
    Case(
        "ReadAffinityUnsafe",
        WARNING,
        [cluster_with_tag("v20.2.0", csi={"readAffinity": {"enabled": True}})],
        pods=True,
    ),
    Case("SecondMirror", MISTAKE, [make_manifest("CephRBDMirror", name, count=1) for name in "ab"]),
    Case(
        "SecretEncrypted",
        MISTAKE,
        [cluster_manifest(cephConfigFromSecret=FROM_SECRET)],
        secrets={"options": {"ttl": "ENC[AES256_GCM,data:x]"}},
    ),
    Case("SecretMissing", MISTAKE, [cluster_manifest(cephConfigFromSecret=FROM_SECRET)]),
    Case(
        "SecretMissing",
        MISTAKE,
        [cluster_manifest(dashboard={"enabled": True, "ssl": True, "sslCertificateRef": "tls"})],
    ),
    Case("SecretMissing", MISTAKE, [store_manifest(**HTTPS)]),
    Case("SecretMissing", MISTAKE, [with_spec(REALM, pull={"endpoint": "http://a.test"})]),
    Case("SecretUnreadable", MISTAKE, [store_manifest(**HTTPS)], secrets={"tls": "a text"}),
    Case("SubVolumeGroupWaits", WARNING, [group_manifest()]),
    Case(
        "SubVolumeGroupWaits", WARNING, [filesystem_manifest(), group_manifest(dataPoolName="gone")]
    ),
    Case(
        "TopologyConflict",
        MISTAKE,
        [],
        hosts=host_label_variables({ZONE: "a", RACK: "r"}, {ZONE: "b", RACK: "r"}, {}),
    ),
    Case("VersionNotAdvised", WARNING, [cluster_with_tag("v19.2.1")]),
    Case(
        "VirtualAddressRefused",
        MISTAKE,
        [with_annotations(store_manifest(port=80), virtual_address=ADDRESS)],
    ),
    Case(
        "VirtualAddressRefused",
        MISTAKE,
        [
            with_annotations(child, virtual_address=ADDRESS)
            for child in (store_manifest(), nfs_manifest())
        ],
    ),
    Case("WorkloadImpossible", MISTAKE, [pool_manifest(), nvmeof_manifest("with.dots")], pods=True),
    Case("WorkloadWaits", WARNING, [nvmeof_manifest()], pods=True),
    Case(
        "ZoneImpossible",
        WARNING,
        [REALM, ZONE_GROUP, make_manifest("CephObjectZone", "east", zoneGroup="europe")],
    ),
    Case("ZoneWaits", WARNING, [ZONE_GROUP]),
]
ONLY_WITH_INVENTORY = [
    Case("KeyringNotWritten", MISTAKE, [with_annotations(client(), keyring_hosts="gone")]),
    Case(
        "MonitoringRefused",
        MISTAKE,
        [with_annotations(cluster_manifest(), prometheus_hosts="gone")],
    ),
    Case(
        "FilesystemImpossible",
        MISTAKE,
        [with_spec(filesystem_manifest(), metadataServer={"placement": ON_FAST})],
    ),
    Case(
        "VirtualAddressRefused",
        MISTAKE,
        [with_annotations(store_manifest(), virtual_address=ADDRESS, virtual_hosts="gone")],
    ),
]
BEFORE_ANY_PLAN = {"VariableMistyped", "ImageUnusable", "SeveralClusters"}
"""The operator says these itself. See test_operator.py."""


def is_decided_by_manifests(case):
    return codes.NEEDS.get(case.code, Input.MANIFESTS) is Input.MANIFESTS


def messages_with_code(code, *groups):
    """Return the host and the message of each reason with this code, from all groups."""
    return {(reason.host, reason.message) for reason in chain(*groups) if reason.code == code}


@pytest.mark.parametrize("case", [*CASES, *ONLY_WITH_INVENTORY], ids=lambda case: case.code)
def test_validate_and_the_plan_say_the_same(case):
    plan = case.plan()
    validation_texts = messages_with_code(case.code, getattr(case.validate(), case.verdict))
    assert validation_texts
    assert validation_texts == messages_with_code(case.code, plan.blocked, plan.notices)


@pytest.mark.parametrize(
    "case",
    [case for case in CASES if is_decided_by_manifests(case)],
    ids=lambda case: case.code,
)
def test_what_the_manifests_decide_needs_no_inventory(case):
    without_inventory, with_inventory = case.validate(with_inventory=False), case.validate()
    assert messages_with_code(
        case.code, getattr(without_inventory, case.verdict)
    ) == messages_with_code(case.code, getattr(with_inventory, case.verdict))


@pytest.mark.parametrize(
    "case",
    [
        *ONLY_WITH_INVENTORY,
        *(case for case in CASES if not is_decided_by_manifests(case)),
    ],
    ids=lambda case: case.code,
)
def test_what_some_inventory_allows_is_valid_without_one(case):
    assert case.validate(with_inventory=False) == reasons.ValidationResult()


def test_each_code_has_a_case():
    assert {case.code for case in CASES} == {*codes.NEEDS, *codes.OF_REFERENCES} - BEFORE_ANY_PLAN


ADOPTED = {"metadata": {"annotations": {adoption.DAEMONS: "old-1,old-2"}}}
VAULT = {"__ansible_vault": "$ANSIBLE_VAULT;1.1;AES256\n6134"}


@pytest.mark.parametrize(
    ("documents", "secrets"),
    [
        (
            [
                with_annotations(store_manifest(), virtual_address="2001:db8::9"),
                with_annotations(nfs_manifest(), virtual_address="10.0.0.1"),
            ],
            {},
        ),
        (
            [
                cluster_manifest(
                    network={"ipFamily": "IPv6", "addressRanges": {"public": ["2001:db8::/127"]}}
                )
            ],
            {},
        ),
        (
            [
                pool_manifest(**WIDE, failureDomain="osd"),
                pool_manifest("fast", **THREE_REPLICAS, deviceClass="tape"),
            ],
            {},
        ),
        (
            [
                merge_patched(store_manifest(), ADOPTED),
                user_manifest(),
                *with_notification(class_and_claim()),
                merge_patched(filesystem_manifest(), ADOPTED),
            ],
            {},
        ),
        (
            [
                store_manifest(),
                user_manifest(),
                *with_notification(class_and_claim()),
                filesystem_manifest(),
                group_manifest(),
                with_spec(nfs_manifest(), **EXPORT),
            ],
            {},
        ),
        (
            [store_manifest(**HTTPS)],
            "{{ lookup('community.sops.sops', 'secrets.yml') | from_yaml }}",
        ),
        ([store_manifest(**HTTPS)], {"tls": "{{ from_the_play }}"}),
        ([store_manifest(**HTTPS)], {"{{ name }}": {"cert": VAULT}}),
        (
            [store_manifest(**HTTPS)],
            {"tls": {"tls.crt": "{{ lookup('file', 'a') }}", "tls.key": VAULT}},
        ),
    ],
)
def test_what_is_right_on_some_hosts_raises_no_alarm(documents, secrets):
    assert plain_case(documents, secrets=secrets).validate() == reasons.ValidationResult()


def test_a_variable_that_holds_a_secret_is_followed():
    hosts = {name: {"vault": {"ttl": "ENC[AES256_GCM,data:x]"}} for name in HOST_NAMES}
    case = plain_case([], hosts=hosts, secrets={"options": {"ttl": "{{ vault.ttl }}"}})
    assert [reason.code for reason in case.validate().mistakes] == ["SecretEncrypted"]


def test_the_address_of_a_host_is_no_virtual_one():
    hosts = {name: {"ansible_host": f"192.0.2.{n}"} for n, name in enumerate(HOST_NAMES, start=100)}
    case = plain_case([with_annotations(store_manifest(), virtual_address=ADDRESS)], hosts=hosts)
    (mistake,) = case.validate().mistakes
    assert mistake.message.endswith("store-a has it already; choose a free address")


def test_the_workstation_in_an_inventory_is_no_mistake():
    hosts = {"localhost": {"ansible_connection": "local"}, **{name: {} for name in HOST_NAMES}}
    assert plain_case([pool_manifest()], hosts=hosts).validate() == reasons.ValidationResult()


def test_a_refused_cluster_hides_no_mistake_of_a_resource():
    case = plain_case(
        [
            cluster_manifest(mon={"count": 5}),
            with_annotations(store_manifest(port=80), virtual_address=ADDRESS),
        ],
    )
    assert [reason.code for reason in case.validate().mistakes] == [
        "MonPlacement",
        "VirtualAddressRefused",
    ]


@pytest.mark.parametrize("pods", [False, True])
@pytest.mark.parametrize(
    "row", [row for row in ROWS if row.kind != "CephCluster"], ids=lambda row: row.kind
)
def test_what_the_laws_have_run_on_real_clusters_has_no_mistake(row, pods):
    case = plain_case([*row.needs, row.manifest, *row.served_by], pods=pods)
    assert case.validate(with_inventory=False).mistakes == ()


def test_a_mistyped_variable_is_a_warning():
    case = Case("VariableMistyped", WARNING, [], {name: {"ceph_lables": {}} for name in HOST_NAMES})
    assert [warning.code for warning in case.validate().warnings] == [case.code]
