"""Reading and planning take work in proportion to the number of objects, for every kind.

The tests count the lines of Python that run, so the load of the machine does not matter.

`made` has our markers in the mons of what we created. Most are
`<hash of the settings>-<id of a pool or filesystem>`; the hash `old` makes the resource outdated.
`pods` means Kubernetes.
"""

import gc
import json
import sys
from collections import Counter
from contextlib import suppress
from dataclasses import replace

import pytest

from orchestrator.kinds import all_resources, leaving, states
from orchestrator.kinds.clients import keyrings
from orchestrator.kinds.table import CHILDREN
from orchestrator.model.facts import (
    AuthEntity,
    CrushRule,
    Filesystem,
    Keyring,
    Pool,
    Setting,
    UserSecret,
)
from orchestrator.model.manifest import Platform, SpecError, parse_files
from orchestrator.model.objects import Objects
from tests.fakes import facts
from tests.fakes.commands import CLUSTER_MANIFEST

FEW = 10
MANY = 40
KINDS = {kind.name: kind for kind in CHILDREN}
POOL = {"replicated": {"size": 3}}
POOLS = {"metadataPool": POOL, "dataPool": POOL}
SPECS = {  # NAME stands for the name that one object of each kind has
    "CephBlockPool": {**POOL, "mirroring": {"enabled": True, "mode": "image"}},
    "CephBlockPoolRadosNamespace": {"blockPoolName": "NAME", "mirroring": {"mode": "image"}},
    "CephBucketNotification": {"topic": "NAME"},
    "CephBucketTopic": {
        "objectStoreName": "n0",
        "objectStoreNamespace": "rook-ceph",
        "endpoint": {"http": {"uri": "http://hook.example"}},
    },
    "CephCOSIDriver": {},
    "CephClient": {"caps": {"mon": "profile rbd"}},
    "CephFilesystem": {
        "metadataPool": POOL,
        "dataPools": [POOL],
        "metadataServer": {"activeCount": 1},
    },
    "CephFilesystemMirror": {},
    "CephFilesystemSubVolumeGroup": {"filesystemName": "NAME"},
    "CephNFS": {"server": {"active": 1}},
    "CephNVMeOFGateway": {"pool": "NAME", "group": "NAME", "instances": 1, "image": "nvmeof:1"},
    "CephObjectRealm": {},
    "CephObjectStore": {**POOLS, "gateway": {"port": 80}},
    "CephObjectStoreAccount": {"store": "n0"},
    "CephObjectStoreUser": {"store": "n0", "accountRef": {"name": "NAME"}},
    "CephObjectZone": {**POOLS, "zoneGroup": "site-NAME"},
    "CephObjectZoneGroup": {"realm": "site-NAME"},
    "CephRBDMirror": {"count": 1},
    "ObjectBucketClaim": {"bucketName": "bucket-NAME", "storageClassName": "buckets"},
}
MULTISITE_KINDS = ("CephObjectRealm", "CephObjectZoneGroup", "CephObjectZone")
STORAGE_CLASS = """
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: buckets}
provisioner: rook-ceph.ceph.rook.io/bucket
parameters: {objectStoreName: n0, objectStoreNamespace: rook-ceph}
"""


def lines_run(work):
    """Call `work`, and return how often each line ran, by file, function and line number."""
    counts = Counter()
    earlier_trace = sys.gettrace()

    def count(frame, _event, _argument):
        counts[frame.f_code.co_filename, frame.f_code.co_qualname, frame.f_lineno] += 1
        return count

    # The collector would run the finalizers of earlier tests, and their lines would count.
    gc.disable()
    sys.settrace(count)
    try:
        work()
    finally:
        sys.settrace(earlier_trace)
        gc.enable()
    return counts


def superlinear_lines(prepare):
    """Return the lines whose count grows more than twice as fast as the input."""
    few = lines_run(prepare(FEW))
    many = lines_run(prepare(MANY))
    return sorted(line for line in many if many[line] > 2 * MANY / FEW * max(few[line], FEW))


def manifest_files(number, single=()):
    """Return manifests by file name: `number` of each kind, but one of the kinds in `single`."""
    texts = {"cluster.yaml": CLUSTER_MANIFEST, "class.yaml": STORAGE_CLASS}
    for kind in CHILDREN:
        metadata = {
            "name": "site-NAME" if kind.name in MULTISITE_KINDS else "NAME",
            "namespace": "rook-ceph",
            "uid": "0123456789abcdef" if kind.name.endswith("Account") else f"{kind.name}-NAME",
            "annotations": {keyrings.HOSTS: "store-a"},
            "labels": {"bucket-notification-NAME": "NAME"},
        }
        head = {"apiVersion": kind.api_version, "kind": kind.name, "metadata": metadata}
        text = json.dumps({**head, "spec": SPECS[kind.name]})
        numbers = range(1 if kind.name in single else number)
        texts |= {f"{kind.name}-{n}.json": text.replace("NAME", f"n{n}") for n in numbers}
    return texts


