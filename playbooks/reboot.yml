---
- name: Refuse an Ansible that is too old
  ansible.builtin.import_playbook: version.yml

# It asks Ceph nothing. `orchestrator host reboot` does that first, and waits for the hosts afterwards.
- name: Reboot hosts
  hosts: "{{ ceph_targets | default('ceph_targets') }}"
  gather_facts: false
  become: true
  tasks:
    - name: Reboot once this connection has ended
      ansible.builtin.command: systemd-run --on-active=2 --timer-property=AccuracySec=1s systemctl reboot
      changed_when: true
