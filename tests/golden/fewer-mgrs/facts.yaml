# A cluster as the manifest wants it.
members:
  - {name: ceph-1, address: 192.0.2.1}
  - {name: ceph-2, address: 192.0.2.2}
  - {name: ceph-3, address: 192.0.2.3}
identity: {fsid: 0a1b2c3d-1111-4222-8333-444455556666, established: true}
hosts:
  ceph-1:
    hostname: ceph-1
    addresses: [192.0.2.1/24]
    ceph_version: 20.2.4
    binaries: [ceph, ceph-mon, ceph-mgr, ceph-osd, ceph-volume]
    conf: {present: true, fsid: 0a1b2c3d-1111-4222-8333-444455556666, mon_host: "[v2:192.0.2.1:3300,v1:192.0.2.1:6789],[v2:192.0.2.2:3300,v1:192.0.2.2:6789],[v2:192.0.2.3:3300,v1:192.0.2.3:6789]"}
    daemons:
      - {type: mon, id: a, fsid: 0a1b2c3d-1111-4222-8333-444455556666, data: true, keyring: true, active: active, enabled: true, record: 9efa0f75fe7da785, monmap_epoch: 2, monmap: [{name: a, addr: 192.0.2.1}, {name: b, addr: 192.0.2.2}, {name: c, addr: 192.0.2.3}]}
      - {type: mgr, id: a, fsid: 0a1b2c3d-1111-4222-8333-444455556666, data: true, keyring: true, active: active, enabled: true, record: 1f2599e283457d83}
      - {type: osd, id: "0", fsid: 0a1b2c3d-1111-4222-8333-444455556666, data: true, keyring: true, active: active, enabled: true, record: a78a9bab466a9028, osd_uuid: 11111111-0000-4000-8000-000000000000}
      - {type: osd, id: "1", fsid: 0a1b2c3d-1111-4222-8333-444455556666, data: true, keyring: true, active: active, enabled: true, record: a78a9bab466a9028, osd_uuid: 11111111-0000-4000-8000-000000000001}
    devices:
      - {name: sda, path: /dev/sda, by_id: /dev/disk/by-id/ata-SYSTEM1, type: disk, size: 240057409536, partition_table: gpt, children: [sda1]}
      - {name: sda1, path: /dev/sda1, by_id: /dev/disk/by-id/ata-SYSTEM1-part1, type: part, parent: sda, size: 240056360960, filesystem: ext4, mountpoints: [/]}
      - {name: sdb, path: /dev/sdb, by_id: /dev/disk/by-id/wwn-0x5000c500a1b201b, type: disk, size: 4398046511104, rotational: true, model: ST4000NM, filesystem: ceph_bluestore, osd: {id: 0, uuid: 11111111-0000-4000-8000-000000000000, fsid: 0a1b2c3d-1111-4222-8333-444455556666}}
      - {name: sdc, path: /dev/sdc, by_id: /dev/disk/by-id/wwn-0x5000c500a1b201c, type: disk, size: 4398046511104, rotational: true, model: ST4000NM, filesystem: ceph_bluestore, osd: {id: 1, uuid: 11111111-0000-4000-8000-000000000001, fsid: 0a1b2c3d-1111-4222-8333-444455556666}}
  ceph-2:
    hostname: ceph-2
    addresses: [192.0.2.2/24]
    ceph_version: 20.2.4
    binaries: [ceph, ceph-mon, ceph-mgr, ceph-osd, ceph-volume]
    conf: {present: true, fsid: 0a1b2c3d-1111-4222-8333-444455556666, mon_host: "[v2:192.0.2.1:3300,v1:192.0.2.1:6789],[v2:192.0.2.2:3300,v1:192.0.2.2:6789],[v2:192.0.2.3:3300,v1:192.0.2.3:6789]"}
    daemons:
      - {type: mon, id: b, fsid: 0a1b2c3d-1111-4222-8333-444455556666, data: true, keyring: true, active: active, enabled: true, record: 0376c4210bdab155, monmap_epoch: 2, monmap: [{name: a, addr: 192.0.2.1}, {name: b, addr: 192.0.2.2}, {name: c, addr: 192.0.2.3}]}
      - {type: mgr, id: b, fsid: 0a1b2c3d-1111-4222-8333-444455556666, data: true, keyring: true, active: active, enabled: true, record: 02c860a44317440e}
      - {type: osd, id: "2", fsid: 0a1b2c3d-1111-4222-8333-444455556666, data: true, keyring: true, active: active, enabled: true, record: 42efa7e300304919, osd_uuid: 11111111-0000-4000-8000-000000000002}
      - {type: osd, id: "3", fsid: 0a1b2c3d-1111-4222-8333-444455556666, data: true, keyring: true, active: active, enabled: true, record: 42efa7e300304919, osd_uuid: 11111111-0000-4000-8000-000000000003}
    devices:
      - {name: sda, path: /dev/sda, by_id: /dev/disk/by-id/ata-SYSTEM2, type: disk, size: 240057409536, partition_table: gpt, children: [sda1]}
      - {name: sda1, path: /dev/sda1, by_id: /dev/disk/by-id/ata-SYSTEM2-part1, type: part, parent: sda, size: 240056360960, filesystem: ext4, mountpoints: [/]}
      - {name: sdb, path: /dev/sdb, by_id: /dev/disk/by-id/wwn-0x5000c500a1b202b, type: disk, size: 4398046511104, rotational: true, model: ST4000NM, filesystem: ceph_bluestore, osd: {id: 2, uuid: 11111111-0000-4000-8000-000000000002, fsid: 0a1b2c3d-1111-4222-8333-444455556666}}
      - {name: sdc, path: /dev/sdc, by_id: /dev/disk/by-id/wwn-0x5000c500a1b202c, type: disk, size: 4398046511104, rotational: true, model: ST4000NM, filesystem: ceph_bluestore, osd: {id: 3, uuid: 11111111-0000-4000-8000-000000000003, fsid: 0a1b2c3d-1111-4222-8333-444455556666}}
  ceph-3:
    hostname: ceph-3
    addresses: [192.0.2.3/24]
    ceph_version: 20.2.4
    binaries: [ceph, ceph-mon, ceph-mgr, ceph-osd, ceph-volume]
    conf: {present: true, fsid: 0a1b2c3d-1111-4222-8333-444455556666, mon_host: "[v2:192.0.2.1:3300,v1:192.0.2.1:6789],[v2:192.0.2.2:3300,v1:192.0.2.2:6789],[v2:192.0.2.3:3300,v1:192.0.2.3:6789]"}
    daemons:
      - {type: mon, id: c, fsid: 0a1b2c3d-1111-4222-8333-444455556666, data: true, keyring: true, active: active, enabled: true, record: 8ae31fd6643b0845, monmap_epoch: 2, monmap: [{name: a, addr: 192.0.2.1}, {name: b, addr: 192.0.2.2}, {name: c, addr: 192.0.2.3}]}
      - {type: osd, id: "4", fsid: 0a1b2c3d-1111-4222-8333-444455556666, data: true, keyring: true, active: active, enabled: true, record: 50fd4c53a017a56d, osd_uuid: 11111111-0000-4000-8000-000000000004}
      - {type: osd, id: "5", fsid: 0a1b2c3d-1111-4222-8333-444455556666, data: true, keyring: true, active: active, enabled: true, record: 50fd4c53a017a56d, osd_uuid: 11111111-0000-4000-8000-000000000005}
    devices:
      - {name: sda, path: /dev/sda, by_id: /dev/disk/by-id/ata-SYSTEM3, type: disk, size: 240057409536, partition_table: gpt, children: [sda1]}
      - {name: sda1, path: /dev/sda1, by_id: /dev/disk/by-id/ata-SYSTEM3-part1, type: part, parent: sda, size: 240056360960, filesystem: ext4, mountpoints: [/]}
      - {name: sdb, path: /dev/sdb, by_id: /dev/disk/by-id/wwn-0x5000c500a1b203b, type: disk, size: 4398046511104, rotational: true, model: ST4000NM, filesystem: ceph_bluestore, osd: {id: 4, uuid: 11111111-0000-4000-8000-000000000004, fsid: 0a1b2c3d-1111-4222-8333-444455556666}}
      - {name: sdc, path: /dev/sdc, by_id: /dev/disk/by-id/wwn-0x5000c500a1b203c, type: disk, size: 4398046511104, rotational: true, model: ST4000NM, filesystem: ceph_bluestore, osd: {id: 5, uuid: 11111111-0000-4000-8000-000000000005, fsid: 0a1b2c3d-1111-4222-8333-444455556666}}
