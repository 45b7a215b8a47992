---
- name: Find the mons
  ansible.builtin.import_role:
    name: ceph_orchestrator.ceph.daemon
    tasks_from: members
    rolespec_validate: false
  when: ceph_mons is not defined
  tags: always

- name: Check the hosts before anything is changed
  ansible.builtin.import_tasks: preflight.yml
  tags: mon_preflight

- name: Wait until the quorum can do without the mons that restart
  ceph_orchestrator.ceph.ceph_restart:
    fsid: "{{ ceph_fsid | default('') }}"
    daemon: "mon.{{ item }}"
    state: begun
    wait: 60
  loop: "{{ mon_need_consent }}"
  delegate_to: "{{ _cluster_admin_host }}"
  run_once: true
  tags: mon_preflight

- name: Write the cluster's identity
  ansible.builtin.import_tasks: prepare.yml
  tags: mon_prepare

- name: Run the mons
  ansible.builtin.import_tasks: run.yml
  tags: mon_run
