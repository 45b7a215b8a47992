---
# A claim and a pod. Apply them when what block.yaml describes is Ready.
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: block, namespace: default}
spec:
  storageClassName: ceph-block
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: 1Gi}}
---
apiVersion: v1
kind: Pod
metadata: {name: block, namespace: default}
spec:
  terminationGracePeriodSeconds: 1
  containers:
    - name: shell
      image: quay.io/ceph/ceph:v20.2.5  # any image will do; the nodes have this one
      command: [sleep, infinity]
      volumeMounts: [{name: data, mountPath: /data}]
  volumes: [{name: data, persistentVolumeClaim: {claimName: block}}]
