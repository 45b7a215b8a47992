---
- name: Record the cluster as it was found
  ceph_orchestrator.ceph.ceph_intent:
    fsid: "{{ ceph_fsid }}"
    intents: "{{ adoption_intents }}"
  delegate_to: "{{ ceph_admin_host }}"
  run_once: true
  when: adoption_intents | length > 0

- name: Make sure that the mons have the options that leave ceph.conf
  ceph_orchestrator.ceph.ceph_config:
    fsid: "{{ ceph_fsid }}"
    settings: "{{ adoption_settings }}"
    record: true
  delegate_to: "{{ ceph_admin_host }}"
  run_once: true
  when: adoption_settings | length > 0

- name: Record or restore the files of this host
  ceph_orchestrator.ceph.ceph_host_adoption:
    fsid: "{{ ceph_fsid }}"
    state: "{{ adoption_state }}"
    options: "{{ adoption_options }}"
    running: "{{ adoption_running }}"
    mons_changed: "{{ adoption_mons_changed }}"

# If a host has failed, the next release needs these records.
- name: Remove the orchestrator's records from the cluster
  ceph_orchestrator.ceph.ceph_cluster_release:
    fsid: "{{ ceph_fsid }}"
    users: "{{ adoption_removed_users }}"
  delegate_to: "{{ ceph_admin_host }}"
  run_once: true
  when: adoption_state == 'released' and ansible_play_hosts == ansible_play_hosts_all
