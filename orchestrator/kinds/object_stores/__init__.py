"""Registers the resource kinds for object stores, their users and their accounts.

`Kind` describes all of its arguments. These are the less obvious ones:

- `open_spec_paths`: the paths in the spec where the API server keeps unknown fields
- `needed_by`: the dependent kinds, each with its reference field, which `refers_to` reads
- `read_context`: reads data for the planner from other resources
- `access`: returns the connection details for `orchestrator credentials`
"""

from typing import Any

from orchestrator.kinds import field_effects
from orchestrator.kinds.object_stores import host_removal, planning, removal, reported, rules
from orchestrator.kinds.object_stores.rgw import gateway_secrets
from orchestrator.kinds.object_stores.s3_users import (
    access,
    accounts,
    secrets,
    user_context,
    user_removal,
    users,
)
from orchestrator.kinds.object_stores.s3_users.account_spec import AccountSpec, AccountStatus
from orchestrator.kinds.object_stores.s3_users.user_spec import ObjectStoreUserSpec
from orchestrator.kinds.object_stores.spec import ObjectStoreSpec
from orchestrator.kinds.object_stores.status import ObjectStoreStatus, ObjectStoreUserStatus
from orchestrator.model.manifest.kind import AGE, PHASE, RECONCILE_PHASES, Column, Kind
from orchestrator.model.manifest.support import FieldEffects
from orchestrator.model.objects import Child

_SECRET_POLL_SECONDS = 60.0
"""The interval for polling the Secrets that users create, because no watch covers them."""


def _referred_name(child: Child[Any], field: str) -> object:
    """Return the name of the resource that a field of the spec points to.

    For example, both `store: a` and `zone: {name: a}` give `a`.
    """
    value = child.spec.model_dump(by_alias=True)[field]
    return value.get("name") if isinstance(value, dict) else value


OBJECT_STORE = Kind(
    name="CephObjectStore",
    short_names=("cephos",),
    about="A store of objects in buckets, which clients reach over HTTP with the protocols S3 and "
    "Swift: its pools, and the RGWs that serve it.",
    spec=ObjectStoreSpec,
    status=ObjectStoreStatus,
    columns=(
        PHASE,
        Column("Endpoint", ".status.info.endpoint"),
        Column("SecureEndpoint", ".status.info.secureEndpoint"),
        AGE,
    ),
    open_spec_paths=frozenset(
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
    error_rules=rules.ERROR_RULES,
    warnings=rules.WARNINGS,
    check_against_cluster=rules.check_against_cluster,
    supported_fields=field_effects.OBJECT_STORE,
    default_status={"cephx": {"daemon": {"keyGeneration": 1}}},
    needed_secrets=gateway_secrets.names,
    poll_seconds=lambda store: _SECRET_POLL_SECONDS if gateway_secrets.names(store) else None,
    plan=planning.plan,
    remove=removal.plan,
    created_objects=host_removal.created_stores,
    needed_by={
        "CephObjectStoreAccount": "store",
        "CephObjectStoreUser": "store",
        "ObjectBucketClaim": "objectStoreName",
        "CephBucketTopic": "objectStoreName",
    },
    refers_to=_referred_name,
    replicas=".spec.gateway.instances",
    status_fields=reported.status_fields,
    is_external=reported.is_external,
)

OBJECT_STORE_USER = Kind(
    name="CephObjectStoreUser",
    short_names=("rcou", "objectuser", "cephosu"),
    about="A user of an object store: what the user may do, and how much the user may store.",
    spec=ObjectStoreUserSpec,
    status=ObjectStoreUserStatus,
    supported_fields=field_effects.OBJECT_STORE_USER,
    phase_names=RECONCILE_PHASES,
    error_rules=users.ERROR_RULES,
    cluster_namespace=user_context.cluster_namespace,
    read_context=user_context.read,
    poll_seconds=lambda user: (
        _SECRET_POLL_SECONDS
        if user.spec.keys or user_context.context_of(user).tenant_namespace
        else None
    ),
    plan=users.plan,
    remove=user_removal.plan,
    created_objects=user_removal.created_users,
    name_in_ceph=user_removal.qualified_name,
    refers_to=_referred_name,
    access=access.user_access,
    status_fields=secrets.status_fields,
)

OBJECT_STORE_ACCOUNT = Kind(
    name=accounts.KIND,
    blocks_deletion=False,
    about="An account in an object store: its users own their buckets together, and its root "
    "user manages them with the IAM API.",
    spec=AccountSpec,
    status=AccountStatus,
    supported_fields=FieldEffects(
        everywhere=("accountID", "name", "rootUser.displayName", "rootUser.skipCreate", "store")
    ),
    immutable=("store",),
    phase_names=RECONCILE_PHASES,
    plan=accounts.plan,
    remove=accounts.plan_removal,
    created_objects=accounts.created_accounts,
    name_in_ceph=accounts.qualified_name,
    needed_by={"CephObjectStoreUser": "accountRef"},
    access=access.account_access,
    status_fields=accounts.status_fields,
)
