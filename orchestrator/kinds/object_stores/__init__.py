"""The entries for CephObjectStore and CephObjectStoreUser in the table of kinds."""

from orchestrator.kinds import field_effects
from orchestrator.kinds.object_stores import (
    access,
    host_removal,
    planning,
    removal,
    reported,
    rules,
    secrets,
    user_removal,
    users,
)
from orchestrator.kinds.object_stores.spec import ObjectStoreSpec
from orchestrator.kinds.object_stores.status import ObjectStoreStatus, ObjectStoreUserStatus
from orchestrator.kinds.object_stores.user_spec import ObjectStoreUserSpec
from orchestrator.model.manifest.kind import Column, Kind

OBJECT_STORE = Kind(
    name="CephObjectStore",
    short_names=("cephos",),
    about="A store of objects in buckets, which clients reach over HTTP with the protocols S3 and "
    "Swift: its pools, and the gateways (RGW) that serve it.",
    spec=ObjectStoreSpec,
    status=ObjectStoreStatus,
    columns=(
        Column(name="Phase", type="string", path=".status.phase"),
        Column(name="Endpoint", type="string", path=".status.info.endpoint"),
        Column(name="SecureEndpoint", type="string", path=".status.info.secureEndpoint"),
        Column(name="Age", type="date", path=".metadata.creationTimestamp"),
    ),
    opened=frozenset(
        {
            "dataPool.parameters",
            "dataPool.statusCheck",
            "gateway.additionalVolumeMounts[].volumeSource",
            "gateway.annotations",
            "gateway.dashboardEnabled",
            "gateway.hostNetwork",
            "gateway.labels",
            "gateway.placement",
            "gateway.resources",
            "healthCheck.readinessProbe",
            "metadataPool.parameters",
            "metadataPool.statusCheck",
            "security.kms.connectionDetails",
            "security.s3.connectionDetails",
        }
    ),
    refusals=rules.REFUSALS,
    warnings=rules.WARNINGS,
    fits=rules.check_against_cluster,
    effects=field_effects.OBJECT_STORE,
    first_status={"cephx": {"daemon": {"keyGeneration": 1}}},
    plan=planning.plan,
    remove=removal.plan,
    made=host_removal.created_stores,
    needed_by={"CephObjectStoreUser": "store", "ObjectBucketClaim": "objectStoreName"},
    replicas=".spec.gateway.instances",
    reported=reported.status_fields,
    is_external=reported.is_external,
)

OBJECT_STORE_USER = Kind(
    name="CephObjectStoreUser",
    short_names=("rcou", "objectuser", "cephosu"),
    about="A user of an object store: what the user may do, and how much the user may store.",
    spec=ObjectStoreUserSpec,
    status=ObjectStoreUserStatus,
    columns=(
        Column(name="Phase", type="string", path=".status.phase"),
        Column(name="Age", type="date", path=".metadata.creationTimestamp"),
    ),
    effects=field_effects.OBJECT_STORE_USER,
    phases={"Progressing": "Reconciling", "Failure": "ReconcileFailed"},
    plan=users.plan,
    remove=user_removal.plan,
    made=user_removal.created_users,
    called=user_removal.qualified_name,
    access=access.user_access,
    reported=secrets.status_fields,
)
