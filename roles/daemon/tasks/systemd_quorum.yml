---
# The mons are enabled only after they have a quorum. If creating the cluster fails, they must not start after a reboot.
- name: Enable the mons of a new cluster
  ansible.builtin.systemd_service:
    # The unit that was reported when the mon was started (`daemon_kept`), or else the usual unit name of a mon.
    name: >-
      {{ (daemon_kept.daemons | default([]) | items2dict('name', 'unit'))['mon.' ~ item.name]
         | default('mon' | ceph_orchestrator.ceph.unit(item.name)) }}
    enabled: true
  loop: "{{ daemon_mons | selectattr('host', 'eq', inventory_hostname) }}"
  loop_control:
    label: "mon.{{ item.name }}"
  when: not daemon_enabled