cluster:
  fsid: 0a1b2c3d-1111-4222-8333-444455556666
  quorum_names: [a, b, c]
  mons:
    - {name: a, rank: 0, addrs: ["v2:192.0.2.1:3300/0", "v1:192.0.2.1:6789/0"]}
    - {name: b, rank: 1, addrs: ["v2:192.0.2.2:3300/0", "v1:192.0.2.2:6789/0"]}
    - {name: c, rank: 2, addrs: ["v2:192.0.2.3:3300/0", "v1:192.0.2.3:6789/0"]}
  status: {health: {status: HEALTH_OK, checks: {}}}
  versions: {mon: {ceph version 20.2.4 (0123abcd) tentacle (stable): 3}, mgr: {ceph version 20.2.4 (0123abcd) tentacle (stable): 2}, osd: {ceph version 20.2.4 (0123abcd) tentacle (stable): 6}, overall: {ceph version 20.2.4 (0123abcd) tentacle (stable): 11}}
  mutes: []
  failure_domains: []
  df: {total_bytes: 26388279066624, total_used_raw_bytes: 161061273600, total_avail_bytes: 26227217793024}
  osds:
    - {id: 0, uuid: 11111111-0000-4000-8000-000000000000, up: true, in: true, host: ceph-1, device_class: hdd}
    - {id: 1, uuid: 11111111-0000-4000-8000-000000000001, up: true, in: true, host: ceph-1, device_class: hdd}
    - {id: 2, uuid: 11111111-0000-4000-8000-000000000002, up: true, in: true, host: ceph-2, device_class: hdd}
    - {id: 3, uuid: 11111111-0000-4000-8000-000000000003, up: true, in: true, host: ceph-2, device_class: hdd}
    - {id: 4, uuid: 11111111-0000-4000-8000-000000000004, up: true, in: true, host: ceph-3, device_class: hdd}
    - {id: 5, uuid: 11111111-0000-4000-8000-000000000005, up: true, in: true, host: ceph-3, device_class: hdd}
  mgr: {available: true, active: a, standbys: [b]}
  mgr_modules: {enabled: [prometheus], always_on: [balancer], available: [alerts, balancer, prometheus]}
  config:
    - {section: mon, mask: "", name: mon_data_avail_warn, value: "5"}
    - {section: osd, mask: "", name: osd_memory_target, value: "4294967296"}
  auth:
    - {entity: mgr.a, caps: {mds: allow *, mon: allow profile mgr, osd: allow *}}
    - {entity: mgr.b, caps: {mds: allow *, mon: allow profile mgr, osd: allow *}}
  errors: []
