# The same cluster as bench/floor.sh builds: three mons, two mgrs, one OSD on each host.
apiVersion: ceph.rook.io/v1
kind: CephCluster
metadata:
  name: bench
  namespace: rook-ceph
spec:
  dataDirHostPath: /var/lib/rook
  mon:
    count: 3
  mgr:
    count: 2
  cephConfig:
    global:
      mon_data_avail_warn: "1"
    osd:
      osd_memory_target: "939524096"
  storage:
    useAllNodes: true
    devices:
      - name: /dev/disk/by-id/lab-disk-a
