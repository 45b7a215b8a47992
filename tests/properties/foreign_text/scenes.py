"""Sound objects of every kind, and facts in which each of them has work to do.

One object gets the awkward value, and a valid one stands beside it. Where a sound value has the
word PLACEHOLDER, the awkward value replaces only that word.

*Sound* means valid and harmless. `SPECS` has a minimal spec of each kind, and `_NEEDS` the kind and
name of the objects that it depends on. `facts` builds made-up facts.
"""

import json
import re
from dataclasses import replace
from functools import cache

from orchestrator.kinds.object_stores import zone_pools
from orchestrator.kinds.table import KINDS
from orchestrator.model.facts import AuthEntity, Facts, Filesystem, Osd, Pool
from orchestrator.model.manifest.metadata import Metadata
from orchestrator.model.platform import Platform
from tests.collection import ROOT
from tests.fakes import facts
from tests.properties.foreign_text.slots import Schema

ODD_NAME, VALID_NAME, NAMESPACE, PLACEHOLDER = "odd", "sound", "rook-ceph", "TEXT"
CLUSTER = "CephCluster"
KINDS_BY_NAME = {kind.name: kind for kind in KINDS}
_POOL = {"replicated": {"size": 3}}
_CHUNKS = {"dataChunks": 2, "codingChunks": 1}
_SHAPES = {
    r"subFailureDomain|replicasPerFailureDomain": {
        "replicated": {"size": 4, "replicasPerFailureDomain": 2, "subFailureDomain": "osd"}
    },
    r"requireSafeReplicaSize": {"replicated": {"size": 1}},
    r"erasureCoded\.crush": {
        "erasureCoded": _CHUNKS | {"crushNumFailureDomains": 3, "crushOSDsPerFailureDomain": 1}
    },
    r"erasureCoded\.": {"erasureCoded": _CHUNKS},
}
"""The pools in which these fields have an effect."""
_POOLS = {"metadataPool": _POOL, "dataPool": _POOL}
_FILES = {"metadataPool": _POOL, "dataPools": [_POOL], "metadataServer": {"activeCount": 1}}
_OF_STORE = {"objectStoreName": "objects", "objectStoreNamespace": NAMESPACE}
SPECS = {
    CLUSTER: {
        "cephVersion": {"image": "quay.io/ceph/ceph:v20.2.4"},
        "dataDirHostPath": "/var/lib/rook",
        "crashCollector": {"disable": True},
        "mgr": {"count": 2},
        "storage": {"useAllNodes": True, "useAllDevices": True},
    },
    "CephBlockPool": _POOL,
    "CephBlockPoolRadosNamespace": {"blockPoolName": "images"},
    "CephBucketNotification": {"topic": "hook"},
    "CephBucketTopic": {**_OF_STORE, "endpoint": {"http": {"uri": "http://hook.example/TEXT"}}},
    "CephCOSIDriver": {"deploymentStrategy": "Always"},
    "CephClient": {"caps": {"mon": "profile rbd"}},
    "CephFilesystem": _FILES,
    "CephFilesystemMirror": {},
    "CephFilesystemSubVolumeGroup": {"filesystemName": "files"},
    "CephNFS": {"server": {"active": 1}},
    "CephNVMeOFGateway": {"pool": "images", "group": "a", "instances": 1, "image": "nvmeof:1"},
    "CephObjectRealm": {},
    "CephObjectStore": {**_POOLS, "gateway": {"port": 80}},
    "CephObjectStoreAccount": {"store": "objects"},
    "CephObjectStoreUser": {"store": "objects"},
    "CephObjectZone": {**_POOLS, "zoneGroup": "africa"},
    "CephObjectZoneGroup": {"realm": "earth"},
    "CephRBDMirror": {"count": 1},
    "ObjectBucketClaim": {"generateBucketName": "bucket", "storageClassName": "buckets"},
}
_SINGLE = {CLUSTER, "CephCOSIDriver", "CephFilesystemMirror", "CephNVMeOFGateway", "CephRBDMirror"}
"""A cluster has one object of these kinds, or hosts have none. Their neighbour is a CephClient."""
_STORE, _CLAIM = ("CephObjectStore", "objects"), ("ObjectBucketClaim", "uploads")
_NEEDS = {
    "CephBlockPoolRadosNamespace": [("CephBlockPool", "images")],
    "CephBucketNotification": [_STORE, _CLAIM, ("CephBucketTopic", "hook")],
    "CephBucketTopic": [_STORE],
    "CephFilesystemSubVolumeGroup": [("CephFilesystem", "files")],
    "CephNFS": [("CephFilesystem", "files")],
    "CephObjectStoreAccount": [_STORE],
    "CephObjectStoreUser": [_STORE],
    "CephObjectZone": [("CephObjectRealm", "earth"), ("CephObjectZoneGroup", "africa")],
    "CephObjectZoneGroup": [("CephObjectRealm", "earth")],
    "ObjectBucketClaim": [_STORE],
}
STORAGE_CLASS = {
    "apiVersion": "storage.k8s.io/v1",
    "kind": "StorageClass",
    "metadata": {"name": "buckets"},
    "provisioner": "rook-ceph.ceph.rook.io/bucket",
    "parameters": _OF_STORE,
}


