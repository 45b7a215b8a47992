"""The reason codes that files can decide, by what must be known for them.

All other codes need facts. A code may have several causes, of which only some are in the files:
the others cannot occur on the hosts of `assumptions`.
"""

from enum import Enum, auto


class Input(Enum):
    """What the files may tell."""

    MANIFESTS = auto()
    INVENTORY = auto()
    SECRET_KEYS = auto()
    """The names and keys in `ceph_secrets`, unless a template hides them."""
    SECRET_VALUES = auto()
    """All its values, if none is a template or encrypted with Ansible Vault."""


_OF_MANIFESTS = """
    AnnotationIgnored BucketClaimFieldUnused BucketClaimImpossible CleanupConfirmed ClientRefused
    ExternalCluster FilesystemImpossible FilesystemIncomplete ImageUnusable KeyringNotWritten
    MdsNoStandby MemoryLimitLow MgrPortsClash MirroringImpossible MonitoringRefused NfsExportWaits
    NfsName NoEquivalentOnHosts NoObjectApi NotBuiltYet NotificationImpossible
    NotificationLabelIgnored ObjectStoreImpossible ObjectStoreIncomplete ObjectStoreNotBuilt
    ObjectUserImpossible ObjectUserNotBuilt OptionTakenBack PoolIncomplete RadosNamespaceImpossible
    ReadAffinityUnsafe SecondMirror SeveralClusters VersionNotAdvised VirtualAddressRefused
    WorkloadImpossible ZoneImpossible
"""
_OF_INVENTORY = """
    AmbiguousNode BucketFileNotWritten CephadmIsOn CertificateRefused CrushHostTaken
    GatewayPlacement HostExcluded ImageNeeded ImageNotFollowed MdsPlacement MdsTogether MgrPlacement
    MirrorPlacement MonPlacement MonZone NfsPlacement NodeNotFound PoolImpossible PoolUndersized
    PortInUse SecretEncrypted SecretUnreadable TopologyConflict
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
"""The manifests decide these if the reason is `dangling`. Otherwise they follow from another."""

DOUBTFUL = frozenset(
    {
        "CleanupConfirmed",  # it is right for a deletion
        "CrushHostTaken",  # hosts with OSDs keep the buckets that they have
        "NodeNotFound",  # the host may join later
        "PeerTokenMissing",  # a peer that Ceph has imported needs no token
        "PortInUse",  # daemons that exist may be on other hosts than new ones would be
    }
)
"""What stops a new cluster, and may be right for one that exists."""

GRAVE = frozenset({"MgrPortsClash", "SecretEncrypted"})
"""What is a mistake even while the plan only notes it."""
