# What `make demo` builds: the cluster of cluster.yaml, and places to store data in it.
# Rook accepts it too. For your own hosts, change `devices`, remove `cephConfig`, and keep the objects that you need.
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
---
# Images of block devices, such as the disks of virtual machines.
apiVersion: ceph.rook.io/v1
kind: CephBlockPool
metadata:
  name: images
  namespace: rook-ceph
spec:
  replicated: {size: 3, requireSafeReplicaSize: true}
---
# Files that many clients use at the same time.
apiVersion: ceph.rook.io/v1
kind: CephFilesystem
metadata:
  name: files
  namespace: rook-ceph
spec:
  metadataPool:
    replicated: {size: 3, requireSafeReplicaSize: true}
  dataPools:
    - name: data
      replicated: {size: 3, requireSafeReplicaSize: true}
  metadataServer:
    activeCount: 1
    activeStandby: true
---
# Objects that applications reach over HTTP, with S3.
apiVersion: ceph.rook.io/v1
kind: CephObjectStore
metadata:
  name: objects
  namespace: rook-ceph
spec:
  metadataPool:
    replicated: {size: 3, requireSafeReplicaSize: true}
  dataPool:
    replicated: {size: 3, requireSafeReplicaSize: true}
  gateway:
    port: 80
    instances: 2
---
# An application with keys for the object store.
apiVersion: ceph.rook.io/v1
kind: CephObjectStoreUser
metadata:
  name: alice
  namespace: rook-ceph
spec:
  store: objects
---
# An application that may use the pool and the filesystem.
apiVersion: ceph.rook.io/v1
kind: CephClient
metadata:
  name: app
  namespace: rook-ceph
spec:
  caps:
    mon: profile rbd, allow r fsname=files
    mds: allow rw fsname=files
    osd: profile rbd pool=images, allow rw tag cephfs data=files