def _ours(names: str) -> tuple[str, ...]:
    """Return the orchestrator's annotations with these names, which spaces separate."""
    return tuple(f"ceph-orchestrator/{name}" for name in names.split())


ANNOTATIONS = {
    CLUSTER: _ours(
        "host-metrics move-hours move-share new-cluster-despite orch-backend pause-upgrade "
        "prometheus-hosts thorough"
    ),
    "CephBlockPool": _ours("keep-name take-over"),
    "CephClient": _ours("keyring-hosts keyring-path"),
    "CephFilesystem": _ours("adopted-daemons mirrored-directories"),
    "CephNFS": _ours("virtual-address"),
    "CephObjectStore": _ours(
        "adopted-daemons trusted-namespaces virtual-address virtual-hosts virtual-port "
        "virtual-secure-port"
    ),
    "ObjectBucketClaim": _ours("credentials-hosts"),
}
_IN_SOURCES = {
    name
    for path in ROOT.glob("orchestrator/kinds/**/*.py")
    for name in re.findall(r'"(ceph-orchestrator/[a-z-]+)"', path.read_text())
}
# An annotation that nobody has listed above is still tried.
ANNOTATIONS["CephObjectStore"] += tuple(sorted(_IN_SOURCES.difference(*ANNOTATIONS.values())))
_VAULT = {"KMS_PROVIDER": "vault", "VAULT_ADDR": "https://vault.example/TEXT"}
# The keys to try in a map, by the end of the map's path. See `slots.Schema`.
_KEYS = {
    "additionalConfig": (
        *("maxSize", "maxObjects", "bucketMaxObjects", "bucketMaxSize", "bucketPolicy"),
        *("bucketLifecycle", "bucketOwner", "bucketPlacement", "bucketStorageClass"),
    ),
    "caps": ("osd",),
    "config": ("deviceClass", "crushRoot", "metadataDevice", "osdsPerDevice", "initialWeight"),
    "connectionDetails": (*_VAULT, "VAULT_BACKEND_PATH", "VAULT_CACERT"),
    "limits": ("memory",),
    "requests": ("memory",),
    "muteHealthWarning": ("OSD_DOWN",),
    "parameters": ("compression_algorithm", "min_size", "pg_num", "target_size_ratio"),
    "selectors": ("public",),
    **dict.fromkeys(("cephConfig", "cephConfigFromSecret"), ("global",)),
    **dict.fromkeys(("rgwConfig", "rgwCommandFlags", "rgwConfigFromSecret"), ("rgw_ldap_binddn",)),
}
_BY_DAEMON = ("annotations", "labels", "placement", "priorityClassNames", "resources")
_CLUSTER_KEYS = {
    **{f"spec.{name}": ("mgr",) for name in _BY_DAEMON},
    **dict.fromkeys(("livenessProbe", "startupProbe"), ("mgr",)),
}
_REQUIREMENT = {"key": "some", "operator": "NotIn", "values": ["some"]}
_SELECTOR = {"matchLabels": {"app": "some"}}
_POD_TERM = {"topologyKey": "kubernetes.io/hostname", "labelSelector": _SELECTOR}
_SECRET_KEY = {"name": "some", "key": "some"}
_VOLUME = {"spec": {"volumeMode": "Block", "resources": {"requests": {"storage": "10Gi"}}}}
_KEY_STORE = {
    "connectionDetails": {**_VAULT, "VAULT_SECRET_ENGINE": "transit"},
    "tokenSecretName": "some",
}
# Valid content for the sections on the way to a field, by the end of their path. `[]` is an element
# of a list, and a leading `/` makes it a whole path.
_SAMPLES = {
    "matchExpressions[]": _REQUIREMENT,
    "matchFields[]": {**_REQUIREMENT, "key": "metadata.name"},
    "tolerations[]": {"key": "some", "operator": "Equal"},
    "topologySpreadConstraints[]": {
        **_POD_TERM,
        "maxSkew": 1,
        "whenUnsatisfiable": "ScheduleAnyway",
    },
    "podAffinityTerm": _POD_TERM,
    "podAffinity.requiredDuringSchedulingIgnoredDuringExecution[]": _POD_TERM,
    "podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution[]": _POD_TERM,
    "memory": "4Gi",
    "/spec.dashboard": {"enabled": True},
    "readAffinity": {"enabled": True},
    "modules[]": {"name": "balancer", "enabled": True},
    "stretchCluster": {"zones": [{"name": "a"}, {"name": "b"}, {"name": "c", "arbiter": True}]},
    "mon.zones": [{"name": "a"}, {"name": "b"}, {"name": "c"}],
    "devices[]": {"name": "sdb"},
    "nodes[]": {"name": "store-a"},
    "storageClassDeviceSets[]": {"name": "set", "count": 1, "volumeClaimTemplates": [_VOLUME]},
    "volumeClaimTemplates[]": _VOLUME,
    "keys[]": {"accessKeyRef": _SECRET_KEY, "secretKeyRef": _SECRET_KEY},
    "kafka": {
        "uri": "kafka://TEXT",
        "useSSL": True,
        "userSecretRef": _SECRET_KEY,
        "passwordSecretRef": _SECRET_KEY,
    },
    "amqp": {"uri": "amqp://broker.example/TEXT", "exchange": "some"},
    "exports[]": {"filesystemName": "files", "pseudoPath": "/TEXT", "path": "/TEXT"},
    "security.kms": _KEY_STORE,
    "security.s3": _KEY_STORE,
    "keystone": {
        "url": "https://keystone.example/TEXT",
        "acceptedRoles": ["some"],
        "serviceUserSecretName": "some",
    },
    "pull": {"endpoint": "http://peer.example/TEXT"},
    "customEndpoints[]": "http://zone.example/TEXT",
    "caps.osd": "allow rw pool=TEXT",
    "ceph-orchestrator/keyring-path": "/etc/ceph/TEXT.keyring",
    "floatingMon": {"name": "c", "configmapName": "some"},
    "volumeSource": {"secret": {"secretName": "some", "items": [{"key": "some", "path": "some"}]}},
    "rgwConfigFromSecret.rgw_ldap_binddn": _SECRET_KEY,
    "sharedPools": {"metadataPoolName": "images", "dataPoolName": "images"},
    "poolPlacements[]": {"name": "some", "metadataPoolName": "images", "dataPoolName": "images"},
    "storageClasses[]": {"name": "COLD", "dataPoolName": "images"},
    "hybridStorage": {"primaryDeviceClass": "ssd", "secondaryDeviceClass": "hdd"},
    "mirroring": {"enabled": True, "mode": "image"},
    "snapshotSchedules[]": {"interval": "1h"},
    "probe": {"timeoutSeconds": 5},
    "httpGet": {"port": 80, "path": "/TEXT"},
}
# Samples that differ for one kind.
_OWN_SAMPLES = {
    "CephBlockPoolRadosNamespace": {"mirroring": {"mode": "image"}},
    "CephFilesystem": {"/spec.mirroring": {"enabled": True}},
    "CephObjectStore": {"readAffinity": {"type": "localize"}},
}
_ONLY_WITH = {
    "CephBucketTopic": {"endpoint.amqp": {"endpoint": {}}, "endpoint.kafka": {"endpoint": {}}},
    "CephObjectStore": {
        start: {"gateway": {"securePort": 443, "sslCertificateRef": "some"}}
        for start in ("gateway.sslCertificateRef", "security.cipher", "security.tlsGroups")
    },
    "CephFilesystem": {
        "preservePoolNames": {
            "metadataPool": {**_POOL, "name": "first"},
            "dataPools": [{**_POOL, "name": "second"}],
        }
    },
    "CephObjectStoreUser": {"defaultStorageClass": {"defaultPlacement": "default-placement"}},
    "CephObjectZone": {"sharedPools": {"metadataPool": {}, "dataPool": {}}},
    CLUSTER: {
        "storage.nodes": {"storage": {"useAllNodes": False}},
        "mon.failureDomainLabel": {"mon": {"zones": _SAMPLES["mon.zones"]}},
    },
}
"""Sections that replace those of `SPECS`, for the fields that begin with a key."""
_BESIDE = {
    "ceph-orchestrator/keyring-path": {"ceph-orchestrator/keyring-hosts": "store-a"},
    "ceph-orchestrator/virtual-hosts": {"ceph-orchestrator/virtual-address": "192.0.2.99/24"},
}
"""The annotations without which another has no effect."""


