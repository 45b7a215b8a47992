---
# For the COSI driver. Only the pod of a CephCOSIDriver uses this account. Its rights include all
# Secrets, so leave this file out if you do not use COSI.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: objectstorage-provisioner
  namespace: rook-ceph
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: objectstorage-provisioner-role
rules:
  # The driver makes the buckets and the access that these objects ask for.
  - apiGroups: [objectstorage.k8s.io]
    resources:
      - bucketaccessclasses
      - bucketaccessclasses/status
      - bucketaccesses
      - bucketaccesses/status
      - bucketclaims
      - bucketclaims/status
      - buckets
      - buckets/status
    verbs: [get, list, watch, create, update, delete]
  # It reads the keys of its own user, and writes those of applications into their namespaces.
  - apiGroups: [""]
    resources: [secrets, events]
    verbs: [get, create, update, delete]
  - apiGroups: [events.k8s.io]
    resources: [events]
    verbs: [create, update, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: objectstorage-provisioner-role-binding
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: objectstorage-provisioner-role
subjects:
  - kind: ServiceAccount
    name: objectstorage-provisioner
    namespace: rook-ceph
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: objectstorage-provisioner
  namespace: rook-ceph
rules:
  # Only one of its pods works at a time.
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [get, list, watch, create, update, delete]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: objectstorage-provisioner
  namespace: rook-ceph
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: objectstorage-provisioner
subjects:
  - kind: ServiceAccount
    name: objectstorage-provisioner
    namespace: rook-ceph
