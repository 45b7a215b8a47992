---
# A command of `init` runs only if the file in `creates` is missing. In Kubernetes the mon's pod makes its store.
- name: Create the store of each new mon with ceph-mon --mkfs, and start the mons
  ansible.builtin.import_role:
    name: ceph_orchestrator.ceph.daemon
    rolespec_validate: false
  when: _mon_daemons | length > 0
  vars:
    daemon_conf: "{{ _mon_conf }}"
    # `_mon_daemons_with_addresses` has the mons of this host with their addresses. `daemon_descriptions` copies the
    # template `_mon_description` for each of them.
    daemon_instances: "{{ _mon_daemons_with_addresses | ceph_orchestrator.ceph.daemon_descriptions(_mon_description) }}"
    daemon_ports: "{{ _mon_daemons | ceph_orchestrator.ceph.tcp_ports }}"
    # The mons of a new cluster are enabled at boot only after their first quorum.
    daemon_enabled: "{{ not _mon_identity.new }}"
    # `{id}` and `{addrs}` in single braces are replaced by each mon's own values.
    _mon_description:
      type: mon
      data_dir: /var/lib/ceph/mon/ceph-{id}
      settings:
        public_addrv: "{addrs}"
      init:
        - argv: >-
            {{ ['monmaptool', '--create', '--clobber', '--fsid', _mon_identity.fsid]
               + (_mon_monmap | ceph_orchestrator.ceph.monmap_arguments)
               + ['/run/ceph-mon.{id}.monmap'] }}
          creates: /var/lib/ceph/mon/ceph-{id}/store.db
        # The mon with the lowest rank waits up to 10 seconds for the others. A new cluster then elects its leader
        # faster.
        - argv: "{{ '/run/ceph-mon.{id}.monmap' | ceph_orchestrator.ceph.lowest_rank_last('{id}') }}"
          creates: /var/lib/ceph/mon/ceph-{id}/store.db
        - argv:
            - ceph-mon
            - --mkfs
            - --id={id}
            - --fsid={{ _mon_identity.fsid }}
            - --monmap=/run/ceph-mon.{id}.monmap
            - --keyring=/etc/ceph/ceph.mon.keyring
            - --mon-data=/var/lib/ceph/mon/ceph-{id}/.mkfs
            # This command runs as root. It must not create a log file, because the mon could not write to that file.
            - --log-to-file=false
          creates: /var/lib/ceph/mon/ceph-{id}/store.db
          # The store is built in this folder and then moved into place.
          staging: /var/lib/ceph/mon/ceph-{id}/.mkfs
        - argv:
            - install
            - --owner=ceph
            - --group=ceph
            - --mode=0600
            - /etc/ceph/ceph.mon.keyring
            - /var/lib/ceph/mon/ceph-{id}/keyring
          creates: /var/lib/ceph/mon/ceph-{id}/keyring
