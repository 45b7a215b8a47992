---
manifests_project: "{{ lookup('ansible.builtin.env', 'MOLECULE_PROJECT_DIRECTORY') }}"
manifests_wanted: "{{ lookup('ansible.builtin.env', 'CEPH_MANIFESTS', default='examples/demo.yaml') }}"
manifests_before: "{{ lookup('ansible.builtin.env', 'CEPH_MANIFESTS_BEFORE') }}"

manifests_program: "{{ ansible_playbook_python | dirname }}/orchestrator"
manifests_arguments: >-
  {{ ['--filename', [manifests_project, manifests_path | default(manifests_wanted)] | path_join,
      '--inventory', lookup('ansible.builtin.env', 'MOLECULE_INVENTORY_FILE') | dirname]
     + manifests_options | default([]) }}

# The manifests have the name of a real cluster, whose state on this workstation must stay as it is.
manifests_environment:
  XDG_STATE_HOME: "{{ manifests_project }}/.lab-molecule-{{ molecule_yml.scenario.name }}/state"

# These warnings come from the machine that all hosts share, and from Debian's mgr.
manifests_lab_warnings: [MON_DISK_LOW, BLUESTORE_SLOW_OP_ALERT, RECENT_MGR_MODULE_CRASH]

# A real cluster may get a host or disk later, so these are only notes. Here they mean a wrong name.
manifests_missing: [NodeNotFound, DeviceNotFound, MetadataDeviceMissing]
