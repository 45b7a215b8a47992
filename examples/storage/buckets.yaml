---
# S3 buckets: a store, its class, a claim, and a pod with the address and the keys in its environment.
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
---
apiVersion: objectbucket.io/v1alpha1
kind: ObjectBucketClaim
metadata: {name: bucket, namespace: default}
spec: {storageClassName: ceph-bucket, generateBucketName: example}
---
apiVersion: v1
kind: Pod
metadata: {name: bucket, namespace: default}
spec:
  terminationGracePeriodSeconds: 1
  containers:
    - name: shell
      image: quay.io/ceph/ceph:v20.2.4  # any image will do; the nodes have this one
      command: [sleep, infinity]
      envFrom: [{configMapRef: {name: bucket}}, {secretRef: {name: bucket}}]
