---
# `nfs_removed` has the servers to remove from this host. `nfs_former_servers` has the ids of the removed servers of all
# hosts. `daemon_descriptions` and `absent_users` turn them into entries with `state: absent`.
- name: Remove the NFS servers of this host
  ansible.builtin.import_role:
    name: ceph_orchestrator.ceph.daemon
    tasks_from: absent
    rolespec_validate: false
  when: nfs_removed | length > 0
  vars:
    daemon_fsid: "{{ ceph_fsid | default('') }}"
    daemon_removed: "{{ nfs_removed | ceph_orchestrator.ceph.daemon_descriptions(_nfs_absent) }}"

# A stopping server requests a grace period on all other servers. The period ends when its entry is removed.
- name: Remove former servers from the grace database, and evict their sessions
  ceph_orchestrator.ceph.ceph_nfs:
    fsid: "{{ ceph_fsid | default('') }}"
    former_servers: "{{ nfs_former_servers }}"
    evict_dead_sessions: "{{ nfs_evict_dead_sessions }}"
  delegate_to: "{{ _cluster_quorum_host }}"
  run_once: true
  when: nfs_former_servers | length > 0 or nfs_evict_dead_sessions | length > 0

- name: Remove the users of former servers
  when: nfs_former_servers | length > 0
  block:
    - name: Remove the users
      ceph_orchestrator.ceph.ceph_auth:
        fsid: "{{ ceph_fsid | default('') }}"
        users: "{{ _nfs_former_users | ceph_orchestrator.ceph.absent_users }}"
      delegate_to: "{{ _cluster_quorum_host }}"
      run_once: true
      no_log: true
  rescue:
    - name: Report why the users were not removed
      ansible.builtin.fail:
        msg: "{{ ansible_failed_result.msg | default('a task failed on another host') }}"

# The config-key entry is removed last. As long as it exists, an interrupted deletion can be repeated.
- name: Remove the config-key entries of former NFS clusters
  ceph_orchestrator.ceph.ceph_nfs:
    fsid: "{{ ceph_fsid | default('') }}"
    former_clusters: "{{ nfs_former_clusters }}"
  delegate_to: "{{ _cluster_quorum_host }}"
  run_once: true
  when: nfs_former_clusters | length > 0 and _nfs_exports_error is not defined
