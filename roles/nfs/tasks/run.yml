---
- name: Run the NFS servers of this host
  ansible.builtin.import_role:
    name: ceph_orchestrator.ceph.daemon
    rolespec_validate: false
  vars:
    daemon_conf: "{{ _nfs_conf }}"
    daemon_instances: "{{ _nfs_instances }}"
    daemon_ports: "{{ _nfs_ports }}"

# Servers with an `object` run in pods. Their probes tell when they serve.
- name: Wait until the NFS servers accept connections
  ansible.builtin.wait_for:
    port: "{{ item.port }}"
    timeout: "{{ nfs_timeout }}"
    msg: "nfs.{{ item.id }} does not serve on port {{ item.port }}: journalctl -u ceph-nfs@{{ item.id }}"
  loop: "{{ nfs_servers | rejectattr('object', 'defined') }}"
  loop_control:
    label: "{{ item.id }}"
  when: nfs_timeout | int > 0 and not ansible_check_mode
