---
- name: Install Ceph's packages
  ceph_orchestrator.ceph.ceph_packages:
    names: "{{ packages_names }}"
    others: "{{ packages_others }}"
    version: "{{ packages_version }}"
    release: "{{ packages_release }}"
    repository: "{{ ceph_package_repository | default(omit) }}"
    timeout: "{{ packages_timeout }}"
  when: packages_names | length > 0 and ceph_packages | default('') != 'unmanaged'
  tags: packages_run
