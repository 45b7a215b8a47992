---
# Takes over a cluster that another tool deployed (`adoption_state: adopted`), or hands it back (`released`).
- name: Save the cluster's original state in the config-key store
  ceph_orchestrator.ceph.ceph_intent:
    fsid: "{{ ceph_fsid }}"
    intents: "{{ adoption_intents }}"
  delegate_to: "{{ ceph_admin_host }}"
  run_once: true
  when: adoption_intents | length > 0

- name: Copy the options from ceph.conf to the configuration database
  ceph_orchestrator.ceph.ceph_config:
    fsid: "{{ ceph_fsid }}"
    settings: "{{ adoption_settings }}"
    # Add them to the list of options that the orchestrator manages.
    record: true
  delegate_to: "{{ ceph_admin_host }}"
  run_once: true
  when: adoption_settings | length > 0

- name: Save or restore the original files of this host
  ceph_orchestrator.ceph.ceph_host_adoption:
    fsid: "{{ ceph_fsid }}"
    state: "{{ adoption_state }}"
    options: "{{ adoption_options }}"
    running: "{{ adoption_running }}"
    mons_changed: "{{ adoption_mons_changed }}"

# Skipped if a host has failed, because the next `orchestrator release` then needs these entries.
- name: Remove the orchestrator's config-key entries from the cluster
  ceph_orchestrator.ceph.ceph_cluster_release:
    fsid: "{{ ceph_fsid }}"
    users: "{{ adoption_removed_users }}"
  delegate_to: "{{ ceph_admin_host }}"
  run_once: true
  when: adoption_state == 'released' and ansible_play_hosts == ansible_play_hosts_all
