---
- name: Refuse an Ansible that is too old
  ansible.builtin.import_playbook: version.yml

# Ansible cannot provide a terminal or stream output. So it only logs in, with the inventory's connection settings, and
# leaves a shared SSH connection open in connect_folder. Commands such as `orchestrator logs` reuse that connection, and
# become root with the method that was reported through connect_socket.
- name: Open connections
  hosts: "{{ ceph_targets | default([]) }}"
  gather_facts: false
  vars:
    _connect_name: "{{ connect_name | default((inventory_hostname | hash('sha1'))[:12]) }}"
    _connect_path: "{{ connect_folder }}/{{ _connect_name }}"
  tasks:
    - name: Put our SSH options before the user's options
      ansible.builtin.set_fact:
        ansible_ssh_args: >-
          -o ControlMaster=auto -o ControlPersist=120s -o ControlPath={{ _connect_path | quote }}
          {{ ansible_ssh_args
             | default(lookup('ansible.builtin.config', 'ssh_args', plugin_type='connection', plugin_name='ssh')) }}

    - name: Log in
      ceph_orchestrator.ceph.log_in:
        name: "{{ _connect_name }}"
        socket: "{{ connect_socket }}"
      become: true

    - name: Check that the mons of this cluster answer
      ceph_orchestrator.ceph.ceph_intent:
        fsid: "{{ ceph_fsid }}"
      become: true
      when: ceph_fsid is defined
