---
# The kinds with data that tests/applications/resources.yaml lacks.
apiVersion: ceph.rook.io/v1
kind: CephNFS
metadata: {name: shares, namespace: rook-ceph}
spec:
  server: {active: 1}
---
apiVersion: ceph.rook.io/v1
kind: CephObjectStoreAccount
metadata: {name: shop, namespace: rook-ceph}
spec: {store: objects}
---
apiVersion: ceph.rook.io/v1
kind: CephObjectRealm
metadata: {name: far, namespace: rook-ceph}
---
apiVersion: ceph.rook.io/v1
kind: CephObjectZoneGroup
metadata: {name: far, namespace: rook-ceph}
spec: {realm: far}
---
apiVersion: ceph.rook.io/v1
kind: CephObjectZone
metadata: {name: far, namespace: rook-ceph}
spec:
  zoneGroup: far
  preservePoolsOnDelete: false
  metadataPool:
    replicated: {size: 3}
  dataPool:
    replicated: {size: 3}
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: accidents}
provisioner: rook-ceph.ceph.rook.io/bucket
reclaimPolicy: Delete
parameters: {objectStoreName: objects, objectStoreNamespace: rook-ceph}
