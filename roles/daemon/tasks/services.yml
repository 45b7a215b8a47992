---
- name: Run or remove the services
  ansible.builtin.include_tasks: "{{ daemon_supervisor }}_services.yml"
