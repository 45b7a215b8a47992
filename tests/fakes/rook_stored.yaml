# Recorded from an API server on which Rook 1.20.6 ran. Rook adds empty values to each spec.
apiVersion: ceph.rook.io/v1
kind: CephBlockPoolRadosNamespace
metadata: {name: namespace-a, namespace: rook-ceph}
spec: {blockPoolName: replicapool}
status:
  info: {clusterID: 80fc4f4bacc064be641633e6ed25ba7e}
  mirroringInfo: {}
  mirroringStatus: {}
  phase: Ready
  snapshotScheduleStatus: {}
---
apiVersion: ceph.rook.io/v1
kind: CephBlockPool
metadata: {name: replicapool, namespace: rook-ceph}
spec:
  application: ''
  erasureCoded: {codingChunks: 0, dataChunks: 0}
  failureDomain: host
  mirroring: {}
  parameters: {compression_mode: none}
  quotas: {}
  replicated: {requireSafeReplicaSize: true, size: 3}
  statusCheck:
    mirror: {}
status:
  cephx:
    peerToken: {}
  info: {failureDomain: host, type: Replicated}
  observedGeneration: 2
  phase: Ready
  poolID: 3
---
apiVersion: ceph.rook.io/v1
kind: CephClient
metadata: {name: glance, namespace: rook-ceph}
spec:
  caps: {mon: profile rbd, osd: profile rbd pool=images}
  security:
    cephx: {}
status:
  cephx: {keyCephVersion: 20.2.4-0, keyGeneration: 1}
  info: {secretName: rook-ceph-client-glance}
  observedGeneration: 2
  phase: Ready
---
apiVersion: ceph.rook.io/v1
kind: CephCluster
metadata: {name: rook-ceph, namespace: rook-ceph}
spec:
  cephConfig:
    global: {mon_data_avail_warn: '1'}
    osd: {bluestore_slow_ops_warn_lifetime: '60', osd_memory_target: '939524096'}
  cephVersion: {image: 'quay.io/ceph/ceph:v20'}
  cleanupPolicy:
    sanitizeDisks: {}
    wipeDevicesFromOtherClusters: false
  crashCollector: {disable: true}
  csi:
    cephfs: {}
    readAffinity: {enabled: false}
  dashboard: {}
  dataDirHostPath: /var/lib/rook
  disruptionManagement: {}
  external: {}
  healthCheck:
    daemonHealth:
      mon: {}
      osd: {}
      status: {}
    livenessProbe:
      mgr: {disabled: true}
      mon: {disabled: true}
      osd: {disabled: true}
    muteHealthWarning:
      AUTH_INSECURE_CLIENT_KEY_TYPE: {policy: mute}
      AUTH_INSECURE_KEYS_ALLOWED: {policy: mute}
      AUTH_INSECURE_KEYS_CREATABLE: {policy: mute}
      AUTH_INSECURE_ROTATING_SERVICE_KEY_TYPE: {policy: mute}
      RECENT_MGR_MODULE_CRASH: {policy: mute}
    startupProbe:
      mgr: {disabled: true}
      mon: {disabled: true}
      osd: {disabled: true}
  logCollector: {}
  mgr: {count: 2}
  mon: {count: 3}
  monitoring: {metricsDisabled: true}
  network:
    multiClusterService: {}
  security:
    cephx:
      csi: {keyType: aes}
      daemon: {}
      rbdMirrorPeer: {}
    keyRotation: {enabled: false}
    kms: {}
  storage:
    devices:
    - {name: /dev/disk/by-id/lab-disk-a}
    - {name: /dev/disk/by-id/lab-disk-b}
    flappingRestartIntervalHours: 0
    migration: {}
    store: {}
    useAllNodes: true
---
apiVersion: ceph.rook.io/v1
kind: CephFilesystemMirror
metadata: {name: my-fs-mirror, namespace: rook-ceph}
spec: {}
status:
  cephx:
    daemon: {keyCephVersion: 20.2.4-0, keyGeneration: 1}
  observedGeneration: 1
  phase: Ready
