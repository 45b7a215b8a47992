---
- name: Check the inventory
  ansible.builtin.import_playbook: guard.yml

- name: Give the lab's disks the paths that the manifests name
  hosts: all
  gather_facts: false
  become: true
  vars:
    manifests_letters: "{{ range(manifests_disks | length) | map('ceph_orchestrator.ceph.letter') | list }}"
  tasks:
    - name: Link the disks
      when: manifests_disks | default([]) | length > 0
      block:
        - name: Write a rule of udev for each disk
          ansible.builtin.copy:
            dest: /etc/udev/rules.d/99-manifests.rules
            content: |
              {% for letter, path in manifests_letters | zip(manifests_disks) %}
              SYMLINK=="disk/by-id/lab-disk-{{ letter }}", SYMLINK+="{{ path | regex_replace('^/dev/', '') }}"
              {% endfor %}
            mode: "0644"

        - name: Load the rules
          ansible.builtin.command:
            argv: [udevadm, control, --reload]
          changed_when: true

        - name: Apply the rules
          ansible.builtin.command:
            argv: [udevadm, trigger, --settle, "/dev/disk/by-id/lab-disk-{{ item }}"]
          loop: "{{ manifests_letters }}"
          changed_when: true

- name: Build the cluster that the change will meet
  hosts: localhost
  connection: local
  gather_facts: false
  vars_files: [vars/manifests.yml]
  tasks:
    - name: Apply the earlier manifests
      ansible.builtin.import_tasks: tasks/run.yml
      vars:
        manifests_path: "{{ manifests_before }}"
      when: manifests_before | length > 0
