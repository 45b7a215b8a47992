---
# Carries out requests to remove or replace OSDs. `orders` are the commands for the module ceph_retirement.

# The check comes right before the stop, because the cluster's state may change at any time.
- name: Ask Ceph whether the OSDs may be destroyed
  ceph_orchestrator.ceph.ceph_retirement:
    fsid: "{{ ceph_fsid | default('') }}"
    orders: "{{ retirement_checked }}"
  register: _retirement_check
  delegate_to: "{{ _cluster_admin_host }}"
  run_once: true
  when: retirement_checked | length > 0

# A failed safety check does not fail the run. The next plan reports it as a blocker, and waits.
- name: Continue only if the OSDs are safe to destroy
  when: _retirement_check.objections | default([]) | length == 0
  block:
    - name: Stop and remove OSDs
      ansible.builtin.include_role:
        name: ceph_orchestrator.ceph.osd
        tasks_from: absent
        rolespec_validate: false
      vars:
        osd_removed: "{{ retirement_units }}"
      when: retirement_units | length > 0

    - name: In Kubernetes, mark the Deployments of replaced OSDs
      ansible.builtin.import_role:
        name: ceph_orchestrator.ceph.daemon
        tasks_from: replaced
        rolespec_validate: false
      vars:
        daemon_replaced: "{{ retirement_deployments }}"
      when: retirement_deployments | length > 0

    - name: Update the stored requests and the OSDs in Ceph's maps
      ceph_orchestrator.ceph.ceph_retirement:
        fsid: "{{ ceph_fsid | default('') }}"
        orders: "{{ retirement_orders }}"
      delegate_to: "{{ _cluster_admin_host }}"
      run_once: true
      when: retirement_orders | length > 0
