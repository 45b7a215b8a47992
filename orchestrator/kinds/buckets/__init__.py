"""The entries for ObjectBucketClaim and ObjectBucket in the table of resource kinds.

The fields of `Kind` whose names do not explain them:

- `open_spec_paths`: the paths in the spec where the API server keeps unknown fields; "" is the
  whole spec
- `supported_fields`: the fields that have an effect `everywhere`, or only in Kubernetes (`in_pods`)
- `phase_names`: maps our usual values of `status.phase` to the names that this kind uses
- `lasting_phase`: once an object has this phase, only its deletion changes it
- `companions`: related kinds that only the operator writes
- `read_context`: reads the other objects that a claim depends on, such as its StorageClass
- `refers_to`: returns the object store that a claim depends on
"""

from orchestrator.kinds.buckets import access, context, names, planning, removal, rules
from orchestrator.kinds.buckets.spec import ClaimSpec, ClaimStatus, ObjectBucketSpec
from orchestrator.model.manifest.kind import AGE, PHASE, Column, Kind
from orchestrator.model.manifest.support import FieldEffects

_CLASS = Column("StorageClass", ".spec.storageClassName")

OBJECT_BUCKET = Kind(
    name="ObjectBucket",
    group=names.GROUP,
    version=names.VERSION,
    namespaced=False,
    short_names=("ob", "obs"),
    about="Tells which bucket and which user an ObjectBucketClaim has. The operator writes it.",
    spec=ObjectBucketSpec,
    columns=(
        _CLASS,
        Column("ClaimNamespace", ".spec.claimRef.namespace"),
        Column("ClaimName", ".spec.claimRef.name"),
        Column("ReclaimPolicy", ".spec.reclaimPolicy"),
        PHASE,
        AGE,
    ),
    open_spec_paths=frozenset({"", "additionalState", "claimRef", "endpoint.additionalConfig"}),
    supported_fields=FieldEffects(everywhere=("reclaimPolicy",)),
)

CLAIM = Kind(
    name=names.KIND,
    group=names.GROUP,
    version=names.VERSION,
    blocks_deletion=False,  # a claim blocks its store, and the store blocks the cluster
    short_names=("obc", "obcs"),
    about="Asks for a bucket in an object store, and for the keys that reach it.",
    spec=ClaimSpec,
    status=ClaimStatus,
    columns=(_CLASS, PHASE, AGE),
    open_spec_paths=frozenset({"additionalConfig"}),
    supported_fields=FieldEffects(
        everywhere=("additionalConfig", "bucketName", "generateBucketName", "storageClassName"),
        in_pods=("objectBucketName",),
    ),
    phase_names={"Progressing": "Pending", "Failure": "Pending", "Ready": "Bound"},
    lasting_phase="Bound",
    finalizer_name=names.FINALIZER,
    companions=(OBJECT_BUCKET,),
    cluster_namespace=context.cluster_namespace,
    read_context=context.read,
    check_context=lambda claim, _cluster: rules.check(claim),
    plan=planning.plan,
    remove=removal.plan,
    created_objects=removal.created_claims,
    name_in_ceph=names.qualified,
    refers_to=removal.store_of,
    access=access.claim_access,
)
