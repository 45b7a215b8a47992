---
- name: Record the time of an upgrade
  hosts: "{{ ceph_admin_host if upgrade_times_name is defined else [] }}"
  gather_facts: false
  become: true
  tasks:
    - name: Record how long this part of the upgrade has taken
      ceph_orchestrator.ceph.ceph_intent:
        fsid: "{{ ceph_fsid }}"
        intents: "{{ {upgrade_times_name: _times} }}"
      vars:
        _times:
          began: "{{ upgrade_times.began | default(upgrade_run_began) }}"
          ended: "{{ now().timestamp() }}"
          seconds: "{{ upgrade_times.seconds | default(0) | float + now().timestamp() - upgrade_run_began | float }}"
          daemons: "{{ upgrade_times.daemons | default(0) | int + upgrade_daemons | length }}"
      when: upgrade_run_began is defined and not ansible_check_mode
      failed_when: false # a failure to save statistics must not stop an upgrade

- name: Release the lock
  hosts: "{{ lock_release_hosts | default([]) }}"
  gather_facts: false
  become: true
  tasks:
    - name: Release the lock
      ceph_orchestrator.ceph.ceph_lock:
        fsid: "{{ ceph_fsid }}"
        owner: "{{ lock_owner }}"
        id: "{{ lock_id }}"
        in_cluster: "{{ lock_in_cluster and inventory_hostname == ceph_admin_host }}"
        state: absent
      changed_when: false