def valid_manifest(kind: str, name: str) -> dict:
    """Return a valid manifest of this kind. It may still hold the placeholder `PLACEHOLDER`."""
    metadata = {"name": name, "namespace": NAMESPACE, "uid": f"{name:0<8}".encode().hex()}
    spec = SPECS[kind]
    if (kind, name) == _CLAIM:
        metadata["labels"] = {
            f"bucket-notification-{wanted}": wanted for wanted in (ODD_NAME, VALID_NAME)
        }
    elif name == VALID_NAME:
        spec = {**spec, **_APART.get(kind, {})}
    head = {"apiVersion": KINDS_BY_NAME[kind].api_version, "kind": kind}
    return {**head, "metadata": metadata, "spec": spec}


_APART = {"CephObjectStore": {"gateway": {"port": 81}}}
"""What the sound object must not share with the odd one."""


def manifest_for_field(kind: str, field: str) -> dict:
    """Return the object in which this field has an effect."""
    whole = valid_manifest(kind, ODD_NAME)
    whole["metadata"]["annotations"] = _BESIDE.get(field.rpartition(".")[2], {})
    for start, sections in _ONLY_WITH.get(kind, {}).items():
        whole["spec"] = whole["spec"] | (sections if field.startswith(f"spec.{start}") else {})
    for pattern, shape in _SHAPES.items():
        if re.search(pattern, field):
            section = field.split(".")[1]
            pools = {"dataPools": [_POOL, shape]} if "[]" in section else {section: shape}
            whole["spec"] = shape if kind == "CephBlockPool" else whole["spec"] | pools
            break
    return whole


