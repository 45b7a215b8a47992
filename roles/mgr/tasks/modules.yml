---
# This comes before the first mgr starts, so that it starts with the modules. A module that Ceph refuses must not keep
# a mgr from starting, so the last task of the role reports it.
- name: Enable and disable mgr modules
  ceph_orchestrator.ceph.ceph_mgr_module:
    fsid: "{{ _mgr_fsid }}"
    modules: "{{ mgr_modules }}"
    record: true
  register: _mgr_modules_result
  ignore_errors: true
  delegate_to: "{{ _cluster_quorum_host }}"
  run_once: true
  when: mgr_modules | length > 0
