phase: Progressing
state: Creating
message: Configuring the Ceph cluster
conditions:
- type: Healthy
  status: 'True'
  reason: HealthOk
  message: HEALTH_OK
  lastHeartbeatTime: '2030-01-02T03:04:05Z'
  lastTransitionTime: '2030-01-02T03:04:05Z'
- type: UpToDate
  status: 'False'
  reason: ChangesPending
  message: the mgr has no module named nfs; its package may not be installed; Configuring
    the Ceph cluster
  lastHeartbeatTime: '2030-01-02T03:04:05Z'
  lastTransitionTime: '2030-01-02T03:04:05Z'
- type: Progressing
  status: 'True'
  reason: ClusterProgressing
  message: Configuring the Ceph cluster
  lastHeartbeatTime: '2030-01-02T03:04:05Z'
  lastTransitionTime: '2030-01-02T03:04:05Z'
ceph:
  health: HEALTH_OK
  lastChecked: '2030-01-02T03:04:05Z'
  details: {}
  capacity:
    bytesTotal: 26388279066624
    bytesUsed: 161061273600
    bytesAvailable: 26227217793024
    lastUpdated: '2030-01-02T03:04:05Z'
  versions:
    mon:
      ceph version 20.2.4 (0123abcd) tentacle (stable): 3
    mgr:
      ceph version 20.2.4 (0123abcd) tentacle (stable): 2
    osd:
      ceph version 20.2.4 (0123abcd) tentacle (stable): 6
    overall:
      ceph version 20.2.4 (0123abcd) tentacle (stable): 11
  fsid: 0a1b2c3d-1111-4222-8333-444455556666
mgr:
  active: a
  available: true
  host: ceph-1
  standbys:
  - b
storage:
  deviceClasses:
  - name: hdd
  osd:
    storeType:
      bluestore: 6
  deviceCounts:
    osd: 6
    selected: 0
    skipped: 6
  devices:
  - host: ceph-1
    device: /dev/disk/by-id/ata-SYSTEM1
    path: /dev/sda
    size: 240057409536
    model: ''
    state: skipped
    code: HasChildren
    reason: has sda1; those are looked at instead
  - host: ceph-1
    device: /dev/disk/by-id/ata-SYSTEM1-part1
    path: /dev/sda1
    size: 240056360960
    model: ''
    state: skipped
    code: Mounted
    reason: is mounted on /
  - host: ceph-1
    device: /dev/disk/by-id/wwn-0x5000c500a1b201b
    path: /dev/sdb
    size: 4398046511104
    model: ST4000NM
    state: osd.0
    code: ExistingOsd
    reason: osd.0, uuid 11111111-0000-4000-8000-000000000000
  - host: ceph-1
    device: /dev/disk/by-id/wwn-0x5000c500a1b201c
    path: /dev/sdc
    size: 4398046511104
    model: ST4000NM
    state: osd.1
    code: ExistingOsd
    reason: osd.1, uuid 11111111-0000-4000-8000-000000000001
  - host: ceph-2
    device: /dev/disk/by-id/ata-SYSTEM2
    path: /dev/sda
    size: 240057409536
    model: ''
    state: skipped
    code: HasChildren
    reason: has sda1; those are looked at instead
  - host: ceph-2
    device: /dev/disk/by-id/ata-SYSTEM2-part1
    path: /dev/sda1
    size: 240056360960
    model: ''
    state: skipped
    code: Mounted
    reason: is mounted on /
  - host: ceph-2
    device: /dev/disk/by-id/wwn-0x5000c500a1b202b
    path: /dev/sdb
    size: 4398046511104
    model: ST4000NM
    state: osd.2
    code: ExistingOsd
    reason: osd.2, uuid 11111111-0000-4000-8000-000000000002
  - host: ceph-2
    device: /dev/disk/by-id/wwn-0x5000c500a1b202c
    path: /dev/sdc
    size: 4398046511104
    model: ST4000NM
    state: osd.3
    code: ExistingOsd
    reason: osd.3, uuid 11111111-0000-4000-8000-000000000003
  - host: ceph-3
    device: /dev/disk/by-id/ata-SYSTEM3
    path: /dev/sda
    size: 240057409536
    model: ''
    state: skipped
    code: HasChildren
    reason: has sda1; those are looked at instead
  - host: ceph-3
    device: /dev/disk/by-id/ata-SYSTEM3-part1
    path: /dev/sda1
    size: 240056360960
    model: ''
    state: skipped
    code: Mounted
    reason: is mounted on /
  - host: ceph-3
    device: /dev/disk/by-id/wwn-0x5000c500a1b203b
    path: /dev/sdb
    size: 4398046511104
    model: ST4000NM
    state: osd.4
    code: ExistingOsd
    reason: osd.4, uuid 11111111-0000-4000-8000-000000000004
  - host: ceph-3
    device: /dev/disk/by-id/wwn-0x5000c500a1b203c
    path: /dev/sdc
    size: 4398046511104
    model: ST4000NM
    state: osd.5
    code: ExistingOsd
    reason: osd.5, uuid 11111111-0000-4000-8000-000000000005
version:
  version: 20.2.4-0