def supporting_manifests(kind: str) -> list[dict]:
    """Return what the odd object needs, and last the sound one."""
    sound = valid_manifest("CephClient" if kind in _SINGLE else kind, VALID_NAME)
    return [*(valid_manifest(*needed) for needed in _NEEDS.get(kind, ())), sound]


@cache
def schema_of_kind(kind: str) -> Schema:
    """Return the schema of a kind's metadata and spec, with its keys and samples."""
    spec = KINDS_BY_NAME[kind].spec.model_json_schema(by_alias=True)
    fields = Metadata.model_json_schema(by_alias=True)["properties"]
    written = {name: fields[name] for name in ("annotations", "labels", "name", "namespace")}
    parts = {"metadata": {"type": "object", "properties": written}, "spec": spec}
    root = {"type": "object", "properties": parts, "$defs": spec.get("$defs", {})}
    keys = {**_KEYS, **(_CLUSTER_KEYS if kind == CLUSTER else {})}
    ours = {"/metadata.annotations": ANNOTATIONS[kind]} if kind in ANNOTATIONS else {}
    return Schema(root, keys | ours, _SAMPLES | _OWN_SAMPLES.get(kind, {}))


_PROGRAMS = ("ceph-mds", "radosgw", "radosgw-admin", "ganesha.nfsd", "rbd-mirror", "cephfs-mirror")
_PROGRAMS += (*facts.CEPH_PROGRAMS, "ceph", "rbd", "ceph-crash", "ceph-exporter")
_SECRET = dict.fromkeys(("some", "token", "cert", "key", "tls.crt", "tls.key"), "sha256:0")


