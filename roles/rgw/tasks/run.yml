---
- name: Run the gateways of this host
  ansible.builtin.import_role:
    name: ceph_orchestrator.ceph.daemon
    rolespec_validate: false
  vars:
    daemon_conf: "{{ _rgw_conf }}"
    daemon_instances: "{{ _rgw_instances }}"
    daemon_ports: "{{ _rgw_ports }}"

- name: Wait until the gateways serve
  ansible.builtin.wait_for:
    port: "{{ item.port }}"
    timeout: "{{ rgw_timeout }}"
    msg: "gateway {{ item.id }} does not serve on port {{ item.port }}: journalctl -u ceph-radosgw@rgw.{{ item.id }}"
  loop: "{{ _rgw_daemons | selectattr('port', 'defined') }}"
  loop_control:
    label: "{{ item.id }}"
  when: rgw_timeout | int > 0 and not ansible_check_mode