---
apiVersion: ceph.rook.io/v1
kind: CephFilesystem
metadata: {name: myfs, namespace: rook-ceph}
spec:
  dataPools:
  - application: ''
    erasureCoded: {codingChunks: 0, dataChunks: 0}
    failureDomain: host
    mirroring: {}
    name: replicated
    quotas: {}
    replicated: {size: 3}
    statusCheck:
      mirror: {}
  metadataPool:
    application: ''
    erasureCoded: {codingChunks: 0, dataChunks: 0}
    mirroring: {}
    quotas: {}
    replicated: {size: 3}
    statusCheck:
      mirror: {}
  metadataServer:
    activeCount: 1
    activeStandby: true
    placement: {}
    resources: {}
  preserveFilesystemOnDelete: true
  statusCheck:
    mirror: {}
status:
  cephx:
    daemon: {keyCephVersion: 20.2.4-0, keyGeneration: 1, keyType: aes256k}
  observedGeneration: 2
  phase: Ready
---
apiVersion: ceph.rook.io/v1
kind: CephFilesystemSubVolumeGroup
metadata: {name: group-a, namespace: rook-ceph}
spec:
  dataPoolName: ''
  filesystemName: myfs
  pinning: {distributed: 1}
status:
  info: {clusterID: 4df0bb6e1b7ddc0c1ea080cbe043dd1a, pinning: distributed=1}
  observedGeneration: 2
  phase: Ready
---
apiVersion: ceph.rook.io/v1
kind: CephNFS
metadata: {name: my-nfs, namespace: rook-ceph}
spec:
  rados: {}
  security: null
  server:
    active: 1
    logLevel: NIV_INFO
    placement: {}
    resources: {}
status:
  cephx:
    daemon: {keyCephVersion: 20.2.4-0, keyGeneration: 1}
  observedGeneration: 2
  phase: Ready
---
apiVersion: ceph.rook.io/v1
kind: CephObjectStore
metadata: {name: my-store, namespace: rook-ceph}
spec:
  auth: {}
  dataPool:
    application: ''
    erasureCoded: {codingChunks: 0, dataChunks: 0}
    failureDomain: host
    mirroring: {}
    quotas: {}
    replicated: {size: 3}
    statusCheck:
      mirror: {}
  gateway:
    instances: 1
    placement: {}
    port: 80
    resources: {}
  healthCheck: {}
  metadataPool:
    application: ''
    erasureCoded: {codingChunks: 0, dataChunks: 0}
    failureDomain: host
    mirroring: {}
    quotas: {}
    replicated: {size: 3}
    statusCheck:
      mirror: {}
  protocols: {swift: null}
  sharedPools: {preserveRadosNamespaceDataOnDelete: false}
  zone: {name: ''}
status:
  cephx:
    daemon: {keyCephVersion: 20.2.4-0, keyGeneration: 1}
  endpoints:
    insecure: ['http://rook-ceph-rgw-my-store.rook-ceph.svc:80']
    secure: []
  info: {endpoint: 'http://rook-ceph-rgw-my-store.rook-ceph.svc:80'}
  observedGeneration: 2
  phase: Ready
  replicas: 1
  selector: app=rook-ceph-rgw,ceph_daemon_id=my-store,rgw=my-store,rook_cluster=rook-ceph,rook_object_store=my-store
---
apiVersion: ceph.rook.io/v1
kind: CephObjectStoreUser
metadata: {name: my-user, namespace: rook-ceph}
spec: {displayName: my display name, store: my-store}
status:
  info: {secretName: rook-ceph-object-user-my-store-my-user}
  observedGeneration: 1
  phase: Ready
---
apiVersion: ceph.rook.io/v1
kind: CephRBDMirror
metadata: {name: my-rbd-mirror, namespace: rook-ceph}
spec: {count: 1}
status:
  cephx:
    daemon: {keyCephVersion: 20.2.4-0, keyGeneration: 1}
  observedGeneration: 1
  phase: Ready
---
apiVersion: objectbucket.io/v1alpha1
kind: ObjectBucketClaim
metadata: {name: ceph-delete-bucket, namespace: rook-ceph}
spec: {bucketName: ceph-bkt-40380b38-08c7-402b-bb12-2c0f8601540a, generateBucketName: ceph-bkt, storageClassName: rook-ceph-delete-bucket}
status: {phase: Pending}
