---
- name: Check the hosts before anything is changed
  ansible.builtin.import_tasks: preflight.yml
  tags: mon_preflight

- name: Write the cluster's identity
  ansible.builtin.import_tasks: prepare.yml
  tags: mon_prepare

- name: Run the mons
  ansible.builtin.import_tasks: run.yml
  tags: mon_run
