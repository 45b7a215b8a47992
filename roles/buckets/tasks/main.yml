---
# If one ObjectBucketClaim (OBC) fails, the others are still processed. The last task reports the failure.
- name: Create the buckets and users of the OBCs
  ceph_orchestrator.ceph.ceph_bucket_claim:
    fsid: "{{ ceph_fsid | default('') }}"
    namespace: "{{ buckets_namespace }}"
    claims: "{{ buckets_wanted }}"
  register: _buckets_created
  delegate_to: "{{ _cluster_admin_host }}"
  run_once: true
  no_log: true
  ignore_errors: true
  when: buckets_wanted | length > 0

- name: Write and remove the files of the OBCs
  ceph_orchestrator.ceph.ceph_bucket_file:
    claims: "{{ buckets_files }}"
    removed: "{{ buckets_files_removed }}"
    # A host gets only the keys of its own files.
    secrets: >-
      {{ _buckets_created.secrets | default({}) | dict2items | selectattr('key', 'in', buckets_files) | items2dict }}
    variables: "{{ _buckets_created.variables | default({}) }}"
  register: _buckets_files_written
  no_log: true
  ignore_errors: true
  when: (buckets_files + buckets_files_removed) | length > 0

- name: Write the Secrets, ConfigMaps and ObjectBuckets
  ceph_orchestrator.ceph.ceph_kubernetes_bucket_claim:
    claims: "{{ buckets_objects }}"
    secrets: "{{ _buckets_created.secrets | default({}) }}"
    variables: "{{ _buckets_created.variables | default({}) }}"
  register: _buckets_objects_written
  delegate_to: "{{ ceph_admin_host | default(inventory_hostname) }}"
  run_once: true
  no_log: true
  ignore_errors: true
  when: buckets_objects | length > 0

# This comes after the new OBCs, because deleting a full bucket takes a long time.
- name: Delete the buckets of deleted OBCs, or revoke their access
  ceph_orchestrator.ceph.ceph_bucket_claim:
    fsid: "{{ ceph_fsid | default('') }}"
    namespace: "{{ buckets_namespace }}"
    removed: "{{ buckets_removed }}"
  register: _buckets_reclaimed
  delegate_to: "{{ _cluster_admin_host }}"
  run_once: true
  ignore_errors: true
  when: buckets_removed | length > 0

- name: Mark their ObjectBuckets as released
  ceph_orchestrator.ceph.ceph_kubernetes_bucket_claim:
    released: "{{ buckets_released | intersect(_buckets_reclaimed.reclaimed | default([])) }}"
  register: _buckets_marked
  delegate_to: "{{ ceph_admin_host | default(inventory_hostname) }}"
  run_once: true
  ignore_errors: true
  when: buckets_released | length > 0

- name: Report the OBCs that failed
  vars:
    _buckets_failed: >-
      {{ [_buckets_created, _buckets_files_written, _buckets_objects_written, _buckets_reclaimed, _buckets_marked]
         | select('failed') | list }}
  when: _buckets_failed | length > 0
  block:
    - name: Save the failures, which no_log has hidden
      ansible.builtin.set_fact:
        _buckets_failures: "{{ _buckets_failed | map(attribute='failures', default=[]) | flatten }}"

    - name: Say why
      ansible.builtin.fail:
        msg: "{{ _buckets_failed | map(attribute='msg', default='a task for OBCs failed') | join('; ') }}"
