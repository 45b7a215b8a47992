---
# Gathers the facts for `orchestrator recover`, or runs one of its steps. Each host has its options in `recovery`.
- name: Lock the cluster
  ansible.builtin.import_playbook: lock.yml

- name: Gather facts about the remaining mon stores and OSDs
  hosts: "{{ ceph_targets if recovery_step | default('') == 'look' else [] }}"
  gather_facts: false
  become: true
  tasks:
    - name: Read the mon stores and the OSDs
      ceph_orchestrator.ceph.ceph_recovery_info:
        fsid: "{{ ceph_fsid }}"
        read: "{{ recovery.read }}"

- name: Copy keys and OSD maps to the host of the new mon
  hosts: "{{ 'all' if recovery_step | default('') == 'rebuild' else [] }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Read the keyrings
      ceph_orchestrator.ceph.ceph_recovery_info:
        fsid: "{{ ceph_fsid }}"
        read: keys
      vars:
        ceph_secret_options: ""
      register: _recovery_keys
      no_log: true

    - name: Copy the OSD maps, which contain no keys
      when: recovery_source != ceph_admin_host
      block:
        # With sudo, Ansible would hold the whole file in memory.
        - name: Fetch the maps
          ansible.builtin.fetch:
            src: /var/lib/ceph-orchestrator/osd-maps
            dest: "{{ recovery_file }}"
            flat: true
          vars:
            ansible_become: false
          when: inventory_hostname == recovery_source

        - name: Send the maps
          ansible.builtin.copy:
            src: "{{ recovery_file }}"
            dest: /var/lib/ceph-orchestrator/osd-maps
            decrypt: false
            mode: "0600"
          when: inventory_hostname == ceph_admin_host

- name: Recover
  hosts: "{{ [] if recovery_step | default('look') == 'look' else ceph_targets }}"
  gather_facts: false
  become: true
  tasks:
    - name: Do the step {{ recovery_step }}
      ceph_orchestrator.ceph.ceph_recovery:
        fsid: "{{ ceph_fsid }}"
        step: "{{ recovery_step }}"
        mon: "{{ recovery_mon }}"
        addrs: "{{ recovery_addrs }}"
        wait: "{{ recovery_wait }}"
        mons: "{{ recovery.mons | default(omit) }}"
        kept_osds: "{{ recovery.kept_osds | default(omit) }}"
        networks: "{{ recovery.networks | default(omit) }}"
        osd: "{{ recovery.osd | default(omit) }}"
        epoch: "{{ recovery.epoch | default(omit) }}"
        known_osds: "{{ recovery.known_osds | default(omit) }}"
        from_store: "{{ recovery.from_store | default(omit) }}"
        caps: "{{ recovery.caps | default(omit) }}"
        several_ranks: "{{ recovery.several_ranks | default(omit) }}"
        keys: "{{ recovery_holders | map('extract', hostvars, ['_recovery_keys', 'held']) | list }}"
