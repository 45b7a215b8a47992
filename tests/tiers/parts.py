"""The parts of `make test-long`, and which of them share a lab.

A part has whole files, because a long test often goes on with the cluster that a short one has
left. Only the laws are split, by kind, and files that run with several releases of Ceph.

The laws are the tests in `test_laws.py`, which run for each kind of resource. A lab is a set of
test hosts or nodes. `files("e2e", "a b")` returns `tests/e2e/test_a.py` and `tests/e2e/test_b.py`.
"""

import re
from typing import NamedTuple

from tests.tiers.table import files


class Part(NamedTuple):
    """`only` is a regular expression for the ids of its tests."""

    files: list[str]
    only: str = ""


def _e2e(names: str, only: str = "") -> Part:
    return Part(files("e2e", names), only)


def _in(folder: str, **parts: str) -> dict[str, Part]:
    """Return a part for each keyword. Its value names the part's test files in `folder`."""
    return {name.replace("_", "-"): Part(files(folder, names)) for name, names in parts.items()}


def _on_three_hosts(major: int) -> dict[str, Part]:
    """Return the parts that share the lab with this major release of Ceph."""
    parts = {
        "applications": "applications",
        "cluster": "cluster host_keys passwords pool_safety",
        "settings": "config osd_updates services spare_osds",
        "quorum": "without_quorum",  # the mons get new names
    }
    return {f"{name}-{major}": _e2e(names, rf"\[ceph{major}\b") for name, names in parts.items()}


LAW_KINDS = {
    "cluster": ("CephCluster", "CephClient"),
    "pools": ("CephBlockPool", "CephBlockPoolRadosNamespace"),
    "files": ("CephFilesystem", "CephFilesystemSubVolumeGroup", "CephNFS"),
    "daemons": ("CephRBDMirror", "CephFilesystemMirror", "CephCOSIDriver", "CephNVMeOFGateway"),
    "stores": ("CephObjectStore", "CephObjectStoreUser", "CephObjectStoreAccount"),
    "buckets": ("ObjectBucketClaim", "CephBucketTopic", "CephBucketNotification"),
    "sites": ("CephObjectRealm", "CephObjectZoneGroup", "CephObjectZone"),
}


def _laws(prefix: str, folder: str) -> dict[str, Part]:
    return {
        f"{prefix}-{name}": Part(files(folder, "laws"), rf"\[({'|'.join(kinds)})-")
        for name, kinds in LAW_KINDS.items()
    }


SHARED = {
    "nodes": {
        **_in(
            "kubernetes",
            k8s_cluster="birth backups beside cluster docs hotplug",  # it needs empty nodes
            k8s_mending="leadership mending monitoring",
            k8s_applications="alerts nfs resources workloads",
            k8s_buckets="buckets notifications sites",
            k8s_mirroring="mirror_daemons mirroring peers",
            k8s_daily="daily published",
            k8s_stores="stores",
            k8s_overlaps="overlaps",
            k8s_orch="orch",
        ),
        **_laws("k8s-laws", "kubernetes"),
        **_in(
            "kubernetes",
            k8s_outages="failover outage",
            k8s_keys_and_disks="with_new_keys worn_out",  # it takes a node away
        ),
    },
    "small": {
        **_in(
            "e2e/small",
            backups="backups next_start",
            buckets="bucket_options buckets notifications repeated_commands",
            mirroring="mirror_daemons mirroring mirroring_faults",
            nfs="nfs",
            sites="sites",
            stores="gateway_options published secrets stores",
        ),
        **_laws("laws", "e2e/small"),
    },
    "production": _in(
        "e2e/production",
        daily="commands init",
        addons="monitoring orch",
        addresses="virtual_addresses",
        nfs_address="virtual_nfs",
        alerts="alerts grafana",
    ),
    "ceph-20": _on_three_hosts(20),
    "ceph-16": _on_three_hosts(16),
}
"""The parts of each shared lab, in the order in which they run."""

