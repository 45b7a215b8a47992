"""Manifests as documents, and empty hosts on which a new cluster with every daemon is possible.

`document(kind, name, **spec)` builds a manifest, and `patched` applies a JSON merge patch.
"""

from dataclasses import replace

import yaml

from orchestrator.kinds.table import CHILDREN
from orchestrator.model.facts import DaemonType, Facts
from orchestrator.model.manifest import Platform, parse_manifest
from orchestrator.model.objects import Objects
from orchestrator.reconcile import planner
from tests.fakes import facts
from tests.laws.cases import document, patched

NAMES = ("store-a", "store-b", "store-c")
COPIES = {"replicated": {"size": 3}}
PROGRAMS = ("ceph", "ceph-volume", *(kind.about.program for kind in DaemonType))


def annotated(manifest, **annotations):
    """Return the manifest with annotations: `keep_name` becomes `ceph-orchestrator/keep-name`."""
    named = {f"ceph-orchestrator/{key.replace('_', '-')}": annotations[key] for key in annotations}
    return patched(manifest, {"metadata": {"annotations": named}})


def cluster(**spec):
    usual = {
        "dataDirHostPath": "/var/lib/rook",
        "mgr": {"count": 2},
        "storage": {"useAllNodes": True, "useAllDevices": True},
    }
    return document("CephCluster", "test", **(usual | spec))


def pool(name="images", **spec):
    return document("CephBlockPool", name, **(spec or COPIES))


def store(name="s3", **gateway):
    gateway = {"port": 8080, "instances": 2} | gateway
    return document("CephObjectStore", name, metadataPool=COPIES, dataPool=COPIES, gateway=gateway)


def filesystem(**spec):
    usual = {
        "metadataPool": COPIES,
        "dataPools": [COPIES],
        "metadataServer": {"activeCount": 1, "activeStandby": True},
    }
    return document("CephFilesystem", "files", **(usual | spec))


def nfs(name="shares", **server):
    return document("CephNFS", name, server={"active": 2} | server)


def objects(*documents, platform=Platform.HOSTS):
    """Parse the documents into the CephCluster and its other resources."""
    text = yaml.safe_dump_all(documents)
    manifest = parse_manifest(text, source="f.yaml", kinds=CHILDREN, platform=platform)
    return Objects(cluster=manifest.cluster, children=manifest.children)


def empty_host(name, **values):
    """Return a host with all of Ceph's programs, one blank disk and no daemons."""
    usual = {"binaries": PROGRAMS, "devices": (facts.disk("sdb"),), "ceph_version": "20.2.4"}
    host = facts.host(name, **(usual | values))
    return replace(host, interfaces={host.addresses[0]: "eth0"})


def first_plan(*documents, hosts=()):
    """Return the plan that creates the cluster, by default on three empty hosts."""
    host_facts = Facts(hosts=facts.hosts(*(hosts or map(empty_host, NAMES))))
    return planner.plan(objects(*documents), host_facts, planner.Memory())
