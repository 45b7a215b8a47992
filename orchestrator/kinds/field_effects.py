"""Lists the manifest fields that have an effect, for every kind except CephCluster.

If a manifest sets any other field, the user gets a warning. So a new field cannot be ignored
silently. The field paths are relative to `spec`, and `[]` stands for any element of a list.

The fields in `everywhere` work on hosts and in Kubernetes, and those in `in_pods` only in
Kubernetes. For a field in `in_plan`, the planner reports itself if it has no effect.
`harmless_values` maps a field to the one value that causes no warning, because we always behave
that way.
"""

from orchestrator.model.manifest.support import FieldEffects


def _field_paths(section: str, *names: str) -> tuple[str, ...]:
    return tuple(f"{section}.{name}" for name in names)


_POOL = (
    "compressionMode",
    "crushRoot",
    "deviceClass",
    "enableCrushUpdates",
    "failureDomain",
    "parameters",
    *_field_paths("erasureCoded", "algorithm", "codingChunks", "dataChunks", "stripeUnit"),
    *_field_paths("erasureCoded", "crushNumFailureDomains", "crushOSDsPerFailureDomain"),
    *_field_paths("quotas", "maxBytes", "maxObjects", "maxSize"),
    *_field_paths("replicated", "requireSafeReplicaSize", "size", "targetSizeRatio"),
    *_field_paths("replicated", "replicasPerFailureDomain", "subFailureDomain"),
    *_field_paths("replicated.hybridStorage", "primaryDeviceClass", "secondaryDeviceClass"),
)
_MIRRORING = ("mirroring.enabled", "mirroring.mode")
"""The `mirroring` fields in the pools of filesystems and object stores.

Such pools cannot be mirrored. The only effect of these fields is a notice in the plan.
"""
_SCHEDULE = _field_paths("mirroring.snapshotSchedules[]", "interval", "path", "startTime")
_MIRRORED = ("mirroring.enabled", "mirroring.peers.secretNames", *_SCHEDULE)
_MIRROR_CHECK = _field_paths("statusCheck.mirror", "disabled", "interval")
_POD = ("annotations", "labels", "priorityClassName")
_PROBE = ("disabled", "probe")
_PLACEMENT = "sharedPools.poolPlacements[]"
_SHARED_POOLS = (
    *_field_paths("sharedPools", "dataPoolName", "metadataPoolName"),
    *_field_paths(_PLACEMENT, "dataNonECPoolName", "dataPoolName", "metadataPoolName"),
    *_field_paths(_PLACEMENT, "default", "name"),
    *_field_paths(f"{_PLACEMENT}.storageClasses[]", "dataPoolName", "name"),
)

