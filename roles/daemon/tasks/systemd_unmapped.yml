---
# There is nothing to do here. A mon's files are removed later, when its own host is reachable.
- name: Skip the files of mons that were removed from the monmap
  ansible.builtin.meta: noop
