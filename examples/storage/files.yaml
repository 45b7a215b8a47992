---
# Volumes that pods on many nodes share (CephFS): a filesystem and its class.
apiVersion: ceph.rook.io/v1
kind: CephFilesystem
metadata: {name: shared, namespace: rook-ceph}
spec:
  metadataPool: {replicated: {size: 3}}
  dataPools: [{replicated: {size: 3}}]
  metadataServer: {activeCount: 1, activeStandby: true}
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: ceph-filesystem}
provisioner: rook-ceph.cephfs.csi.ceph.com  # begins with the operator's namespace
allowVolumeExpansion: true
parameters:
  clusterID: rook-ceph  # the namespace of the CephCluster, as for the Secrets
  fsName: shared
  csi.storage.k8s.io/provisioner-secret-name: rook-csi-cephfs-provisioner
  csi.storage.k8s.io/provisioner-secret-namespace: rook-ceph
  csi.storage.k8s.io/controller-expand-secret-name: rook-csi-cephfs-provisioner
  csi.storage.k8s.io/controller-expand-secret-namespace: rook-ceph
  csi.storage.k8s.io/controller-publish-secret-name: rook-csi-cephfs-provisioner
  csi.storage.k8s.io/controller-publish-secret-namespace: rook-ceph
  csi.storage.k8s.io/node-stage-secret-name: rook-csi-cephfs-node
  csi.storage.k8s.io/node-stage-secret-namespace: rook-ceph
