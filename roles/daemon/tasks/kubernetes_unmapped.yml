---
# This does not wait for the mons' nodes. Otherwise the objects of a node that never returns would remain forever.
- name: Remove the objects of mons that were removed from the monmap
  ceph_orchestrator.ceph.ceph_kubernetes_daemon:
    cluster: "{{ daemon_cluster }}"
    node: "{{ inventory_hostname }}"
    # `data: aside` moves the mon's data out of the way instead of deleting it.
    daemons: [{type: mon, id: "{{ item.name }}", data: aside, state: absent}]
    wait: 0
  delegate_to: "{{ ceph_admin_host }}"
  run_once: true
  loop: "{{ daemon_mons }}"
  loop_control:
    label: "mon.{{ item.name }}"
