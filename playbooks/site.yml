---
# Creates a whole cluster in one run: first the mons, then the mgrs, then the OSDs. By default these groups have the
# hosts. A planner gives the hosts of each play. mon.yml, mgr.yml and osd.yml list the steps of these three plays.
- name: Lock the cluster
  ansible.builtin.import_playbook: lock.yml

- name: Write the keyrings, run ceph-mon --mkfs, and form the quorum
  hosts: "{{ mon_targets | default('mons') }}"
  gather_facts: false
  become: true
  roles:
    - role: ceph_orchestrator.ceph.mon

# If the mons formed no quorum, the role `mon` has already ended the run on all hosts.
- name: Write the mgrs' keyrings, enable the mgr modules, and start the mgrs
  hosts: "{{ mgr_targets | default('mgrs') }}"
  gather_facts: false
  become: true
  tasks:
    - name: Run the role mgr
      ansible.builtin.import_role:
        name: ceph_orchestrator.ceph.mgr
        rolespec_validate: false  # validation would evaluate all of ceph_secrets

- name: Prepare and activate the OSDs
  hosts: "{{ osd_targets | default('osds') }}"
  gather_facts: false
  become: true
  roles:
    - role: ceph_orchestrator.ceph.osd

- name: Set up the hosts' other services
  ansible.builtin.import_playbook: services.yml

- name: Unlock the cluster
  ansible.builtin.import_playbook: unlock.yml

- name: Report the present state
  ansible.builtin.import_playbook: facts.yml
