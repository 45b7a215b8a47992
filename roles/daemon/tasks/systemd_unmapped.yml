---
# There is nothing to do here. The mons' files are removed when their own hosts answer.
- name: Leave the mons' files to their hosts
  ansible.builtin.meta: noop
