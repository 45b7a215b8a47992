"""Manifests of each kind that has pools, and the facts of a cluster with room for them.

A pool's `owner` is the resource for which it was created, and `stored` its bytes.
"""

from dataclasses import replace

import yaml

from orchestrator.kinds.table import CHILDREN
from orchestrator.model import manifest
from orchestrator.model.facts import CrushRule, Osd, Pool
from orchestrator.model.names import OsdId
from orchestrator.model.objects import Objects
from tests.fakes import facts

IMAGES_RULE = CrushRule(name="images", root="default", failure_domain="host")
IMAGES_POOL = Pool(
    id=1,
    name="images",
    rule="images",
    applications=("rbd",),
    stored=1024,
    owner="CephBlockPool=images",
)
POOL_NAME_BY_KIND = {
    "CephBlockPool": "images",
    "CephFilesystem": "images-metadata",
    "CephObjectStore": "images.rgw.buckets.data",
    "CephObjectZone": "images.rgw.buckets.index",
}
"""Each kind with pools, and one pool of its resource `images`."""


def objects_with_pool_settings(kind, settings, root="default"):
    """Return a cluster with the resource `images`, all of whose pools have these settings."""
    pool = {"replicated": {"size": 3}, **settings}
    both = {"metadataPool": pool, "dataPool": pool}
    specs = {
        "CephCluster": {"storage": {"config": {"crushRoot": root}}},
        "CephBlockPool": pool,
        "CephFilesystem": {
            "metadataPool": pool,
            "dataPools": [{"name": "data", **pool}],
            "metadataServer": {"activeCount": 1},
        },
        "CephObjectStore": {**both, "gateway": {"port": 80}},
        "CephObjectRealm": {},
        "CephObjectZoneGroup": {"realm": "images"},
        "CephObjectZone": {**both, "zoneGroup": "images"},
    }
    parents = ("CephObjectRealm", "CephObjectZoneGroup") if kind == "CephObjectZone" else ()
    head = {
        "apiVersion": "ceph.rook.io/v1",
        "metadata": {"name": "images", "namespace": "rook-ceph"},
    }
    text = yaml.safe_dump_all(
        {**head, "kind": name, "spec": specs[name]} for name in ("CephCluster", *parents, kind)
    )
    parsed = manifest.parse_manifest(text, source="cluster.yaml", kinds=CHILDREN)
    return Objects(cluster=parsed.cluster, children=parsed.children)


def facts_with_pools(*pools, root="default", **ceph_fields):
    """Return the facts of a cluster with these pools, and three hosts with two OSDs in `root`."""
    osds = tuple(
        Osd(
            id=OsdId(number),
            uuid=facts.osd_uuid(number),
            up=True,
            in_=True,
            host=f"store-{letter}",
            device_class="hdd",
        )
        for number, letter in enumerate("aabbcc")
    )
    usual = {
        "osds": osds,
        "crush_hosts": {osd.host: {"root": root} for osd in osds},
        "crush_rules": (IMAGES_RULE,),
        "filesystems": (),
        "made": {},
        "df": {"pools": {}},
    }
    hosts = {
        name: replace(host, binaries=(*host.binaries, "ceph-mds", "radosgw", "radosgw-admin"))
        for name, host in facts.healthy_cluster().hosts.items()
    }
    return replace(
        facts.healthy_cluster(),
        hosts=hosts,
        cluster=facts.ceph_state(pools=pools, **{**usual, **ceph_fields}),
    )
