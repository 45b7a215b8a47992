---
# A service is a helper beside Ceph's daemons, such as the crash collector.
# `daemon_supervisor` is systemd or kubernetes.
- name: Run or remove the services
  ansible.builtin.include_tasks: "{{ daemon_supervisor }}_services.yml"
