---
- name: Check the inventory
  ansible.builtin.import_playbook: guard.yml

- name: Give hosts and disks the names that the manifests use
  hosts: all
  gather_facts: false
  become: true
  vars_files: [../shared/vars/lab.yml]
  vars:
    manifests_letters: "{{ range(manifests_disks | length) | map('ceph_orchestrator.ceph.letter') | list }}"
  tasks:
    # The orchestrator refuses a machine with another name. In a container, /etc/hostname cannot be replaced.
    - name: Name the host as its platform
      ansible.builtin.command:
        argv: [hostname, "{{ inventory_hostname }}"]
      changed_when: true

    # DNS may know a real host of this name. The lab's hosts have this file mounted, so it must keep its inode.
    - name: Let the name lead to the throw-away host
      ansible.builtin.command:
        argv: [tee, --append, "{{ lab_folder }}/hosts.txt"]
        stdin: "{{ hostvars[inventory_hostname].ansible_host }} {{ inventory_hostname }}"
        removes: "{{ lab_folder }}/hosts.txt"
      delegate_to: localhost
      become: false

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
