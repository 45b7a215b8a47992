---
# What stands on a cluster, such as pools. A planner names the roles that have work in object_roles.
- name: Let nobody else work on the cluster
  ansible.builtin.import_playbook: lock.yml

- name: Keep what stands on the cluster
  hosts: "{{ ceph_targets | default('mons[0]') }}"
  gather_facts: false
  become: true
  tasks:
    - name: Record what Ceph has lost, before it is made again
      ceph_orchestrator.ceph.ceph_intent:
        fsid: "{{ ceph_fsid }}"
        intents: "{{ objects_lost.records }}"
        days: "{{ objects_lost.days }}"
      delegate_to: "{{ ceph_admin_host | default(inventory_hostname) }}"
      run_once: true # noqa: run-once[task]
      when: objects_lost is defined

    - name: Run the roles that have work
      ansible.builtin.include_tasks: tasks/object_role.yml
      loop: "{{ object_roles | default(['pools', 'clients']) }}"
      loop_control:
        loop_var: object_role

    - name: Report what could not be made
      ansible.builtin.fail:
        msg: "{{ objects_lacking | unique | join('; ') }}"
      when: objects_lacking | default([]) | length > 0

- name: Let others work on the cluster
  ansible.builtin.import_playbook: unlock.yml

- name: Report what is there now
  ansible.builtin.import_playbook: facts.yml
