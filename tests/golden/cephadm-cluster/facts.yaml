# The hosts of a cluster that cephadm runs; none of them has /etc/ceph/ceph.conf.
members:
  - {name: ceph-1, address: 192.0.2.1}
  - {name: ceph-2, address: 192.0.2.2}
  - {name: ceph-3, address: 192.0.2.3}
hosts:
  ceph-1: &host
    hostname: ceph-1
    addresses: [192.0.2.1/24]
    ceph_version: 20.2.4
    binaries: [ceph, ceph-mon, ceph-mgr, ceph-osd, ceph-volume]
    conf: {present: false}
    daemons: []
    other_clusters:
      - fsid: 9f8e7d6c-aaaa-4bbb-8ccc-ddddeeeeffff
        keeper: cephadm
        path: /var/lib/ceph/9f8e7d6c-aaaa-4bbb-8ccc-ddddeeeeffff
        daemons: [mon.ceph-1, osd.0]
        running: true
    mon_ports:
      - {address: 192.0.2.1, port: 3300, program: ceph-mon}
      - {address: 192.0.2.1, port: 6789, program: ceph-mon}
    devices:
      - {name: sdb, path: /dev/sdb, by_id: /dev/disk/by-id/wwn-0x5000c500a1b201b, type: disk, size: 4398046511104, filesystem: ceph_bluestore, osd: {id: 0, uuid: 11111111-0000-4000-8000-000000000000, fsid: 9f8e7d6c-aaaa-4bbb-8ccc-ddddeeeeffff}}
  ceph-2: {<<: *host, hostname: ceph-2, addresses: [192.0.2.2/24]}
  ceph-3: {<<: *host, hostname: ceph-3, addresses: [192.0.2.3/24]}
