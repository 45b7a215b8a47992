---
- name: Lock the cluster
  ansible.builtin.import_playbook: lock.yml

# The orchestrator lists the daemons in the host variables mon_removed, mgr_removed and osd_removed, and daemons of
# other types in daemon_removed. The other types are removed first, because they need the OSDs until they have stopped.
# The mons are removed last, because removing any other daemon needs a quorum.
- name: Remove daemons
  hosts: "{{ ceph_targets | default('ceph_targets') }}"
  gather_facts: false
  become: true
  tasks:
    - name: Remove daemons that need OSDs
      ansible.builtin.include_role:
        name: ceph_orchestrator.ceph.daemon
        tasks_from: absent
      vars:
        daemon_fsid: "{{ ceph_fsid | default('') }}"
      when: daemon_removed | default([]) | length > 0

    - name: Remove mgrs
      ansible.builtin.include_role:
        name: ceph_orchestrator.ceph.mgr
        tasks_from: absent
      when: mgr_removed | default([]) | length > 0 or mgr_removed_users | default([]) | length > 0

    - name: Remove OSDs
      ansible.builtin.include_role:
        name: ceph_orchestrator.ceph.osd
        tasks_from: absent
      when: osd_removed | default([]) | length > 0

    - name: Remove mons
      ansible.builtin.include_role:
        name: ceph_orchestrator.ceph.mon
        tasks_from: absent
      when: mon_removed | default([]) | length > 0 or mon_unmapped | default([]) | length > 0

- name: Unlock the cluster
  ansible.builtin.import_playbook: unlock.yml

- name: Report the present state
  ansible.builtin.import_playbook: facts.yml
