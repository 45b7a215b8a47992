---
# What the objects are made of: image, folders, network. How many daemons run where is the inventory's, by hand.
apiVersion: ceph.rook.io/v1
kind: CephCluster
metadata:
  name: rook-ceph
  namespace: rook-ceph
spec:
  cephVersion:
    image: quay.io/ceph/ceph:v20.2.5
  dataDirHostPath: /var/lib/rook
  mon:
    count: 3
  mgr:
    count: 2
  storage:
    useAllNodes: true
    devices:
      - name: /dev/disk/by-id/lab-disk-a
