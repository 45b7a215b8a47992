---
# `_mon_identity` has the cluster's fsid and keys. Its field `new` says whether the cluster is being created, and its
# field `seed` names a host whose mon has been in quorum.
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

# `mon_need_consent` lists the mons that this run restarts. `state: begun` is the module's call before a restart.
- name: Wait until the mons can restart without the loss of quorum
  ceph_orchestrator.ceph.ceph_restart:
    fsid: "{{ ceph_fsid | default('') }}"
    daemon: "mon.{{ item }}"
    state: begun
    wait: 60
  loop: "{{ mon_need_consent }}"
  delegate_to: "{{ _cluster_admin_host }}"
  run_once: true
  tags: mon_preflight

- name: Write the keyrings
  ansible.builtin.import_tasks: keyrings.yml
  tags: mon_prepare

# `_mon_joins_existing_cluster` is true if this run adds mons to an existing cluster.
- name: Read the monmap that new mons join
  ceph_orchestrator.ceph.ceph_ready_info:
    fsid: "{{ _mon_identity.fsid }}"
    wait: 0
  register: _mon_current_monmap
  delegate_to: "{{ _mon_identity.seed | default(_cluster_quorum_host, true) }}"
  when: _mon_joins_existing_cluster
  tags: mon_prepare

- name: Run ceph-mon --mkfs and start the mons
  ansible.builtin.import_tasks: mkfs.yml
  tags: mon_run

- name: Form the quorum
  ansible.builtin.import_tasks: quorum.yml
  tags: mon_run

- name: Apply the initial settings
  ansible.builtin.import_tasks: settings.yml
  tags: mon_run
