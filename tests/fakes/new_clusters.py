"""Manifests as documents, and empty hosts on which a new cluster with every daemon is possible."""

from dataclasses import replace

import yaml

from orchestrator.kinds.table import CHILDREN
from orchestrator.model.facts import DaemonType, Facts
from orchestrator.model.manifest import Platform, parse_manifest
from orchestrator.model.objects import Objects
from orchestrator.reconcile import planner
from tests.fakes import facts
from tests.laws.cases import make_manifest, merge_patched

HOST_NAMES = ("store-a", "store-b", "store-c")
THREE_REPLICAS = {"replicated": {"size": 3}}
PROGRAMS = ("ceph", "ceph-volume", *(kind.traits.program for kind in DaemonType))


def with_annotations(manifest, **annotations):
    """Return the manifest with annotations: `keep_name` becomes `ceph-orchestrator/keep-name`."""
    named = {f"ceph-orchestrator/{key.replace('_', '-')}": annotations[key] for key in annotations}
    return merge_patched(manifest, {"metadata": {"annotations": named}})


def cluster_manifest(**spec):
    usual = {
        "dataDirHostPath": "/var/lib/rook",
        "mgr": {"count": 2},
        "storage": {"useAllNodes": True, "useAllDevices": True},
    }
    return make_manifest("CephCluster", "test", **(usual | spec))


def pool_manifest(name="images", **spec):
    return make_manifest("CephBlockPool", name, **(spec or THREE_REPLICAS))


def store_manifest(name="s3", **gateway):
    gateway = {"port": 8080, "instances": 2} | gateway
    return make_manifest(
        "CephObjectStore",
        name,
        metadataPool=THREE_REPLICAS,
        dataPool=THREE_REPLICAS,
        gateway=gateway,
    )


def filesystem_manifest(**spec):
    usual = {
        "metadataPool": THREE_REPLICAS,
        "dataPools": [THREE_REPLICAS],
        "metadataServer": {"activeCount": 1, "activeStandby": True},
    }
    return make_manifest("CephFilesystem", "files", **(usual | spec))


def nfs_manifest(name="shares", **server):
    return make_manifest("CephNFS", name, server={"active": 2} | server)


def parse_objects(*documents, platform=Platform.HOSTS):
    """Parse the documents into the CephCluster and its other resources."""
    text = yaml.safe_dump_all(documents)
    manifest = parse_manifest(text, source="f.yaml", kinds=CHILDREN, platform=platform)
    return Objects(cluster=manifest.cluster, children=manifest.children)


def empty_host(name, **values):
    """Return a host with all of Ceph's programs, one blank disk and no daemons."""
    usual = {"binaries": PROGRAMS, "devices": (facts.disk("sdb"),), "ceph_version": "20.2.4"}
    host = facts.host(name, **(usual | values))
    return replace(host, interfaces={host.addresses[0]: "eth0"})


def plan_new_cluster(*documents, hosts=()):
    """Return the plan that creates the cluster, by default on three empty hosts."""
    host_facts = Facts(hosts=facts.hosts_by_name(*(hosts or map(empty_host, HOST_NAMES))))
    return planner.plan(parse_objects(*documents), host_facts, planner.Memory())
