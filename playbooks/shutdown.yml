---
- name: Refuse an Ansible that is too old
  ansible.builtin.import_playbook: version.yml

# `orchestrator shutdown` and `start` run this once for each stage. It takes no lock, because the power will not wait
# for another run. That run finds the stored request before its next step.
- name: Carry out one stage of a shutdown or a start
  hosts: "{{ ceph_targets | default('mons[0]') }}"
  gather_facts: false
  become: true
  tasks:
    - name: Set or unset the flags, or wait for the mons
      ceph_orchestrator.ceph.ceph_shutdown:
        fsid: "{{ ceph_fsid | default('') }}"
        state: "{{ shutdown_cluster_state }}"
        note: "{{ shutdown_note | default(omit) }}"
        osds: "{{ shutdown_osds | default(omit) }}"
        wait: "{{ shutdown_wait | default(omit) }}"
      delegate_to: "{{ ceph_admin_host | default(inventory_hostname) }}"
      when: shutdown_cluster_state is defined

    - name: Hold, stop or start the daemons
      ansible.builtin.import_role:
        name: ceph_orchestrator.ceph.shutdown
      when: shutdown_cluster_state is not defined