def cluster_with(number):
    """Return a cluster that has this many objects of each kind, with other settings."""
    names = [f"n{index}" for index in range(number)]
    pools = [Pool(id=1, name=".rgw.root")]
    made = {}
    for name in names:
        pools += [
            Pool(id=1, name=name, rule=name, owner=f"CephBlockPool={name}"),
            Pool(id=1, name=f"{name}.rgw.meta", owner=f"CephObjectStore={name}"),
            Pool(id=1, name=f"{name}-metadata", owner=f"CephFilesystem={name}"),
            Pool(id=1, name=f"{name}-data0", owner=f"CephFilesystem={name}"),
        ]
        binding = {"store": "n0", "bucket": f"bucket-{name}", "user": name, "ready": True}
        made |= {
            f"CephBlockPoolRadosNamespace/{name}/{name}": "1",
            f"CephBucketNotification/n0/rook-ceph/{name}/{name}/bucket-{name}": "old-1",
            f"CephBucketTopic/n0/rook-ceph/{name}": "old:n0-1",
            f"CephFilesystemSubVolumeGroup/{name}/{name}": "old-0",
            f"CephObjectRealm/site-{name}": "old-1",
            f"CephObjectStoreAccount/n0/{name}": "old/RGW1/root-1",
            f"CephObjectStoreUser/n0/{name}": "old-1",
            f"CephObjectZone/site-{name}": f"old/site-{name}/site-{name}/old-1",
            f"CephObjectZoneGroup/site-{name}": f"made/site-{name}-1",
            f"ObjectBucketClaim/rook-ceph/{name}": json.dumps(
                {**binding, "storage_class": "buckets"}
            ),
        }
    return facts.ceph_state(
        pools=tuple(pools),
        made=made,
        crush_rules=tuple(CrushRule(name=name, failure_domain="osd") for name in names),
        intents={},
        filesystems=tuple(
            Filesystem(name=name, metadata_pool=f"{name}-metadata", data_pools=(f"{name}-data0",))
            for name in names
        ),
        auth=tuple(AuthEntity(entity=f"client.{name}", caps={}) for name in ("admin", *names)),
        config=(Setting(section="global", name="mon_max_pg_per_osd", value="1000000"),),
    )


def facts_with_objects(number, *, pods):
    """Return the facts of hosts and a cluster that already have this many objects of each kind."""
    host_fields = {
        "pods": pods,
        "binaries": (*facts.CEPH_PROGRAMS, "radosgw", "radosgw-admin", "ceph-mds", "ganesha.nfsd"),
        "keyrings": tuple(Keyring(path=f"/etc/ceph/{index}") for index in range(number)),
        "user_secrets": tuple(
            UserSecret(name=f"n{index}", owner=f"CephClient-n{index}") for index in range(number)
        ),
    }
    hosts = (replace(host, **host_fields) for host in facts.healthy_cluster().hosts.values())
    return facts.with_changes(facts.healthy_cluster(), *hosts, cluster=cluster_with(number))


def test_reading():
    """In each test, `prepare(number)` builds the input and returns the function to measure."""

    def prepare(number):
        texts = manifest_files(number)
        return lambda: parse_files(texts, source="all", kinds=CHILDREN)

    assert superlinear_lines(prepare) == []


@pytest.mark.parametrize("entry", [{"nmae": "a"}, {"deviceFilter": 1}, {"deviceFilter": "^sd"}])
def test_reading_a_long_list_with_or_without_mistakes(entry):
    def read(number):
        nodes = [{"name": f"n{index}", **entry} for index in range(number)]
        spec = {"storage": {"nodes": nodes}, **{f"x{index:03}": 1 for index in range(number)}}
        text = f"{CLUSTER_MANIFEST.partition('spec:')[0]}spec: {json.dumps(spec)}"
        with suppress(SpecError):
            parse_files({"a": text}, source="a")

    assert superlinear_lines(lambda number: lambda: read(number)) == []


@pytest.mark.parametrize("platform", Platform)
@pytest.mark.parametrize("exist", [False, True])
def test_planning(platform, exist):
    def prepare(number):
        manifest = parse_files(
            manifest_files(number), source="all", kinds=CHILDREN, platform=platform
        )
        wanted = Objects(cluster=manifest.cluster, children=manifest.children)
        cluster_facts = facts_with_objects(
            number if exist else 0, pods=platform is Platform.KUBERNETES
        )
        if platform is Platform.KUBERNETES:
            stores = (store.key.name for store in wanted.of("CephObjectStore"))
            cluster_facts = facts.with_extra_daemons(
                cluster_facts, *map(facts.gateway_pods, stores)
            )

        def work():
            plans = dict(
                zip(KINDS, all_resources.plan_each_kind(wanted, cluster_facts), strict=True)
            )
            for kind in ("CephBucketTopic", "CephObjectStoreUser", "ObjectBucketClaim"):
                assert len(plans[kind].changes) >= number, plans[kind].blocked[:1]
            leaving.deletable_resources(wanted, cluster_facts)
            for child in wanted.children:
                states.status_fields(KINDS[child.key.kind], child, cluster_facts)

        return work

    assert superlinear_lines(prepare) == []


def test_the_status_of_many_objects_that_are_not_ready():
    """A cluster has few objects with daemons or sites."""
    single = {*MULTISITE_KINDS, "CephFilesystem", "CephObjectStore", "CephNFS", "CephNVMeOFGateway"}
    single |= {"CephCOSIDriver", "CephFilesystemMirror", "CephRBDMirror"}

    def prepare(number):
        manifest = parse_files(manifest_files(number, single), source="all", kinds=CHILDREN)
        wanted = Objects(cluster=manifest.cluster, children=manifest.children)
        cluster_facts = facts_with_objects(number, pods=True)
        cluster_facts = replace(
            cluster_facts,
            cluster=replace(
                cluster_facts.cluster, filesystems=cluster_facts.cluster.filesystems[:1]
            ),
        )

        def work():
            plans = all_resources.plan_each_kind(wanted, cluster_facts)
            plan_by_key = all_resources.by_object(plans, wanted)
            for child in wanted.children:
                kind = KINDS[child.key.kind]
                states.compute_after_run(kind, child, plan_by_key[child.key], cluster_facts, ())

        return work

    assert superlinear_lines(prepare) == []
