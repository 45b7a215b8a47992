---
# Creates, updates and removes objects inside a cluster, such as pools and filesystems. The orchestrator lists the roles
# to run in object_roles.
- name: Lock the cluster
  ansible.builtin.import_playbook: lock.yml

- name: Create, update and remove objects in the cluster
  hosts: "{{ ceph_targets | default('mons[0]') }}"
  gather_facts: false
  become: true
  tasks:
    - name: Record which objects Ceph has lost, before they are recreated
      ceph_orchestrator.ceph.ceph_intent:
        fsid: "{{ ceph_fsid }}"
        intents: "{{ objects_lost.records }}"
        days: "{{ objects_lost.days }}"
      delegate_to: "{{ ceph_admin_host | default(inventory_hostname) }}"
      run_once: true # noqa: run-once[task]
      when: objects_lost is defined

    - name: Run the role of each kind of object
      ansible.builtin.include_tasks: tasks/object_role.yml
      loop: "{{ object_roles | default(['pools', 'clients']) }}"
      loop_control:
        loop_var: object_role

    - name: Report what could not be made
      ansible.builtin.fail:
        msg: "{{ objects_lacking | unique | join('; ') }}"
      when: objects_lacking | default([]) | length > 0

- name: Unlock the cluster
  ansible.builtin.import_playbook: unlock.yml

- name: Report the present state
  ansible.builtin.import_playbook: facts.yml
