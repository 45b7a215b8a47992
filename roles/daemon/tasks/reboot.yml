---
- name: Schedule a reboot for right after this task
  ansible.builtin.command: systemd-run --on-active=2 --timer-property=AccuracySec=1s systemctl reboot
  changed_when: true
