---
# For OSDs on PVCs. Each of the `orders` is one command for a PVC, and the programs run in the Jobs.
- name: Change the PVCs and their Jobs
  ceph_orchestrator.ceph.ceph_kubernetes_volume_claim:
    cluster: "{{ daemon_cluster }}"
    fsid: "{{ ceph_fsid }}"
    orders: "{{ volume_claims_orders }}"
    program: "{{ lookup('ansible.builtin.file', 'ceph_osd_on_claims.py', rstrip=false) }}"
    encryption_program: "{{ lookup('ceph_orchestrator.ceph.encryption_program') }}"
    succession_program: "{{ lookup('ansible.builtin.file', 'ceph_osd_succession.py', rstrip=false) }}"
  delegate_to: "{{ ceph_admin_host | default(inventory_hostname) }}"
  run_once: true
  when: volume_claims_orders | length > 0
