---
- name: Refuse an Ansible that is too old
  ansible.builtin.import_playbook: version.yml

# This playbook changes only the users that it is given, of which no plan knows, so it needs no lock. The keys are
# written to a named pipe, and appear in no task result.
- name: Read what applications need to reach the cluster
  hosts: "{{ credentials_host | default('mons[0]') }}"
  gather_facts: false
  become: true
  tasks:
    - name: Read the keys, and report a failure
      block:
        - name: Give the users of a connection their caps
          ceph_orchestrator.ceph.ceph_auth:
            fsid: "{{ ceph_fsid | default('') }}"
            users: "{{ credentials_wanted_users }}"
          no_log: true
          when: credentials_wanted_users | default([]) | length > 0

        - name: Create the S3 user of a connection
          ceph_orchestrator.ceph.ceph_object_user:
            fsid: "{{ ceph_fsid | default('') }}"
            users: "{{ credentials_wanted_object_users }}"
          when: credentials_wanted_object_users | default([]) | length > 0

        - name: Remove the S3 users that a connection no longer needs
          ceph_orchestrator.ceph.ceph_object_user:
            fsid: "{{ ceph_fsid | default('') }}"
            removed: "{{ credentials_removed_object_users }}"
          when: credentials_removed_object_users | default([]) | length > 0

        - name: Read the credentials
          ceph_orchestrator.ceph.ceph_credentials_info:
            fsid: "{{ ceph_fsid | default('') }}"
            users: "{{ credentials_users | default([]) }}"
            object_users: "{{ credentials_object_users | default([]) }}"
            realms: "{{ credentials_realms | default([]) }}"
            peer_tokens: "{{ credentials_peer_tokens | default([]) }}"
            pipe: "{{ credentials_pipe }}"
          no_log: true
      rescue:
        # no_log also hides the error message, so it is repeated here. The module has removed all keys from it.
        - name: Report why the credentials cannot be read
          ansible.builtin.fail:
            msg: "{{ ansible_failed_result.msg | default('the module gave no reason') }}"