BLOCK_POOL = FieldEffects(
    everywhere=(*_POOL, "application", "enableRBDStats", "name", *_MIRRORED, "mirroring.mode"),
    in_pods=_MIRROR_CHECK,
)
RADOS_NAMESPACE = FieldEffects(
    everywhere=("blockPoolName", "name", "mirroring.mode", "mirroring.remoteNamespace", *_SCHEDULE),
    in_pods=("clusterID",),
)
CLIENT = FieldEffects(
    everywhere=(
        "caps",
        "name",
        *_field_paths("security.cephx", "keyGeneration", "keyRotationPolicy", "keyType"),
    ),
    in_pods=("removeSecret", "secretName"),
)
FILESYSTEM = FieldEffects(
    everywhere=(
        *_field_paths("dataPools[]", *_POOL, "name"),
        *_field_paths("metadataPool", *_POOL, "name"),
        *_field_paths("metadataServer", "activeCount", "activeStandby", "placement", "resources"),
        *_field_paths("metadataServer", "cacheMemoryLimitFactor", "cacheMemoryRequestFactor"),
        *_MIRRORED,
        *_field_paths("mirroring.snapshotRetention[]", "duration", "path"),
        "preserveFilesystemOnDelete",
        "preservePoolNames",
        "preservePoolsOnDelete",
    ),
    in_pods=(
        *_MIRROR_CHECK,
        *_field_paths("metadataServer", *_POD),
        *_field_paths("metadataServer.livenessProbe", *_PROBE),
        *_field_paths("metadataServer.startupProbe", *_PROBE),
    ),
    in_plan=(
        *_field_paths("dataPools[]", *_MIRRORING),
        *_field_paths("metadataPool", *_MIRRORING),
    ),
    harmless_values={"dataPools[].application": "cephfs", "metadataPool.application": "cephfs"},
)
SUB_VOLUME_GROUP = FieldEffects(
    everywhere=(
        "dataPoolName",
        "filesystemName",
        "name",
        "quota",
        *_field_paths("pinning", "distributed", "export", "random"),
    ),
    in_pods=("clusterID", "csiMetadataRadosNamespace"),
    in_plan=("clusterID", "csiMetadataRadosNamespace"),
)
OBJECT_STORE = FieldEffects(
    everywhere=(
        *_field_paths("dataPool", *_POOL),
        *_field_paths("metadataPool", *_POOL),
        *_field_paths("gateway", "instances", "placement", "port", "resources"),
        *_field_paths("gateway", "disableMultisiteSyncTraffic", "rgwCommandFlags", "rgwConfig"),
        *_field_paths("hosting.advertiseEndpoint", "dnsName", "port", "useTls"),
        *_field_paths("protocols.swift", "accountInUrl", "urlPrefix", "versioningEnabled"),
        *_SHARED_POOLS,
        *_field_paths("auth.keystone", "acceptedRoles", "implicitTenants", "tokenCacheSize"),
        *_field_paths("auth.keystone", "serviceUserSecretName", "url"),
        *_field_paths("gateway", "additionalVolumeMounts[]", "caBundleRef", "rgwConfigFromSecret"),
        *_field_paths("gateway", "opsLogSidecar.resources", "securePort", "sslCertificateRef"),
        *_field_paths("gateway.externalRgwEndpoints[]", "hostname", "ip"),
        *_field_paths("protocols.s3", "authUseKeystone", "enabled"),
        *_field_paths("security", "cipherSuites", "ciphers", "tlsGroups"),
        *_field_paths("security.kms", "connectionDetails", "tokenSecretName"),
        *_field_paths("security.s3", "connectionDetails", "tokenSecretName"),
        *_field_paths(
            "security.sslOptions", "defaultWorkarounds", "noCompression", "sslv2", "sslv3"
        ),
        *_field_paths(
            "security.sslOptions", "singleDiffieHellmanUse", "tlsv1_0", "tlsv1_1", "tlsv1_2"
        ),
        "allowUsersInNamespaces",
        "defaultRealm",
        "hosting.dnsNames",
        "preservePoolsOnDelete",
        "protocols.enableAPIs",
        "zone.name",
    ),
    in_pods=(
        *_field_paths("gateway", *_POD, "hostNetwork"),
        *_field_paths("gateway.service", "annotations", "labels"),
        *_field_paths("healthCheck.readinessProbe", *_PROBE),
        *_field_paths("healthCheck.startupProbe", *_PROBE),
    ),
    in_plan=(
        "gateway.readAffinity",
        *_field_paths("dataPool", *_MIRRORING),
        *_field_paths("metadataPool", *_MIRRORING),
    ),
    harmless_values={
        "dataPool.application": "rgw",
        "gateway.hostNetwork": True,
        "metadataPool.application": "rgw",
        "sharedPools.preserveRadosNamespaceDataOnDelete": True,
    },
)
OBJECT_ZONE = FieldEffects(
    everywhere=(
        *_field_paths("dataPool", *_POOL),
        *_field_paths("metadataPool", *_POOL),
        *_SHARED_POOLS,
        "customEndpoints",
        "preservePoolsOnDelete",
        "zoneGroup",
    ),
    in_plan=(
        *_field_paths("dataPool", *_MIRRORING),
        *_field_paths("metadataPool", *_MIRRORING),
    ),
    harmless_values={
        "dataPool.application": "rgw",
        "metadataPool.application": "rgw",
        "sharedPools.preserveRadosNamespaceDataOnDelete": True,
    },
)
OBJECT_STORE_USER = FieldEffects(
    everywhere=(
        *_field_paths(
            "capabilities", "accounts", "amz-cache", "bilog", "bucket", "buckets", "datalog"
        ),
        *_field_paths(
            "capabilities", "info", "mdlog", "metadata", "oidc-provider", "ratelimit", "roles"
        ),
        *_field_paths(
            "capabilities", "usage", "user", "user-policy", "userInfoWithoutKeys", "users"
        ),
        *_field_paths("quotas", "maxBuckets", "maxObjects", "maxSize"),
        "accountRef.name",
        "capabilities.zone",
        "clusterNamespace",
        "defaultPlacement",
        "defaultStorageClass",
        "displayName",
        *_field_paths("keys[]", "accessKeyRef", "secretKeyRef"),
        "opMask",
        "store",
    ),
    ignored_inside=("optional",),  # a key pair needs both of its Secrets
)
