---
- name: Gather facts about the host and, on the leading mon's host, about the cluster
  ceph_orchestrator.ceph.ceph_host_info:
    # A late host is one on which the last gathering of facts timed out.
    timeout: "{{ facts_late_timeout if inventory_hostname in facts_late_hosts else facts_timeout }}"
    device_timeout: "{{ facts_device_timeout }}"
    cluster_timeout: "{{ facts_cluster_timeout }}"
    secret_facts: "{{ lookup('ceph_orchestrator.ceph.secrets', facts=true) }}"
    restarting_osds: "{{ facts_restarting_osds }}"
    restarting_at_once: "{{ facts_restarting_at_once }}"
    grown_osds: "{{ facts_grown_osds }}"
    package_query: "{{ facts_package_query }}"
    package_repository: "{{ ceph_package_repository | default(omit) }}"
    thorough: "{{ facts_thorough }}"
    question: "{{ facts_question }}"
    runtime: "{{ ceph_runtime | default(omit) }}"
    # Whether this host reports on the cluster even if its mon is not the leader.
    speaks: "{{ facts_speaks }}"
  register: _facts_gathered
