---
- name: Run the RGWs of this host
  ansible.builtin.import_role:
    name: ceph_orchestrator.ceph.daemon
    rolespec_validate: false
  vars:
    daemon_conf: "{{ _rgw_conf }}"
    daemon_instances: "{{ _rgw_instances }}"
    daemon_ports: "{{ _rgw_daemons | ceph_orchestrator.ceph.tcp_ports }}"
    daemon_serve_timeout: "{{ rgw_timeout }}"
    # The secret values for the gateways' files, such as certificates.
    # The lookup reads Secrets from `ceph_secrets`, and `named_secrets` returns only the values that are referred to.
    daemon_given: >-
      {{ _rgw_daemons | ceph_orchestrator.ceph.named_secrets(
           lookup('ceph_orchestrator.ceph.secrets', named_in=_rgw_daemons)) }}
