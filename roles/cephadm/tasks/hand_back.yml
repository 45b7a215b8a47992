---
# Returns a cluster that was taken over from cephadm. No daemon stops.
# Since the takeover, the containers of a host share the host's ceph.conf. `parted` undoes that.
- name: Give each container its own ceph.conf
  ceph_orchestrator.ceph.ceph_cephadm_host:
    fsid: "{{ ceph_fsid }}"
    state: parted
    services: "{{ cephadm_services }}"
  register: _cephadm_split_conf
  no_log: true

- name: Store the options that cephadm would drop
  ceph_orchestrator.ceph.ceph_cephadm:
    fsid: "{{ ceph_fsid }}"
    state: configured
    settings: "{{ ansible_play_hosts | map('extract', hostvars, ['_cephadm_split_conf', 'settings']) | combine }}"
  delegate_to: "{{ ceph_admin_host }}"
  run_once: true
  no_log: true

- name: Turn cephadm's module on, paused
  ceph_orchestrator.ceph.ceph_cephadm:
    fsid: "{{ ceph_fsid }}"
    state: enabled
    hosts: "{{ cephadm_hosts }}"
  delegate_to: "{{ ceph_admin_host }}"
  run_once: true
  register: _cephadm_login

# `open` authorizes cephadm's SSH key on the host.
- name: Let cephadm log in
  ceph_orchestrator.ceph.ceph_cephadm_host:
    fsid: "{{ ceph_fsid }}"
    state: open
    user: "{{ _cephadm_login.user }}"
    public_key: "{{ _cephadm_login.public_key }}"

- name: Give cephadm its hosts and specs, and resume it
  ceph_orchestrator.ceph.ceph_cephadm:
    fsid: "{{ ceph_fsid }}"
    state: resumed
    hosts: "{{ cephadm_hosts }}"
    daemons: "{{ cephadm_daemons }}"
    changed_services: "{{ cephadm_changed_services }}"
    timeout: 180
  delegate_to: "{{ ceph_admin_host }}"
  run_once: true
