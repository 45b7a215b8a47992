"""Explains which ceph-ansible variables still have an effect after an adoption.

Only their names are shown, because their values may be secret.
"""

import re
from collections.abc import Collection, Iterator

MEANINGS = {
    r"monitor_address|(mon|mgr|osd|mds|rgw)_group_name": "still read, for new daemons",
    r"fsid|generate_fsid|cluster|cephx|containerized_deployment|monitor_.*|mon_host_v[12]"
    r"|(admin|mgr)_secret": ("not read; the running cluster tells it"),
    r"(public|cluster)_network|ip_version": "not read; see `spec.network`",
    r"ceph_conf_overrides|ceph_cluster_conf|osd_memory_target|is_hci|.*safety_factor": (
        "not read; see `spec.cephConfig` and `adopt --take-options`"
    ),
    r"(dedicated_|bluestore_wal_)?devices|lvm_volumes|osd_auto_discovery.*|block_db_size"
    r"|crush_device_class|osds_per_device|dmcrypt|osd_objectstore": "not read; see `spec.storage`",
    r"osd_crush_location|create_crush_tree": "not read; give new hosts `ceph_labels`",
    r"crush_rule.*|ceph_ec_profiles|pools|keys|user_config|openstack_.*": (
        "not read; see the CephBlockPools and CephClients"
    ),
    r"cephfs.*|mds_max_mds": "not read; see the CephFilesystem",
    r"radosgw_.*|rgw_.*": "not read; the RGWs keep their options; see the CephObjectStore",
    r"ceph_mgr_modules": "not read; see `spec.mgr.modules`",
    r"dashboard_.*": "not read; see `spec.dashboard`. Users and certificate stay",
    r"ceph_(origin|repository|mirror|stable.*|custom.*)|upgrade_ceph_packages": (
        "not read; packages stay yours until you set `ceph_packages: managed`"
    ),
    r"configure_firewall|ceph_.*_firewall_zone": "not read; set `ceph_firewall: managed`",
    r"ceph_.*_systemd_overrides|copy_admin_key|ceph_keyring_permissions|os_tuning_params|ntp_.*"
    r"|disable_transparent_hugepage|ceph_tcmalloc_.*|ceph_mgr_packages|secure_cluster.*"
    r"|virtual_ip.*|(rbd|nfs|ganesha|iscsi|haproxy|ceph_exporter)_.*"
    r"|(grafana|prometheus|alertmanager|node_exporter|ceph_nfs|ceph_rbd_mirror)_.*": (
        "not read; what they have set up stays, and new hosts do not get it"
    ),
    r"(handler_)?health_.*|.*_wait_osd_up": "not read; a restart waits until Ceph allows it",
    r"ceph_.{0,40}(docker|container)_.*": "not read; see `spec.cephVersion.image`",
}
"""Explanations of ceph-ansible variables, by name pattern. The first matching pattern is used."""


def notes(variables: Collection[str]) -> Iterator[str]:
    unexplained = set(variables)
    for pattern, meaning in MEANINGS.items():
        if names := sorted(name for name in unexplained if re.fullmatch(pattern, name)):
            unexplained.difference_update(names)
            yield f"{', '.join(f'`{name}`' for name in names)}: {meaning}"
