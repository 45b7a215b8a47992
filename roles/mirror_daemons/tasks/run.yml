---
# Runs this host's mirror daemons of one type: `_mirror_daemons_type` is rbd-mirror or fs-mirror.
# `_mirror_daemons_of_type` lists these daemons. The filters `filled` and `daemon_descriptions` copy a template from
# vars/main.yml for each daemon, and fill in its type and id. `_cluster_quorum_host` runs the Ceph commands.
- name: Create the keys
  block:
    # This fails without a quorum, before anything is changed.
    - name: Create the users of the daemons
      ceph_orchestrator.ceph.ceph_auth:
        fsid: "{{ ceph_fsid | default('') }}"
        users: >-
          {{ _mirror_daemons_of_type | ceph_orchestrator.ceph.filled(_mirror_daemons_users[_mirror_daemons_type]) }}
      register: _mirror_daemons_auth
      delegate_to: "{{ _cluster_quorum_host }}"
      no_log: true

    - name: Write the keyrings of the daemons
      ansible.builtin.import_role:
        name: ceph_orchestrator.ceph.daemon
        tasks_from: keyrings
        rolespec_validate: false
      vars:
        daemon_programs: ["{{ 'cephfs-mirror' if _mirror_daemons_type == 'fs-mirror' else 'rbd-mirror' }}"]
        # `with_objects` adds the Kubernetes resource that owns each daemon, and `with_keys` adds its key.
        daemon_keyrings: >-
          {{ _mirror_daemons_of_type | ceph_orchestrator.ceph.filled(_mirror_daemons_keyring)
             | ceph_orchestrator.ceph.with_objects(_mirror_daemons_of_type)
             | ceph_orchestrator.ceph.with_keys(_mirror_daemons_auth['keys']) }}
  rescue:
    - name: Report why there are no keys
      ansible.builtin.fail:
        msg: "{{ ansible_failed_result.msg | default('a task failed on another host') }}"

- name: Run the daemons
  ansible.builtin.import_role:
    name: ceph_orchestrator.ceph.daemon
    rolespec_validate: false
  vars:
    daemon_conf: "{{ _mirror_daemons_conf }}"
    daemon_instances: >-
      {{ _mirror_daemons_of_type | ceph_orchestrator.ceph.daemon_descriptions(_mirror_daemons_description) }}
    daemon_serve_timeout: 60
