---
# S3 buckets: a store and its class.
apiVersion: ceph.rook.io/v1
kind: CephObjectStore
metadata: {name: s3, namespace: rook-ceph}
spec:
  metadataPool: {replicated: {size: 3}}
  dataPool: {replicated: {size: 3}}
  gateway: {port: 80}
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: ceph-bucket}
provisioner: rook-ceph.ceph.rook.io/bucket
parameters: {objectStoreName: s3, objectStoreNamespace: rook-ceph}
