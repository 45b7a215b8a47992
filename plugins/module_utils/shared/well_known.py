"""Fixed names that the orchestrator and the Ansible modules share. Most come from Rook."""

from __future__ import annotations

# Secrets and ConfigMaps.
MON_SECRET = "rook-ceph-mon"  # noqa: S105 - the name of an object
MON_ENDPOINTS = "rook-ceph-mon-endpoints"
OPERATOR_CREDENTIALS = "rook-ceph-operator-creds"
"""The Secret with the Ceph user and key for an external cluster.

Only older imports of an external cluster use this Secret.
"""
CONFIG_OVERRIDE = "rook-config-override"
DASHBOARD_SECRET = "rook-ceph-dashboard-password"  # noqa: S105 - the name of an object
DISK_SCAN_APP = "ceph-orchestrator-devices"
"""The label `app` of the ConfigMaps that cache the disk scan of each node."""
DETECT_VERSION = "rook-ceph-detect-version"
"""The ConfigMap with the output of `ceph --version` from an image."""
PDB_STATE = "rook-ceph-pdbstatemap"
OSD_ENVIRONMENT = {"configMapRef": {"name": "rook-ceph-osd-env-override", "optional": True}}
"""Rook's ConfigMap with environment variables for OSDs and for the Jobs that prepare them."""

# Labels, annotations and finalizers.
HOSTNAME_LABEL = "kubernetes.io/hostname"
DO_NOT_RECONCILE = "ceph.rook.io/do-not-reconcile"
PROVISIONER_LABEL = "bucket-provisioner"
DIGEST_ANNOTATION = "ceph-orchestrator/digest"
"""An annotation on a bucket claim's Secret. It holds a hash of the S3 keys.

We use the hash to notice if somebody edits the keys. Rook does not write this annotation.
"""
LOSE_BUCKETS = "ceph-orchestrator/lose-buckets"
"""The annotation that lists buckets which may be deleted although no other zone has a copy."""
DELETION_ANNOTATION = "ceph-orchestrator/deletion"
"""The annotation with which a user chooses whether a deleted object's data is preserved."""
REPLACE_OSD = "osd.rook.io/replace"
DISASTER_PROTECTION = "ceph.rook.io/disaster-protection"

# Keys and values of manifests.
REQUIRED_AFFINITY = "requiredDuringSchedulingIgnoredDuringExecution"
PREFERRED_AFFINITY = "preferredDuringSchedulingIgnoredDuringExecution"
NFS_PORT = 2049
RGW_MOUNTS = "/var/rgw"
BUCKET_VERSIONING = "bucketVersioning"
BUCKET_LOCK = "bucketObjectLock"
BUCKET_RETENTION = "bucketDefaultRetention"
LOG_PERIODS = {"1h": "hourly", "24h": "daily", "1d": "daily", "": "daily"}
"""Maps each log rotation period that Rook accepts to the matching logrotate keyword."""

# Values in the facts that say who manages another cluster, or a shared ceph.conf, on a host.
ANOTHER_NAME = "another name"
PROXMOX = "proxmox"

# Environment variables of Ansible's processes.
IN_PROCESS = "CEPH_ORCHESTRATOR_IN_PROCESS"
"""This environment variable makes local modules run inside Ansible's process, which is faster."""
COMMAND_SECONDS = "CEPH_ORCHESTRATOR_COMMAND_SECONDS"
"""The environment variable that gives our Ansible modules the timeout for a Ceph command."""

SHUT_DOWN = "orchestrator.ceph.io/shut-down"
"""The annotation of a CephCluster that is shut down. Its value says by whom, and when."""

NFS_METRICS_PORT = 9587
"""The port that the Service of an NFS server has for metrics, as in Rook."""

RGW_POD_PORT = 8080
"""The HTTP port of an RGW in the pod network, as in Rook. Its Service has `gateway.port`."""

PROMETHEUS_RULES = ("/etc/prometheus/ceph/*.yml", "/etc/ceph-orchestrator/prometheus/*.rules.yml")
"""The rule files that Prometheus reads on a host: those of Ceph's package, ours and the admin's."""
