---
# There is nothing to do here: hosts have no Secrets. Applications get keyring files instead.
- name: Leave the applications to their keyring files
  ansible.builtin.meta: noop
