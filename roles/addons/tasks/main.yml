---
- name: Set up or remove add-ons
  ceph_orchestrator.ceph.ceph_addon:
    addons: "{{ addons_wanted }}"
    removed: "{{ addons_removed }}"
    # The lookup reads Secrets from `ceph_secrets`, and `named_secrets` returns only the values that are referred to.
    secrets: >-
      {{ addons_wanted | ceph_orchestrator.ceph.named_secrets(
           lookup('ceph_orchestrator.ceph.secrets', named_in=addons_wanted)) }}
    descriptions: "{{ ceph_descriptions | default(omit) }}"
    install: "{{ ceph_packages | default('') != 'unmanaged' }}"
    repository: "{{ ceph_package_repository | default(omit) }}"
    release: "{{ addons_release }}"
    firewall: "{{ ceph_firewall | default('') == 'managed' }}"
