---
# What all scenarios have in common: Molecule reads it as the base of each molecule.yml.
# A scenario elsewhere names this folder in CEPH_MOLECULE_SHARED; see docs/molecule.md.
driver:
  name: default
  # More options of `python -m lab up`.
  lab: []
  # The keys of the lab's hosts are known, so ssh is as strict as it is elsewhere.
  ssh_connection_options:
    - -o UserKnownHostsFile=${MOLECULE_PROJECT_DIRECTORY}/.lab-molecule-${MOLECULE_SCENARIO_NAME}/ssh/known_hosts
    - -o IdentitiesOnly=yes
dependency:
  enabled: false
prerun: false
role_name_check: 2
ansible:
  env:
    # The clone's own collection first, then the user's.
    ANSIBLE_COLLECTIONS_PATH: ${CEPH_MOLECULE_SHARED:-../shared}/../../.venv/collections:~/.ansible/collections
    # Where the lab finds connections to end, before its hosts do.
    ANSIBLE_SSH_CONTROL_PATH_DIR: ${MOLECULE_PROJECT_DIRECTORY}/.lab-molecule-${MOLECULE_SCENARIO_NAME}/ssh/cp
  cfg:
    defaults:
      host_key_checking: true
      interpreter_python: /usr/bin/python3
      callback_result_format: yaml
      display_skipped_hosts: false
    ssh_connection:
      pipelining: true
      # Short: the path of a socket has an end.
      control_path: "%(directory)s/%%h"
  playbooks:
    create: ${CEPH_MOLECULE_SHARED:-../shared}/create.yml
    destroy: ${CEPH_MOLECULE_SHARED:-../shared}/destroy.yml
    side_effect: ${CEPH_MOLECULE_SHARED:-../shared}/check.yml
    verify: ${CEPH_MOLECULE_SHARED:-../shared}/verify.yml
provisioner:
  name: ansible
  inventory:
    group_vars:
      all:
        # Lab disks are loop devices, which ceph-volume takes only when told so.
        ceph_allow_loop_devices: true
        # The shell that the orchestrator uses. It starts modules faster.
        ansible_shell_type: ceph_orchestrator.ceph.quick_sh
verifier:
  name: ansible
scenario:
  test_sequence:
    - destroy
    - syntax
    - create
    - converge
    - idempotence
    - side_effect
    - verify
    - destroy
