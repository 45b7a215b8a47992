---
- name: Refuse an Ansible that is too old
  ansible.builtin.import_playbook: version.yml

# Ansible has no terminal and no stream. So it only logs in, with all that the inventory says, and leaves a shared
# connection of SSH in connect_folder. Commands such as `orchestrator logs` then use that.
- name: Open connections
  hosts: "{{ ceph_targets | default([]) }}"
  gather_facts: false
  vars:
    _connect_path: "{{ connect_folder }}/{{ connect_name | default((inventory_hostname | hash('sha1'))[:12]) }}"
  tasks:
    - name: Put our options before those of the admin
      ansible.builtin.set_fact:
        ansible_ssh_args: >-
          -o ControlMaster=auto -o ControlPersist=120s -o ControlPath={{ _connect_path | quote }}
          {{ ansible_ssh_args
             | default(lookup('ansible.builtin.config', 'ssh_args', plugin_type='connection', plugin_name='ssh')) }}

    - name: Log in, and see that the mons of this cluster answer
      ceph_orchestrator.ceph.ceph_intent:
        fsid: "{{ ceph_fsid }}"
      become: true
      when: ceph_fsid is defined

    - name: Log in
      ansible.builtin.ping:
      when: ceph_fsid is not defined

    - name: Note that the host is this machine
      ansible.builtin.file:
        path: "{{ _connect_path }}.local"
        state: touch
        mode: "0600"
      when: ansible_connection in ('local', 'ansible.builtin.local')
