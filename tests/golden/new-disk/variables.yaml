- playbook: osd.yml
  extra:
    ceph_targets: ceph_targets
    ceph_fsid: 0a1b2c3d-1111-4222-8333-444455556666
    ceph_mons:
    - name: a
      host: ceph-1
      address: 192.0.2.1
      addrs: '[v2:192.0.2.1:3300,v1:192.0.2.1:6789]'
    - name: b
      host: ceph-2
      address: 192.0.2.2
      addrs: '[v2:192.0.2.2:3300,v1:192.0.2.2:6789]'
    - name: c
      host: ceph-3
      address: 192.0.2.3
      addrs: '[v2:192.0.2.3:3300,v1:192.0.2.3:6789]'
    ceph_admin_host: ceph-1
    osd_look_first: false
  inventory:
    all:
      hosts:
        ceph-2:
          osd_devices:
          - path: /dev/disk/by-id/wwn-0x5000c500a1b202d
          osd_crush_location: ''
          osd_record: 42efa7e300304919
        ceph-1: {}
        ceph-3: {}
      children:
        ceph_targets:
          hosts:
            ceph-2: {}
