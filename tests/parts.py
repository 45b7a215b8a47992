"""The parts of `make test-long`. `python -m tests.parts NAME` prints pytest's arguments for one.

A part has whole files, in the order of a whole run, because a long test often goes on with the
cluster that a short one has left. Only the laws are split, by kind, and a few long files.
"""

import sys


def _files(folder: str, names: str) -> list[str]:
    return sorted(f"tests/{folder}/test_{name}.py" for name in names.split())


FILES = {
    "adoption": _files("e2e", "adoption"),
    "adopted-disks": _files("e2e", "adopted_replacement adoption_volumes"),
    "applications": _files("e2e", "applications"),
    "cephadm": _files("e2e", "cephadm"),
    "runtimes": _files("e2e", "adopted_containers runtimes"),
    "cluster": _files("e2e", "cluster passwords pool_safety"),
    "settings": _files("e2e", "config osd_updates services spare_osds"),
    "collection": _files("e2e", "by_hand inventory_order molecule"),
    "demo": _files("e2e", "demo docs"),
    "disks": _files("e2e", "bluestore_growth crush_root disks moves refusals"),
    "volumes": _files("e2e", "shared_database volumes"),
    "volume-shapes": _files("e2e", "volume_shapes"),
    "retirement": _files("e2e", "retirement"),
    "faults": _files("e2e", "faults"),
    "power-cuts": _files("e2e", "interruption"),
    "killed-runs": _files("e2e", "killed_runs"),
    "trust": _files("e2e", "trust"),
    "keys": _files("e2e", "keys"),
    "mons": _files("e2e", "messengers mons"),
    "networks": _files("e2e", "networks slow_hosts"),
    "stretch": _files("e2e", "stretch wide_restarts"),
    "forecasts": _files("e2e", "wide_moves"),
    "gentle": _files("e2e", "gentle"),
    "upgrades": _files("e2e", "packages upgrades"),
    "watch": _files("e2e", "watch without_quorum"),
    "recovery": _files("e2e", "recovery"),
    "recovery-encrypted": _files("e2e", "recovery_encrypted"),
    "daily": _files("e2e/production", "commands init"),
    "addons": _files("e2e/production", "monitoring orch"),
    "addresses": _files("e2e/production", "virtual_addresses"),
    "nfs-address": _files("e2e/production", "virtual_nfs"),
    "backups": _files("e2e/small", "backups"),
    "buckets": _files("e2e/small", "buckets notifications repeated_commands"),
    "mirroring": _files("e2e/small", "mirror_daemons mirroring mirroring_faults"),
    "nfs": _files("e2e/small", "nfs"),
    "sites": _files("e2e/small", "sites"),
    "stores": _files("e2e/small", "stores"),
    "without-ceph": [
        *_files("integration", "key_stores"),
        *_files("kubernetes", "control_plane deploy objects pruner rights service_monitors"),
        *_files("kubernetes", "chart_drivers services_play spare_osds"),
        *_files("packaging", "collection sanity"),
    ],
    "k8s-cluster": _files("kubernetes", "backups beside birth cluster docs hotplug"),
    "k8s-mending": _files("kubernetes", "leadership mending monitoring"),
    "k8s-outages": _files("kubernetes", "failover outage"),
    "k8s-applications": _files("kubernetes", "nfs resources workloads"),
    "k8s-buckets": _files("kubernetes", "buckets notifications sites"),
    "k8s-mirroring": _files("kubernetes", "mirror_daemons mirroring peers"),
    "k8s-claims": _files("kubernetes", "claim_examples claims"),
    "k8s-daily": _files("kubernetes", "daily"),
    "k8s-csi": _files("kubernetes", "csi"),
    "k8s-encryption": _files("kubernetes", "encryption"),
    "k8s-image": _files("kubernetes", "make_image"),
    "k8s-molecule": _files("kubernetes", "molecule"),
    "k8s-namespaces": _files("kubernetes", "other_namespace"),
    "k8s-plugin": _files("kubernetes", "plugin"),
    "k8s-recovery": _files("kubernetes", "recovery"),
    "k8s-rook": _files("kubernetes", "rook_made"),
    "k8s-stores": _files("kubernetes", "stores"),
    "k8s-stretch": _files("kubernetes", "stretch"),
    "k8s-deletion": _files("kubernetes", "second_cluster teardown"),
    "k8s-upgrades": _files("kubernetes", "upgrade"),
    "k8s-keys-and-disks": _files("kubernetes", "with_new_keys worn_out"),
}
LAW_FILES = {"laws": "tests/e2e/small/test_laws.py", "k8s-laws": "tests/kubernetes/test_laws.py"}
LAW_KINDS = {
    "cluster": ("CephCluster", "CephClient"),
    "pools": ("CephBlockPool", "CephBlockPoolRadosNamespace"),
    "files": ("CephFilesystem", "CephFilesystemSubVolumeGroup", "CephNFS"),
    "daemons": ("CephRBDMirror", "CephFilesystemMirror", "CephCOSIDriver", "CephNVMeOFGateway"),
    "stores": ("CephObjectStore", "CephObjectStoreUser", "CephObjectStoreAccount"),
    "buckets": ("ObjectBucketClaim", "CephBucketTopic", "CephBucketNotification"),
    "sites": ("CephObjectRealm", "CephObjectZoneGroup", "CephObjectZone"),
}
PARTS = FILES | {
    f"{prefix}-{name}": [path, "-k", " or ".join(f"[{kind}-" for kind in kinds)]
    for prefix, path in LAW_FILES.items()
    for name, kinds in LAW_KINDS.items()
}
for _name, _majors in (("volume-shapes", (16, 18, 20)), ("recovery", (16, 20))):
    _whole = PARTS.pop(_name)
    PARTS |= {f"{_name}-{major}": [*_whole, "-k", f"release{major}"] for major in _majors}
PARTS["k8s-rebuild"] = [*FILES["k8s-recovery"], "-k", "are_rebuilt"]
PARTS["k8s-recovery"] = [*FILES["k8s-recovery"], "-k", "not are_rebuilt"]


if __name__ == "__main__":
    part = " ".join(sys.argv[1:])
    if part and part not in PARTS:
        sys.exit(f"there is no part {part}; the parts are: {' '.join(PARTS)}")
    sys.stdout.writelines(f"{line}\n" for line in (PARTS[part] if part else PARTS))
