---
# What the operator may do in all namespaces, for objects that tenants write there, such as bucket
# claims. These rights include all Secrets. Without this file, claims are not served.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: rook-ceph-tenants
rules:
  # Made by `make crds`: begin.
  # The operator makes what such objects describe, and sets their finalizers.
  - apiGroups: [ceph.rook.io]
    resources:
      - cephbucketnotifications
      - cephbuckettopics
      - cephobjectstoreusers
    verbs: [get, list, update, watch]
  # The operator makes what such objects describe, and sets their finalizers.
  - apiGroups: [objectbucket.io]
    resources:
      - objectbucketclaims
    verbs: [get, list, update, watch]
  # It writes their status.
  - apiGroups: [ceph.rook.io]
    resources:
      - cephbucketnotifications/status
      - cephbuckettopics/status
      - cephobjectstoreusers/status
    verbs: [update]
  # It writes their status.
  - apiGroups: [objectbucket.io]
    resources:
      - objectbucketclaims/status
    verbs: [update]
  # Some API servers ask for this right before such an object may own others.
  - apiGroups: [ceph.rook.io]
    resources:
      - cephbucketnotifications/finalizers
      - cephbuckettopics/finalizers
      - cephobjectstoreusers/finalizers
    verbs: [update]
  # Some API servers ask for this right before such an object may own others.
  - apiGroups: [objectbucket.io]
    resources:
      - objectbucketclaims/finalizers
    verbs: [update]
  # Made by `make crds`: end.
  # A claim's StorageClass names the object store.
  - apiGroups: [storage.k8s.io]
    resources: [storageclasses]
    verbs: [list, watch]
  # An ObjectBucket records which bucket a claim has.
  - apiGroups: [objectbucket.io]
    resources: [objectbuckets]
    verbs: [get, list, watch, create, update, delete]
  # Its phase.
  - apiGroups: [objectbucket.io]
    resources: [objectbuckets/status]
    verbs: [update]
  # Each claim gets a Secret and a ConfigMap. Kubernetes deletes them with the claim.
  - apiGroups: [""]
    resources: [secrets, configmaps]
    verbs: [get, list, watch, create, update]
  # Events for `kubectl describe`. A repeated one is counted.
  - apiGroups: [""]
    resources: [events]
    verbs: [create, get, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: rook-ceph-tenants
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: rook-ceph-tenants
subjects:
  - kind: ServiceAccount
    name: rook-ceph-system
    namespace: rook-ceph
