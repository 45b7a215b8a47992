# A small cluster on three hosts with two disks each. demo.yaml has places for data in it too.
# Rook accepts it too. For your own hosts, change `devices` and remove `cephConfig`.
apiVersion: ceph.rook.io/v1
kind: CephCluster
metadata:
  name: demo
  namespace: rook-ceph
spec:
  dataDirHostPath: /var/lib/rook
  mon:
    count: 3
  mgr:
    count: 2
  cephConfig:
    global:
      # The hosts of the demo share one machine. Ceph would warn of its full disk.
      mon_data_avail_warn: "1"
    osd:
      osd_memory_target: "939524096"
      # Without this, each new OSD first writes 400 MB to measure its disk.
      osd_mclock_skip_benchmark: "true"
  healthCheck:
    muteHealthWarning:
      # Debian's mgr of Ceph 20 reports modules as crashed at each start, although they run.
      RECENT_MGR_MODULE_CRASH: {policy: mute}
  storage:
    useAllNodes: true
    devices:
      - name: /dev/disk/by-id/lab-disk-a
      - name: /dev/disk/by-id/lab-disk-b
