"""Lists the planner's reason codes that `orchestrator validate` can report without real hosts.

`NEEDS` maps each code to the input that must be known for it. All other codes need facts from real
hosts. Some listed codes also have causes outside the files, but those cannot occur on the imaginary
hosts of `assumptions`.
"""

from enum import Enum, auto


class Input(Enum):
    """A kind of information that the user's files may provide."""

    MANIFESTS = auto()
    INVENTORY = auto()
    SECRET_KEYS = auto()
    """The names and keys in `ceph_secrets`, unless a template hides them."""
    SECRET_VALUES = auto()
    """All values in `ceph_secrets`, if none is a template or encrypted with Ansible Vault."""


_OF_MANIFESTS = """
    AnnotationIgnored BucketClaimFieldUnused BucketClaimImpossible CleanupConfirmed ClientRefused
    ExternalCluster FilesystemImpossible FilesystemIncomplete ImageUnusable KeyringNotWritten
    MdsNoStandby MemoryLimitLow MgrPortsClash MirroringImpossible MonitoringRefused NfsExportWaits
    NfsName NfsPortReserved NoEquivalentOnHosts NoObjectApi NotBuiltYet NotificationImpossible
    NotificationLabelIgnored ObjectStoreImpossible ObjectStoreIncomplete ObjectStoreNotBuilt
    ObjectUserImpossible ObjectUserNotBuilt OptionTakenBack PoolIncomplete RadosNamespaceImpossible
    ReadAffinityUnsafe SecondMirror SeveralClusters VersionNotAdvised VirtualAddressRefused
    RookModuleIgnored StoreUnavailable WorkloadImpossible ZoneImpossible
"""
_OF_INVENTORY = """
    AmbiguousNode BucketFileNotWritten CephadmIsOn CertificateRefused CrushHostTaken
    GatewayPlacement HostExcluded ImageNeeded ImageNotFollowed MdsPlacement MdsTogether MgrPlacement
    MirrorPlacement MonPlacement MonZone NfsPlacement NodeNotFound PoolImpossible PoolUndersized
    PortInUse SecretEncrypted SecretUnreadable TopologyConflict VariableMistyped
"""
NEEDS = {
    **dict.fromkeys(_OF_MANIFESTS.split(), Input.MANIFESTS),
    **dict.fromkeys(_OF_INVENTORY.split(), Input.INVENTORY),
    **dict.fromkeys(("PeerTokenMissing", "SecretMissing"), Input.SECRET_KEYS),
    "PeerWithoutPool": Input.SECRET_VALUES,
}

OF_REFERENCES = frozenset(
    {"RadosNamespaceWaits", "SubVolumeGroupWaits", "WorkloadWaits", "ZoneWaits"}
)
"""Codes that are reported only if the reason is `dangling`: it refers to a missing resource.

Otherwise they are just a consequence of another reason.
"""

DOUBTFUL = frozenset(
    {
        "CleanupConfirmed",  # it is right for a deletion
        "CrushHostTaken",  # hosts with OSDs keep the buckets that they have
        "NodeNotFound",  # the host may join later
        "PeerTokenMissing",  # a peer that Ceph has imported needs no token
        "PortInUse",  # daemons that exist may be on other hosts than new ones would be
    }
)
"""Blockers that are only warnings here, because they may be fine for an existing cluster."""

GRAVE = frozenset({"MgrPortsClash", "SecretEncrypted"})
"""Codes that are errors here, even if the plan has them only as notices."""
