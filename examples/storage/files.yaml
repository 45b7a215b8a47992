---
# Volumes that pods on many nodes share (CephFS): a filesystem, its class, a claim and a pod.
apiVersion: ceph.rook.io/v1
kind: CephFilesystem
metadata: {name: shared, namespace: rook-ceph}
spec:
  metadataPool: {replicated: {size: 3}}
  dataPools: [{replicated: {size: 3}}]
  metadataServer: {activeCount: 1}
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
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: files, namespace: default}
spec:
  storageClassName: ceph-filesystem
  accessModes: [ReadWriteMany]
  resources: {requests: {storage: 1Gi}}
---
apiVersion: v1
kind: Pod
metadata: {name: files, namespace: default}
spec:
  terminationGracePeriodSeconds: 1
  containers:
    - name: shell
      image: quay.io/ceph/ceph:v20.2.4  # any image will do; the nodes have this one
      command: [sleep, infinity]
      volumeMounts: [{name: data, mountPath: /data}]
  volumes: [{name: data, persistentVolumeClaim: {claimName: files}}]
