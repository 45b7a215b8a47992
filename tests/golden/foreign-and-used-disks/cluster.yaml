apiVersion: ceph.rook.io/v1
kind: CephCluster
metadata:
  name: store
  namespace: rook-ceph
  annotations:
    ceph-orchestrator/new-cluster-despite: 9f8e7d6c-aaaa-4bbb-8ccc-ddddeeeeffff
spec:
  dataDirHostPath: /var/lib/rook
  mon: {count: 3}
  mgr: {count: 2}
  cephConfig:
    mon: {mon_data_avail_warn: "5"}
    osd: {osd_memory_target: 4G}
  storage:
    useAllNodes: true
    deviceFilter: "^sd[b-z]$"
