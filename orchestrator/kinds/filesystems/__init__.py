"""Defines the resource kinds CephFilesystem and CephFilesystemSubVolumeGroup.

The fields of `Kind` whose names need an explanation:

- `peer_access`: returns what another cluster needs to mirror
- `needed_by`: the kinds that depend on this one, each with the field that refers to it
"""

from orchestrator.kinds import field_effects
from orchestrator.kinds.filesystems import (
    group_removal,
    group_spec,
    groups,
    mirroring,
    planning,
    removal,
    rules,
)
from orchestrator.kinds.filesystems.spec import FilesystemSpec
from orchestrator.kinds.filesystems.status import FilesystemStatus
from orchestrator.kinds.mirroring import peers, reported
from orchestrator.model.daemons import key_generations
from orchestrator.model.manifest.kind import AGE, PHASE, Column, Kind

FILESYSTEM = Kind(
    name="CephFilesystem",
    short_names=("cephfs",),
    about="A filesystem that many clients use at the same time: its pools, and the daemons (MDS) "
    "that serve it.",
    spec=FilesystemSpec,
    status=FilesystemStatus,
    columns=(
        Column(
            "ActiveMDS",
            ".spec.metadataServer.activeCount",
            "How many MDS are wanted that are active",
            type="integer",
        ),
        AGE,
        PHASE,
    ),
    error_rules=rules.ERROR_RULES,
    warnings=rules.WARNINGS,
    check_against_cluster=rules.check_against_cluster,
    supported_fields=field_effects.FILESYSTEM,
    default_status={"cephx": {"daemon": {"keyGeneration": 1}}},
    plan=planning.plan,
    status_fields=lambda child, facts: {
        **key_generations.daemon_status(facts, "mds"),
        **mirroring.status_fields(child, facts),
    },
    needed_secrets=peers.secret_names,
    peer_access=mirroring.peer_access,
    polled_fields=(*reported.FIELDS, "info"),
    poll_seconds=mirroring.poll_seconds,
    replication_states=mirroring.replication,
    remove=removal.plan,
    created_objects=removal.created_filesystems,
    needed_by={"CephFilesystemSubVolumeGroup": "filesystemName"},
)

SUB_VOLUME_GROUP = Kind(
    name="CephFilesystemSubVolumeGroup",
    short_names=("cephfssvg", "cephsvg"),
    about="A group of directories in a filesystem, in which volumes of applications are made. It "
    "can have a quota.",
    spec=group_spec.GroupSpec,
    status=group_spec.GroupStatus,
    columns=(
        PHASE,
        Column("Filesystem", ".spec.filesystemName", "The name of the CephFilesystem"),
        Column("Quota", ".spec.quota"),
        Column("Pinning", ".status.info.pinning", wide=True),
        AGE,
    ),
    error_rules=group_spec.ERROR_RULES,
    supported_fields=field_effects.SUB_VOLUME_GROUP,
    immutable=("clusterID", "csiMetadataRadosNamespace", "filesystemName", "name"),
    plan=groups.plan,
    remove=group_removal.plan,
    created_objects=group_removal.created_groups,
    name_in_ceph=group_removal.qualified_name,
    status_fields=groups.status_fields,
    csi_profile=groups.client_profile,
)
