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
    osd_restarts_need_consent: true
    facts_restarting_osds:
    - 5
    - 2
    facts_restarting_at_once: 20
  inventory:
    all:
      hosts:
        ceph-1:
          osd_devices: []
          osd_crush_location: ''
          osd_record: a78a9bab466a9028
          osd_restarts:
          - 0
        ceph-3:
          osd_devices: []
          osd_crush_location: ''
          osd_record: 50fd4c53a017a56d
          osd_ignored_uuids:
          - 11111111-0000-4000-8000-000000000005
          osd_restarts:
          - 4
        ceph-2: {}
      children:
        ceph_targets:
          hosts:
            ceph-1: {}
            ceph-3: {}
