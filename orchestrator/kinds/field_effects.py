"""Lists the fields that have an effect, for each kind other than CephCluster.

If a manifest sets a field that is not listed here, a warning names it. So a new field cannot be
ignored silently. Paths are below `spec`, and `[]` stands for any element of a list.
"""

from orchestrator.model.manifest.support import FieldEffects


def _below(section: str, *names: str) -> tuple[str, ...]:
    return tuple(f"{section}.{name}" for name in names)


_POOL = (
    "compressionMode",
    "crushRoot",
    "deviceClass",
    "enableCrushUpdates",
    "failureDomain",
    "parameters",
    *_below("erasureCoded", "algorithm", "codingChunks", "dataChunks", "stripeUnit"),
    *_below("erasureCoded", "crushNumFailureDomains", "crushOSDsPerFailureDomain"),
    *_below("quotas", "maxBytes", "maxObjects", "maxSize"),
    *_below("replicated", "requireSafeReplicaSize", "size", "targetSizeRatio"),
    *_below("replicated", "replicasPerFailureDomain", "subFailureDomain"),
    *_below("replicated.hybridStorage", "primaryDeviceClass", "secondaryDeviceClass"),
)
_MIRRORING = ("mirroring.enabled", "mirroring.mode")
"""The mode only matters if mirroring is enabled, and then the plan names the whole section."""
_POD = ("annotations", "labels", "priorityClassName")
_PROBE = ("disabled", "probe")

BLOCK_POOL = FieldEffects(
    everywhere=(*_POOL, "application", "enableRBDStats", "name"),
    in_plan=_MIRRORING,
)
RADOS_NAMESPACE = FieldEffects(
    everywhere=("blockPoolName", "name"),
    in_pods=("clusterID",),
    in_plan=("mirroring",),
)
CLIENT = FieldEffects(
    everywhere=("caps", "name"),
    in_pods=("removeSecret", "secretName"),
    in_plan=("security.cephx.keyRotationPolicy",),
)
FILESYSTEM = FieldEffects(
    everywhere=(
        *_below("dataPools[]", *_POOL, "name"),
        *_below("metadataPool", *_POOL, "name"),
        *_below("metadataServer", "activeCount", "activeStandby", "placement", "resources"),
        *_below("metadataServer", "cacheMemoryLimitFactor", "cacheMemoryRequestFactor"),
        "preserveFilesystemOnDelete",
        "preservePoolNames",
        "preservePoolsOnDelete",
    ),
    in_pods=(
        *_below("metadataServer", *_POD),
        *_below("metadataServer.livenessProbe", *_PROBE),
        *_below("metadataServer.startupProbe", *_PROBE),
    ),
    in_plan=(
        *_below("dataPools[]", *_MIRRORING),
        *_below("metadataPool", *_MIRRORING),
        "mirroring.enabled",
    ),
    given={"dataPools[].application": "cephfs", "metadataPool.application": "cephfs"},
)
SUB_VOLUME_GROUP = FieldEffects(
    everywhere=(
        "dataPoolName",
        "filesystemName",
        "name",
        "quota",
        *_below("pinning", "distributed", "export", "random"),
    ),
    in_pods=("clusterID", "csiMetadataRadosNamespace"),
    in_plan=("clusterID", "csiMetadataRadosNamespace"),
)
OBJECT_STORE = FieldEffects(
    everywhere=(
        *_below("dataPool", *_POOL),
        *_below("metadataPool", *_POOL),
        *_below("gateway", "instances", "placement", "port", "resources"),
        *_below("gateway", "rgwCommandFlags", "rgwConfig"),
        *_below("hosting.advertiseEndpoint", "dnsName", "port", "useTls"),
        *_below("protocols.swift", "accountInUrl", "urlPrefix", "versioningEnabled"),
        "defaultRealm",
        "hosting.dnsNames",
        "preservePoolsOnDelete",
        "protocols.enableAPIs",
    ),
    in_pods=(
        *_below("gateway", *_POD, "hostNetwork", "securePort", "sslCertificateRef"),
        *_below("gateway.externalRgwEndpoints[]", "hostname", "ip"),
        *_below("gateway.service", "annotations", "labels"),
        *_below("healthCheck.readinessProbe", *_PROBE),
        *_below("healthCheck.startupProbe", *_PROBE),
    ),
    in_plan=(
        *_below("gateway", "caBundleRef", "disableMultisiteSyncTraffic", "externalRgwEndpoints"),
        *_below("gateway", "opsLogSidecar", "readAffinity", "rgwConfigFromSecret", "securePort"),
        *_below("security", "kms.connectionDetails", "s3.connectionDetails"),
        *_below("sharedPools", "dataPoolName", "metadataPoolName", "poolPlacements"),
        "auth.keystone",
        *_below("dataPool", *_MIRRORING),
        *_below("metadataPool", *_MIRRORING),
        "zone",
    ),
    given={
        "dataPool.application": "rgw",
        "gateway.hostNetwork": True,
        "metadataPool.application": "rgw",
        "protocols.s3.authUseKeystone": False,
        "protocols.s3.enabled": True,
    },
)
OBJECT_STORE_USER = FieldEffects(
    everywhere=(
        *_below("capabilities", "accounts", "amz-cache", "bilog", "bucket", "buckets", "datalog"),
        *_below("capabilities", "info", "mdlog", "metadata", "oidc-provider", "ratelimit", "roles"),
        *_below("capabilities", "usage", "user", "user-policy", "userInfoWithoutKeys", "users"),
        *_below("quotas", "maxBuckets", "maxObjects", "maxSize"),
        "capabilities.zone",
        "displayName",
        "opMask",
        "store",
    ),
    in_plan=("accountRef", "keys"),
)
