---
# Only exports need the module. If Ceph refuses it, the last task of the role reports that.
- name: Turn on the mgr module nfs
  ceph_orchestrator.ceph.ceph_mgr_module:
    fsid: "{{ ceph_fsid | default('') }}"
    modules: [{name: nfs, enabled: true}]
  register: _nfs_module_result
  ignore_errors: true
  delegate_to: "{{ _cluster_quorum_host }}"
  run_once: true
  when: nfs_enable_module

- name: Write the objects that NFS servers share
  ceph_orchestrator.ceph.ceph_nfs:
    fsid: "{{ ceph_fsid | default('') }}"
    create_pool: "{{ nfs_create_pool }}"
    clusters: "{{ nfs_clusters }}"
  delegate_to: "{{ _cluster_quorum_host }}"
  run_once: true
  when: nfs_clusters | length > 0

# This comes before the servers: a server that is just starting may not notice a new export.
- name: Update the exports
  when: nfs_exports | length > 0
  block:
    - name: Write and remove exports
      ceph_orchestrator.ceph.ceph_nfs_export:
        fsid: "{{ ceph_fsid | default('') }}"
        exports: "{{ nfs_exports }}"
        timeout: 60  # the mgr mounts the filesystem and writes to a pool that may still be peering
      delegate_to: "{{ _cluster_quorum_host }}"
      run_once: true
  rescue:
    - name: Save the failed exports, and continue with the servers
      ansible.builtin.set_fact:
        _nfs_exports_error: "{{ ansible_failed_result.msg }}"
      when: ansible_failed_result is defined  # after run_once, only one host has the error