# The parts that each need a lab of their own, or none.
ALONE = {
    **_in(
        "e2e",
        cephadm="cephadm",
        docker="docker",
        first_day="first_day first_plan",
        server_disks="server_disks",
        upgrades="packages upgrades",
        adoption="adoption",
        adopted_disks="adopted_replacement adoption_volumes",
        runtimes="adopted_containers runtimes",
        collection="by_hand inventory_order molecule",
        demo="demo docs",
        disks="bluestore_growth crush_root disks moves refusals",
        volumes="shared_database volumes",
        retirement="retirement",
        faults="faults",
        power_cuts="interruption",
        killed_runs="killed_runs",
        trust="trust",
        keys="keys",
        mons="messengers mons",
        networks="networks slow_hosts",
        jump="jump_host",
        twenty_hosts="twenty_hosts",
        stretch="stretch wide_restarts",
        forecasts="wide_moves",
        gentle="gentle",
        lives="lives",
        overlaps="overlaps",
        audit="audit",
        audit_by_hand="audit_capacity audit_remedies erasure_codes",
        watch="watch",
        terms="terms",
        rebuild="rebuild",
        leftovers="leftovers",
        dist="dist",
        shared_conf="shared_conf",
        recovery_encrypted="recovery_encrypted",
    ),
    **{
        f"volume-shapes-{major}": _e2e("volume_shapes", f"release{major}") for major in (16, 18, 20)
    },
    **{f"clients-{major}": _e2e("clients", rf"\[ceph{major}\b") for major in (16, 20)},
    **{f"recovery-{major}": _e2e("recovery", f"release{major}") for major in (16, 20)},
    **_in(  # these replace or destroy the example's cluster, or have other nodes
        "kubernetes",
        k8s_claims="claim_examples claims",
        k8s_connect="connect",
        k8s_csi="csi",
        k8s_encryption="encryption",
        k8s_image="make_image",
        k8s_leftovers="leftovers",
        k8s_migration="migration",
        k8s_molecule="molecule",
        k8s_namespaces="other_namespace",
        k8s_plugin="plugin",
        k8s_rook="rook_made",
        k8s_stretch="stretch",
        k8s_deletion="second_cluster teardown",
        k8s_terms="terms",
        k8s_upgrades="upgrade",
    ),
    "k8s-accidents": Part(files("kubernetes", "accidents")),
    "k8s-recovery": Part(files("kubernetes", "recovery"), "::(?!.*are_rebuilt)"),
    "k8s-rebuild": Part(files("kubernetes", "recovery"), "are_rebuilt"),
    "tenants": Part(files("integration/apiserver", "bad_objects large_objects")),
    "foreign-text": Part(
        [*files("properties/foreign_text", "facts manifests"), *files("integration", "ceph_conf")]
    ),
    "fields": Part(files("properties", "no_field_is_dropped")),
    "simulation": Part(files("simulation", "broken_clusters honesty lives terms")),
    "without-ceph": Part(
        [
            *files("integration", "key_stores sops"),
            *files("integration/apiserver", "validate"),
            *files("integration/apiserver", "indirect_deletions next_pods"),
            *files("kubernetes", "chart_drivers control_plane deploy objects pruner rights"),
            *files("kubernetes", "service_monitors services_play spare_osds"),
            *files("packaging", "collection floors readme sanity"),
        ]
    ),
}

LABS = SHARED | {name: {name: part} for name, part in ALONE.items()}
PARTS = {name: part for shared in LABS.values() for name, part in shared.items()}


def has(name: str, test: str) -> bool:
    """Return whether the part has the test with this id."""
    part = PARTS[name]
    return test.partition("::")[0] in part.files and bool(re.search(part.only, test))


def of(test: str) -> str:
    """Return the name of the part that has the test with this id."""
    return next(name for name in PARTS if has(name, test))


def named(word: str) -> list[str]:
    """Return the part of this name, or else all that begin with it, as `laws` or `k8s`."""
    if word == "all":
        return list(PARTS)
    return [word] if word in PARTS else [name for name in PARTS if name.startswith(f"{word}-")]
