---
# For mons, mgrs and OSDs on hosts that need nothing but a restart with the installed version. An upgrade runs this
# once for each daemon or batch, so it has as few tasks as possible.
- name: Lock the cluster
  ansible.builtin.import_playbook: lock.yml

- name: Upgrade daemons
  hosts: "{{ ceph_targets | default([]) }}"
  gather_facts: false
  become: true
  tasks:
    - name: Ask Ceph whether these OSDs may be stopped together
      ceph_orchestrator.ceph.ceph_osd_ok_to_stop_info:
        fsid: "{{ ceph_fsid }}"
        osds: "{{ upgrade_consent_osds }}"
      register: _upgrade_ok_to_stop
      delegate_to: "{{ ceph_admin_host }}"
      run_once: true
      when: upgrade_consent_osds | length > 0

    - name: Make sure that Ceph allows the restart
      ansible.builtin.fail:
        msg: "no OSD is restarted: {{ upgrade_daemons | join(', ') }}: {{ _upgrade_ok_to_stop.reason }}"
      when: upgrade_consent_osds | length > 0 and not _upgrade_ok_to_stop.ok

    - name: Wait until the mon can stop without the loss of quorum
      ceph_orchestrator.ceph.ceph_restart:
        fsid: "{{ ceph_fsid }}"
        daemon: "mon.{{ item }}"
        state: begun
        wait: 60
      loop: "{{ mon_need_consent | default([]) }}"
      delegate_to: "{{ ceph_admin_host }}"

    - name: Restart the daemons
      ansible.builtin.import_role:
        name: ceph_orchestrator.ceph.daemon
        tasks_from: upgrade
        rolespec_validate: false
      vars:
        daemon_upgraded: "{{ upgrade_daemons_by_host[inventory_hostname] }}"
        daemon_respawning: "{{ upgrade_respawning_mgrs | default([]) }}"

    - name: Wait until the daemons have rejoined the cluster
      ceph_orchestrator.ceph.ceph_upgrade_info:
        fsid: "{{ ceph_fsid }}"
        daemons: "{{ upgrade_daemons_by_host[inventory_hostname] }}"
        version: "{{ upgrade_version }}"
        next_osds: "{{ facts_restarting_osds | default([]) }}"
        wait: "{{ _timeouts[upgrade_daemons[0].split('.')[0]] }}"
      delegate_to: "{{ ceph_admin_host }}"
      vars:
        _timeouts:
          mon: "{{ mon_quorum_timeout | default(120) }}"
          mgr: "{{ mgr_active_timeout | default(120, true) }}"
          osd: "{{ osd_up_timeout | default(180, true) }}"

- name: Unlock the cluster
  ansible.builtin.import_playbook: unlock.yml

- name: Report the present state
  ansible.builtin.import_playbook: facts.yml
