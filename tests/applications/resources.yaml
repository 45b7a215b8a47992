---
# One resource of each kind. The tests on hosts and in Kubernetes both use this file.
apiVersion: ceph.rook.io/v1
kind: CephBlockPool
metadata: {name: images, namespace: rook-ceph}
spec:
  enableRBDStats: true
  replicated: {size: 3}
---
apiVersion: ceph.rook.io/v1
kind: CephBlockPoolRadosNamespace
metadata: {name: blue, namespace: rook-ceph}
spec: {blockPoolName: images}
---
apiVersion: ceph.rook.io/v1
kind: CephClient
metadata:
  name: app
  namespace: rook-ceph
  annotations: {ceph-orchestrator/keyring-hosts: ceph-2}
spec:
  caps: {mon: profile rbd, osd: profile rbd pool=images namespace=blue}
---
apiVersion: ceph.rook.io/v1
kind: CephFilesystem
metadata: {name: files, namespace: rook-ceph}
spec:
  metadataPool:
    replicated: {size: 3}
  dataPools:
    - name: data
      replicated: {size: 3}
  metadataServer: {activeCount: 1, activeStandby: true}
---
apiVersion: ceph.rook.io/v1
kind: CephFilesystemSubVolumeGroup
metadata: {name: team-a, namespace: rook-ceph}
spec: {filesystemName: files, quota: 1Gi}
---
apiVersion: ceph.rook.io/v1
kind: CephObjectStore
metadata: {name: objects, namespace: rook-ceph}
spec:
  metadataPool:
    replicated: {size: 3}
  dataPool:
    replicated: {size: 3}
  gateway: {port: 8000, instances: 1}
---
apiVersion: ceph.rook.io/v1
kind: CephObjectStoreUser
metadata: {name: alice, namespace: rook-ceph}
spec:
  store: objects
  quotas: {maxBuckets: 10}
