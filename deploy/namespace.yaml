---
# Where the operator and, with Rook's example manifests, the cluster live.
apiVersion: v1
kind: Namespace
metadata:
  name: rook-ceph
  labels:
    # OSDs and the Jobs that prepare disks are privileged, mons keep their stores on the node.
    pod-security.kubernetes.io/enforce: privileged
