---
- name: Refuse an Ansible that is too old
  ansible.builtin.import_playbook: version.yml

- name: Time a run of an upgrade
  hosts: "{{ ceph_admin_host if upgrade_times_name is defined else [] }}"
  gather_facts: false
  tasks:
    - name: Save the start time of the run
      ansible.builtin.set_fact:
        upgrade_run_began: "{{ now().timestamp() }}"

# Only one orchestrator works on the cluster at a time. Playbooks that a person runs take no lock.
- name: Hold the lock
  hosts: "{{ lock_hosts | default([]) }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    # The lock is not part of the host's wanted state, so it never counts as a change.
    - name: Hold the lock
      ceph_orchestrator.ceph.ceph_lock:
        fsid: "{{ ceph_fsid }}"
        owner: "{{ lock_owner }}"
        id: "{{ lock_id }}"
        seconds: "{{ lock_seconds }}"
        renew: "{{ lock_renew | default(false) }}"
        in_cluster: "{{ lock_in_cluster and inventory_hostname == ceph_admin_host }}"
      register: lock_taken
      changed_when: false
      failed_when: lock_taken.failed | default(false) or lock_taken.holder | default(none) is not none
