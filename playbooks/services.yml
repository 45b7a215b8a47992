---
# Other playbooks import this one. A planner lists the hosts in service_hosts, and the services to change on each host
# in host_services. The planner has already checked the options. Another check would add a task for each role.
- name: Set up the hosts' other services
  hosts: "{{ service_hosts | default([]) }}"
  gather_facts: false
  become: true
  tasks:
    - name: Set up the crash collector
      ansible.builtin.include_role:
        name: ceph_orchestrator.ceph.crash
        rolespec_validate: false
      when: "'crash' in host_services"

    - name: Set up the metrics exporter
      ansible.builtin.include_role:
        name: ceph_orchestrator.ceph.exporter
        rolespec_validate: false
      when: "'exporter' in host_services"

    - name: Set up the CSI drivers' users and objects
      ansible.builtin.include_role:
        name: ceph_orchestrator.ceph.csi
        rolespec_validate: false
      when: "'csi' in host_services"

    - name: Set up the disruption budgets
      ansible.builtin.include_role:
        name: ceph_orchestrator.ceph.budgets
        rolespec_validate: false
      when: "'budgets' in host_services"

    - name: Set up the ServiceMonitors
      ansible.builtin.include_role:
        name: ceph_orchestrator.ceph.monitors
        rolespec_validate: false
      when: "'monitors' in host_services"

    - name: Set up the removal of old crash reports
      ansible.builtin.include_role:
        name: ceph_orchestrator.ceph.pruner
        rolespec_validate: false
      when: "'pruner' in host_services"

    - name: Set up the rotation of logs
      ansible.builtin.include_role:
        name: ceph_orchestrator.ceph.logrotate
        rolespec_validate: false
      when: "'logrotate' in host_services"