def _with_hosts(cluster_facts: Facts, platform: Platform, **fields: object) -> Facts:
    """Return the facts with Ceph, the Secret `some` and these fields on every host."""
    fields |= {"binaries": _PROGRAMS, "ceph_version": "20.2.4", "secrets": {"some": _SECRET}}
    is_node = platform is Platform.KUBERNETES
    fields |= {"claims": ()} if is_node else {}
    hosts = (replace(host, pods=is_node, **fields) for host in cluster_facts.hosts.values())
    return facts.with_changes(cluster_facts, *hosts)


@cache
def empty_host_facts(platform: Platform) -> Facts:
    """Return the facts of three hosts that have an empty disk and no cluster."""
    empty = facts.empty_hosts("store-a", "store-b", "store-c")
    return _with_hosts(empty, platform, devices=(facts.disk("sdb"),))


@cache
def running_cluster_facts(platform: Platform, topic_record: str = "") -> Facts:
    """Return a healthy cluster that has what `_NEEDS` names."""
    owners = {
        "CephObjectStore=objects": (".rgw.root", *zone_pools.pool_names("objects")),
        "CephFilesystem=files": ("files-metadata", "files-data0"),
        "CephBlockPool=images": ("images",),
    }
    named = [(name, owner) for owner, names in owners.items() for name in names]
    pools = [Pool(id=1, name=name, rule=name, owner=owner) for name, owner in named]
    healthy = facts.healthy_cluster()
    osds = [
        Osd(
            id=number, uuid=facts.osd_uuid(number), up=True, in_=True, host=host, device_class="hdd"
        )
        for number, host in enumerate(healthy.hosts)
    ]
    binding = {"store": "objects", "bucket": "b", "user": "u", "storage_class": "buckets"}
    uid = valid_manifest(*_CLAIM)["metadata"]["uid"]
    view = facts.ceph_state(
        osds=tuple(osds),
        crush_hosts={host: {"root": "default"} for host in healthy.hosts},
        pools=tuple(pools),
        pg_limit=100_000,
        filesystems=(
            Filesystem(name="files", metadata_pool="files-metadata", data_pools=("files-data0",)),
        ),
        intents={},
        auth=(AuthEntity(entity="client.admin", caps={}),),
        # The orchestrator's records in the mons' store of what it has created.
        made={
            f"ObjectBucketClaim/{NAMESPACE}/uploads": json.dumps(
                {**binding, "ready": True, "uid": uid}
            ),
            f"CephBucketTopic/objects/{NAMESPACE}/hook": f"{topic_record}-1",
        },
    )
    if platform is Platform.KUBERNETES:  # users, buckets and topics wait until the store answers
        healthy = facts.with_extra_daemons(healthy, facts.gateway_pods("objects"))
    return _with_hosts(replace(healthy, cluster=view), platform)
