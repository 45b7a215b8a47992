---
# There is nothing to do here: hosts have no Secrets. Applications get keyring files instead.
- name: Skip Secrets, because hosts use keyring files
  ansible.builtin.meta: noop
