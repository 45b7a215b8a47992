"""Lists all checks of `orchestrator audit`. Findings of equal severity are shown in this order."""

from orchestrator.audit import capacity, crush, disks, health, losses, pools, settings, versions
from orchestrator.audit.findings import Check

_POOL_FIELDS = "failureDomain and replicated.size of the pool"
_MORE_COPIES_REMEDY = (
    "Let missing replicas recover, and add hosts if they have no place. "
    "Else give the pool more replicas, or spread them further."
)
_STORAGE_FIELD = "spec.storage of the CephCluster"
_NO_FIELD_SEE_PLAN = "none; `orchestrator plan` shows what it can repair"
_NO_FIELD = "none"
_IMAGE_FIELD = "spec.cephVersion.image of the CephCluster"

CHECKS = (
    Check(
        name="ClusterStopped",
        looks_for="The mons have no quorum, `pause` is set, or an OSD is full.",
        danger="Clients wait now.",
        remedy="Bring back the mons, unset the flag, or add disks where OSDs are full.",
        field=_NO_FIELD_SEE_PLAN,
        find=health.stopped_cluster,
    ),
    Check(
        name="PoolStopped",
        looks_for="PGs of a pool are not active, or the pool takes no writes.",
        danger="Its clients wait now, and the data may be only on OSDs that are down.",
        remedy="Bring back the OSDs that are down, and wipe none. For a full pool, raise "
        "its quota.",
        field=_NO_FIELD_SEE_PLAN,
        find=health.stopped_pools,
    ),
    Check(
        name="FilesystemStopped",
        looks_for="A rank of a filesystem has no active MDS, or one of its pools is stopped.",
        danger="Its clients wait now.",
        remedy="Make its pools active, start an MDS, and read the log of one that does not "
        "get active.",
        field=_NO_FIELD_SEE_PLAN,
        find=health.stopped_filesystems,
    ),
    Check(
        name="ObjectStoreStopped",
        looks_for="An object store has no RGW, or one of its pools is stopped.",
        danger="Its S3 clients fail now.",
        remedy="Make its pools active, and start an RGW. Remove the pools of a store that is gone.",
        field=_NO_FIELD_SEE_PLAN,
        find=health.stopped_stores,
    ),
    Check(
        name="DataDamaged",
        looks_for="Objects are unfound or inconsistent, or a filesystem's metadata is damaged.",
        danger="That data cannot be read, or has lost replicas.",
        remedy="Bring back the OSDs that had the data, and wipe none. Find the cause before "
        "a repair.",
        field=_NO_FIELD,
        find=health.damaged_data,
    ),
    Check(
        name="HealthCheckRaised",
        looks_for="Ceph raises a health check that no other finding covers. An error, or a "
        "warning of full or failing disks, of I/O that is blocked for ten minutes, or of ten "
        "crashes, counts even if it is muted.",
        danger="Ceph itself sees a fault.",
        remedy="Look up the code in Ceph's manual, under Health checks.",
        field=_NO_FIELD,
        find=health.other_health_checks,
    ),
    Check(
        name="RedundancyReduced",
        looks_for="OSDs, mons or all mgrs are down, or PGs lack replicas.",
        danger="The next failure does more harm than the cluster was built for.",
        remedy="Bring back or replace what is down, and let the PGs recover.",
        field=_NO_FIELD_SEE_PLAN,
        find=health.missing_replicas,
    ),
    Check(
        name="OsdsDownAndOut",
        looks_for="OSDs are down, and are out or have no weight.",
        danger="Their capacity is missing, and HEALTH_OK does not show it.",
        remedy="Find out why they stopped. Replace or remove them once all PGs are clean.",
        field="none; `orchestrator osd replace` does it",
        find=health.dead_osds,
    ),
    Check(
        name="SeriousCheckMuted",
        looks_for="A health check for an outage, damaged data or full disks is muted.",
        danger="Ceph's status and its alerts hide it.",
        remedy="Unmute it.",
        field="spec.healthCheck.muteHealthWarning of the CephCluster",
        find=health.muted_checks,
    ),
    Check(
        name="OneLossLosesData",
        looks_for="One OSD, host or rack has too many of the replicas or chunks of a PG.",
        danger="If it does not come back, that data is gone for good.",
        remedy=_MORE_COPIES_REMEDY,
        field=_POOL_FIELDS,
        find=losses.lost_data,
    ),
    Check(
        name="OneLossEndsQuorum",
        looks_for="Without one host or rack, no majority of the mons is left.",
        danger="All clients stop until it is back.",
        remedy="Bring back the mons that are out of quorum. If all are in it, run three or five, "
        "each in a place of its own.",
        field="spec.mon.count and spec.placement.mon of the CephCluster",
        find=losses.lost_quorum,
    ),
    Check(
        name="OneLossStopsPool",
        looks_for="Without one OSD, host or rack, PGs have fewer replicas than `min_size`.",
        danger="A reboot or a failure stops the clients of the pool.",
        remedy=_MORE_COPIES_REMEDY,
        field=_POOL_FIELDS,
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
        looks_for="The data of one OSD, host or rack would fill other OSDs past `backfillfull`, "
        "or past 90% if that ratio was raised.",
        danger="Recovery stops half-way, or leaves OSDs almost full for the next failure.",
        remedy="Add disks where the fullest OSDs are, or delete data.",
        field=_STORAGE_FIELD,
        find=losses.no_recovery_space,
    ),
    Check(
        name="NearlyFull",
        looks_for="The cluster or a device class is 80% full or more.",
        danger="Writes stop when the first OSD is full, and a recovery may not fit.",
        remedy="Add disks, or delete data.",
        field=_STORAGE_FIELD,
        find=capacity.nearly_full,
    ),
    Check(
        name="DiskWorn",
        looks_for="A disk has used 75% of its rated life or more, or Ceph expects it to fail. "
        "A report alone does not show this.",
        danger="Disks of the same age and load tend to fail together.",
        remedy="Replace the disks, one failure domain at a time.",
        field="none; `orchestrator osd replace` does it",
        find=disks.worn_disks,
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
        name="FullRatiosRaised",
        looks_for="A full ratio is above Ceph's default.",
        danger="An OSD can get so full that it no longer starts, and no ratio is left to raise.",
        remedy="Set the defaults again, once the OSDs are below them.",
        field="fullRatio, backfillFullRatio and nearFullRatio in spec.storage",
        find=capacity.raised_ratios,
    ),
    Check(
        name="OsdMapsNotTrimmed",
        looks_for="The mons keep more than 1,500 OSD maps.",
        danger="The disks of the mons fill up, and OSDs start slowly.",
        remedy="Get all PGs clean, and remove OSDs that stay down. Then restart the mons "
        "one at a time.",
        field=_NO_FIELD,
        find=crush.untrimmed_maps,
    ),
    Check(
        name="VersionWithFault",
        looks_for="Daemons run a version with a known fault, or such a version has created OSDs.",
        danger="Data can be lost, or OSDs may not start again.",
        remedy="Upgrade. Create OSDs again that keep a fault, one failure domain at a time.",
        field=_IMAGE_FIELD,
        find=versions.faulty_version,
    ),
    Check(
        name="VersionEndOfLife",
        looks_for="Daemons run a release that is past its end of life.",
        danger="Ceph fixes no more bugs or security holes in it.",
        remedy="Upgrade, by at most two releases at a time.",
        field=_IMAGE_FIELD,
        find=versions.end_of_life,
    ),
    Check(
        name="OperatingSystemEndOfLife",
        looks_for="OSDs run from packages on an old CentOS, RHEL, Ubuntu or Debian.",
        danger="Without extended support it gets no security fixes, and no new Ceph.",
        remedy="Upgrade the hosts, one failure domain at a time.",
        field=_NO_FIELD,
        find=versions.old_operating_system,
    ),
    Check(
        name="MixedVersions",
        looks_for="Daemons run different versions.",
        danger="Ceph is tested with mixed versions only for the time of an upgrade.",
        remedy="Finish the upgrade. With packages, restart the daemons that still run the old one.",
        field=_IMAGE_FIELD,
        find=versions.mixed_versions,
    ),
    Check(
        name="UpgradeUnfinished",
        looks_for="`require_osd_release` is older than the release of all OSDs.",
        danger="New features stay off, and OSDs of a later release may refuse to start.",
        remedy="Require the release that runs.",
        field="none; `orchestrator run` does it",
        find=versions.unfinished_upgrade,
    ),
    Check(
        name="MemoryOverpromised",
        looks_for="A host has under 2 GiB of memory for each OSD, or their targets leave it "
        "under 4 GiB.",
        danger="Under load or in a recovery, the kernel kills OSDs.",
        remedy="Add memory, or move OSDs to other hosts. Only a host with 2 GiB or more for each "
        "OSD can do with a lower target instead.",
        field="spec.cephConfig.osd.osd_memory_target of the CephCluster",
        find=settings.memory,
    ),
    Check(
        name="CephxInsecure",
        looks_for="Cephx or its signing is off, the version or the keys allow forged tickets, "
        "or ids can be taken.",
        danger="Somebody in the network can act as a client or a daemon.",
        remedy="Upgrade Ceph if its version has the fault. Before you tighten an option or change "
        "keys, upgrade old clients, or they are locked out; also correct each ceph.conf.",
        field="spec.cephConfig and spec.security.cephx of the CephCluster",
        find=settings.insecure_cephx,
    ),
    Check(
        name="FileStoreInUse",
        looks_for="OSDs have the format FileStore.",
        danger="Ceph 18 and later cannot start them.",
        remedy="Create them again with BlueStore, one failure domain at a time.",
        field=_NO_FIELD,
        find=disks.filestore,
    ),
    Check(
        name="CacheTierInUse",
        looks_for="A pool is a cache tier.",
        danger="Ceph has deprecated cache tiers, and may remove them in any release.",
        remedy="Flush and remove the tier as Ceph's manual describes, before the next upgrade.",
        field=_NO_FIELD,
        find=pools.cache_tiers,
    ),
    Check(
        name="FailureDomainsUnequal",
        looks_for="The hosts or racks of a rule differ so much in weight that a tenth of the "
        "capacity or more cannot be filled, or that the lighter ones fill faster.",
        danger="Writes stop early. A balancer cannot fill a domain beyond one replica of each PG.",
        remedy="Move or add disks to the lightest failure domains.",
        field=_STORAGE_FIELD,
        find=capacity.unequal_domains,
    ),
    Check(
        name="CapacityLostToImbalance",
        looks_for="The fullest OSD of a device class wastes a tenth of its capacity or more.",
        danger="Writes stop while the other OSDs still have capacity.",
        remedy="Turn on the balancer. It needs enough PGs, and failure domains of like size.",
        field="spec.mgr.modules of the CephCluster, with the balancer's balancerMode",
        find=capacity.imbalance,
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
        looks_for="A pool needs all the OSDs, hosts, racks or zones that there are.",
        danger="After a failure, a replica stays missing until the part is repaired.",
        remedy="Add one more of them, with disks.",
        field=_STORAGE_FIELD,
        find=losses.no_spare_domain,
    ),
    Check(
        name="AutoscalerBlocked",
        looks_for="Rules with and without a device class, or with nested roots, share OSDs.",
        danger="The autoscaler silently leaves these pools as they are.",
        remedy="Give every pool a rule with a device class, the mgr's pool too. That moves data.",
        field="deviceClass of each pool",
        find=crush.overlapping_roots,
    ),
    Check(
        name="PoolWastesCapacity",
        looks_for="A pool takes a fifth more on disk than its data and redundancy need, and at "
        "least 64 MiB more.",
        danger="The cluster fills sooner than its data suggests.",
        remedy="Keep small objects in a replicated pool, on OSDs with an allocation unit of 4 KiB.",
        field=_NO_FIELD,
        find=capacity.wasteful_pools,
    ),
    Check(
        name="AllocationUnitLarge",
        looks_for="OSDs have a `min_alloc_size` of 64 KiB or more.",
        danger="Small objects and chunks waste capacity.",
        remedy="Create these OSDs again, one failure domain at a time. New ones use 4 KiB.",
        field="none; `orchestrator osd rebuild` does it",
        find=disks.large_allocation_unit,
    ),
    Check(
        name="OsdDbSlowOrSmall",
        looks_for="The DB of an OSD of 256 GiB or more is on an HDD, or has under 1% of the "
        "OSD's size.",
        danger="Metadata is read from the slow disk, which slows recovery and listings.",
        remedy="Give each HDD a DB on flash, with 1% to 4% of its size.",
        field="metadataDevice and databaseSizeMB in spec.storage",
        find=disks.slow_or_small_db,
    ),
    Check(
        name="TunablesOld",
        looks_for="CRUSH has tunables or buckets from before Ceph 10, or `pglog_hardlimit` is "
        "not set.",
        danger="More data moves than needed when an OSD fails, or PG logs use up the memory.",
        remedy="Check the clients' features, and change CRUSH at a quiet time: most data can move.",
        field=_NO_FIELD,
        find=crush.old_tunables,
    ),
    Check(
        name="ReweightsLeftOver",
        looks_for="OSDs that are in have a reweight below 1.",
        danger="They work against the balancer, and are lost when an OSD is marked out and in.",
        remedy="Reset them, and let the balancer even out the OSDs.",
        field=_NO_FIELD,
        find=crush.leftover_reweights,
    ),
)
