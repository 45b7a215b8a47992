"""Lists all checks of `orchestrator audit`. Findings of equal severity are shown in this order."""

from orchestrator.audit import losses, pools, settings
from orchestrator.audit.findings import Check

_OF_POOLS = "failureDomain and replicated.size of the pool"
_MORE_COPIES = (
    "Let missing replicas recover, and add hosts if they have no place. "
    "Else give the pool more replicas, or spread them further."
)
_DISKS = "spec.storage of the CephCluster"
_IMAGE = "spec.cephVersion.image of the CephCluster"

CHECKS = (
    Check(
        name="OneLossLosesData",
        looks_for="One OSD, host or rack has too many of the replicas or chunks of a PG.",
        danger="If it does not come back, that data is gone for good.",
        remedy=_MORE_COPIES,
        field=_OF_POOLS,
        find=losses.lost_data,
    ),
    Check(
        name="OneLossEndsQuorum",
        looks_for="Without one host or rack, no majority of the mons is left.",
        danger="All clients stop until it is back.",
        remedy="Run three or five mons, each in a place of its own.",
        field="spec.mon.count and spec.placement.mon of the CephCluster",
        find=losses.lost_quorum,
    ),
    Check(
        name="OneLossStopsPool",
        looks_for="Without one OSD, host or rack, PGs have fewer replicas than `min_size`.",
        danger="A reboot or a failure stops the clients of the pool.",
        remedy=_MORE_COPIES,
        field=_OF_POOLS,
        find=losses.stopped_pools,
    ),
    Check(
        name="OneLossStopsService",
        looks_for="One host or rack has the last MDS, RGW, NFS server or proxy of a service.",
        danger="A reboot or a failure stops the clients of the service.",
        remedy="Run a second daemon elsewhere. With cephadm, raise the count in this spec.",
        field="gateway.instances, metadataServer.activeStandby or server.active",
        find=losses.stopped_services,
    ),
    Check(
        name="NoRoomToRecover",
        looks_for="The data of one OSD, host or rack would fill other OSDs past `backfillfull`.",
        danger="Recovery stops half-way, and the next failure finds replicas missing.",
        remedy="Add disks where the fullest OSDs are, or delete data.",
        field=_DISKS,
        find=losses.no_recovery_space,
    ),
    Check(
        name="TooFewCopies",
        looks_for="A pool has one or two replicas, or fewer than two coding chunks.",
        danger="A second failure during a recovery loses data.",
        remedy="Keep three replicas. Erasure-coded data must be copied to a new pool.",
        field="replicated.size or erasureCoded.codingChunks of the pool",
        find=pools.few_copies,
    ),
    Check(
        name="MinSizeTooLow",
        looks_for="`min_size` is 1, or `k` in an erasure-coded pool.",
        danger="What is written while a disk is down has no spare replica.",
        remedy="Keep three replicas, or two coding chunks, and require one more than the "
        "data needs.",
        field="parameters.min_size of the pool",
        find=pools.low_min_size,
    ),
    Check(
        name="RuleSpreadsTooLittle",
        looks_for="A rule spreads by OSD or host, though there are enough hosts or racks.",
        danger="One failure can take several replicas.",
        remedy="Give the pool a rule with the wider failure domain. That moves data.",
        field="failureDomain of the pool",
        find=pools.narrow_rule,
    ),
    Check(
        name="FlagLeftOn",
        looks_for="A flag such as `noout` or `noscrub` is set for the cluster, a part or a pool.",
        danger="Ceph does not do that part of its work, also after a failure.",
        remedy="Unset it, if no work is under way that needs it.",
        field="parameters of the pool; the other flags have no field",
        find=settings.flags,
    ),
    Check(
        name="VersionWithFault",
        looks_for="Daemons run a version with a fault that only another version cures.",
        danger="Data can be lost.",
        remedy="Upgrade.",
        field=_IMAGE,
        find=settings.faulty_version,
    ),
    Check(
        name="MixedVersions",
        looks_for="Daemons run different versions.",
        danger="Ceph is tested with mixed versions only for the time of an upgrade.",
        remedy="Finish the upgrade. With packages, restart the daemons that still run the old one.",
        field=_IMAGE,
        find=settings.mixed_versions,
    ),
    Check(
        name="UpgradeUnfinished",
        looks_for="`require_osd_release` is older than the release of all OSDs.",
        danger="New features stay off, and OSDs of a later release may refuse to start.",
        remedy="Require the release that runs.",
        field="none; `orchestrator run` does it",
        find=settings.unfinished_upgrade,
    ),
    Check(
        name="MemoryOverpromised",
        looks_for="The OSDs of a host aim at more memory than it has, or leave it under 4 GiB.",
        danger="Under load or in a recovery, the kernel kills OSDs.",
        remedy="Lower the target, or add memory.",
        field="spec.cephConfig.osd.osd_memory_target of the CephCluster",
        find=settings.memory,
    ),
    Check(
        name="CephxInsecure",
        looks_for="Cephx or its signing is off, keys are of the old type, or ids can be taken.",
        danger="Somebody in the network can act as a client or a daemon.",
        remedy="Upgrade old clients first, or they are locked out. Also correct each ceph.conf.",
        field="spec.cephConfig and spec.security.cephx of the CephCluster",
        find=settings.insecure_cephx,
    ),
    Check(
        name="CapacityLostToImbalance",
        looks_for="The fullest OSD of a device class wastes a tenth of its capacity or more.",
        danger="Writes stop while the other OSDs still have capacity.",
        remedy="Turn on the balancer. It needs enough PGs, and failure domains of like size.",
        field="spec.mgr.modules of the CephCluster, with the balancer's balancerMode",
        find=pools.imbalance,
    ),
    Check(
        name="TooFewPGs",
        looks_for="A pool has less than a third of the PGs that its data calls for.",
        danger="Its data fills OSDs unevenly, and few disks take part in a recovery.",
        remedy="Raise `pg_num`. That moves data.",
        field="parameters.pg_num of the pool",
        find=pools.too_few_pgs,
    ),
    Check(
        name="TooManyPGs",
        looks_for="The OSDs have more PGs than the default of `mon_max_pg_per_osd`.",
        danger="They need more memory, and after a failure PGs may not become active.",
        remedy="Let the autoscaler merge PGs, or add disks.",
        field="parameters.pg_autoscale_mode of the pool",
        find=pools.too_many_pgs,
    ),
    Check(
        name="NoSpareFailureDomain",
        looks_for="A pool needs all the OSDs or hosts that there are.",
        danger="After a failure, a replica stays missing until the part is repaired.",
        remedy="Add a host with disks.",
        field=_DISKS,
        find=losses.no_spare_domain,
    ),
)
