# A small cluster on three nodes with two disks each: `make demo-kubernetes` builds it.
# Rook accepts it too. For your own nodes, change `devices` and remove `cephConfig`.
apiVersion: ceph.rook.io/v1
kind: CephCluster
metadata:
  name: rook-ceph
  namespace: rook-ceph
spec:
  cephVersion:
    # The demo pulls nothing. Its nodes have Debian's Ceph 20 under this name.
    image: quay.io/ceph/ceph:v20.2.5
  dataDirHostPath: /var/lib/rook
  mon:
    count: 3
  mgr:
    count: 2
  cephConfig:
    global:
      # The nodes of the demo share one machine. Ceph would warn of its full disk.
      mon_data_avail_warn: "1"
      # After a busy moment of that machine, Ceph would warn of a slow network for up to 15 minutes.
      mon_warn_on_slow_ping_time: "20000"
    osd:
      osd_memory_target: "939524096"
      # Without this, each new OSD first writes 400 MB to measure its disk.
      osd_mclock_skip_benchmark: "true"
      # Ceph warns of a slow disk for one minute, not for one day.
      bluestore_slow_ops_warn_lifetime: "60"
  healthCheck:
    daemonHealth:
      status: {interval: 20s}
    # Each probe starts a program. Every 10 s for each daemon, that would keep the demo's machine busy.
    livenessProbe:
      mon: {probe: {periodSeconds: 60}}
      mgr: {probe: {periodSeconds: 60}}
      osd: {probe: {periodSeconds: 60}}
    muteHealthWarning:
      # Debian's mgr of Ceph 20 reports modules as crashed at each start, although they run.
      RECENT_MGR_MODULE_CRASH: {policy: mute}
  storage:
    useAllNodes: true
    devices:
      - name: /dev/disk/by-id/lab-disk-a
      - name: /dev/disk/by-id/lab-disk-b
