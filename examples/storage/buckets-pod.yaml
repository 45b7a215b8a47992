---
# A claim, and a pod with the address and the keys in its environment.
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
      image: quay.io/ceph/ceph:v20.2.5  # any image will do; the nodes have this one
      command: [sleep, infinity]
      envFrom: [{configMapRef: {name: bucket}}, {secretRef: {name: bucket}}]
