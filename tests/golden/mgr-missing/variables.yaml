- playbook: mgr.yml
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
    mgr_modules: []
    mgr_active_timeout: 0
  inventory:
    all:
      hosts:
        ceph-2:
          mgr_daemons:
          - id: c
            record: ead6874b75f3d8f3
        ceph-1: {}
        ceph-3: {}
      children:
        ceph_targets:
          hosts:
            ceph-2: {}
