---
# Only filesystems need these modules. If Ceph refuses one, pools are still mirrored, and a later task reports it.
- name: Turn on the mgr modules for mirroring
  ceph_orchestrator.ceph.ceph_mgr_module:
    fsid: "{{ ceph_fsid | default('') }}"
    modules: "{{ mirroring_modules | unique }}"
  register: _mirroring_modules_result
  ignore_errors: true
  delegate_to: "{{ _cluster_admin_host }}"
  run_once: true
  when: mirroring_modules | length > 0
  tags: mirroring_run

- name: Configure the mirroring
  tags: mirroring_run
  block:
    - name: Set mirroring, schedules and peers
      ceph_orchestrator.ceph.ceph_mirroring:
        fsid: "{{ ceph_fsid | default('') }}"
        mirrored: "{{ mirroring_wanted }}"
        # The peers' bootstrap tokens. The lookup reads their Secrets from `ceph_secrets`.
        tokens: >-
          {{ mirroring_wanted | ceph_orchestrator.ceph.peer_tokens(
               lookup('ceph_orchestrator.ceph.secrets', named_in=mirroring_wanted)) }}
        peer_key_generation: "{{ mirroring_peer_key_generation }}"
        peer_key_type: "{{ mirroring_peer_key_type }}"
      delegate_to: "{{ _cluster_admin_host }}"
      run_once: true
      no_log: true
      when: mirroring_wanted | length > 0 or mirroring_peer_key_generation > 0
  rescue:
    - name: Save the failures, which no_log has hidden
      ansible.builtin.set_fact:
        _mirroring_failures: "{{ ansible_failed_result.failures | default([]) }}"
      when: ansible_failed_result is defined

    - name: Report what is not mirrored
      ansible.builtin.fail:
        msg: "{{ [_mirroring_modules_result.msg | default(''), ansible_failed_result.msg] | select | join('; ') }}"
      when: ansible_failed_result is defined  # after run_once, only one host has the error
  always:
    # A peer may need this cluster's token before its own token works here.
    - name: Give peers this cluster's tokens
      ansible.builtin.import_tasks: secrets.yml
      when: mirroring_secrets | length > 0

- name: Report the mgr modules that failed
  ansible.builtin.fail:
    msg: "{{ _mirroring_modules_result.msg | default('a mgr module could not be enabled') }}"
  run_once: true
  when: _mirroring_modules_result is failed
  tags: mirroring_run
