---
- name: Refuse an Ansible that is too old
  ansible.builtin.import_playbook: version.yml

# This playbook takes no lock, because no plan depends on these files.
- name: Report on the orchestrator's work to Prometheus
  hosts: all
  gather_facts: false
  become: true
  tasks:
    - name: Write the metrics for the probe exporter
      ansible.builtin.copy:
        dest: "{{ metrics_file }}"
        content: "{{ metrics_text }}"
        mode: "0644"
