---
# A snapshot of the volume of block-pod.yaml, and a pod with a copy of it.
apiVersion: snapshot.storage.k8s.io/v1
kind: VolumeSnapshot
metadata: {name: block, namespace: default}
spec:
  volumeSnapshotClassName: ceph-block
  source: {persistentVolumeClaimName: block}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: restored, namespace: default}
spec:
  storageClassName: ceph-block
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: 2Gi}}  # not less than the first volume
  dataSource: {apiGroup: snapshot.storage.k8s.io, kind: VolumeSnapshot, name: block}
---
apiVersion: v1
kind: Pod
metadata: {name: restored, namespace: default}
spec:
  terminationGracePeriodSeconds: 1
  containers:
    - name: shell
      image: quay.io/ceph/ceph:v20.2.5  # any image will do; the nodes have this one
      command: [sleep, infinity]
      volumeMounts: [{name: data, mountPath: /data}]
  volumes: [{name: data, persistentVolumeClaim: {claimName: restored}}]
