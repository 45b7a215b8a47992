---
# A claim and a pod. Apply them when what files.yaml describes is Ready.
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
      image: quay.io/ceph/ceph:v20.2.5  # any image will do; the nodes have this one
      command: [sleep, infinity]
      volumeMounts: [{name: data, mountPath: /data}]
  volumes: [{name: data, persistentVolumeClaim: {claimName: files}}]
