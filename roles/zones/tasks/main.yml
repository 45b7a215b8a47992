---
- name: Create, update and remove realms, zone groups and zones
  ceph_orchestrator.ceph.ceph_object_zone:
    fsid: "{{ ceph_fsid | default('') }}"
    realms: "{{ zones_realms }}"
    zonegroups: "{{ zones_groups }}"
    zones: "{{ zones_wanted }}"
    removed: "{{ zones_removed }}"
    # The values of the existing Secrets that realms and zones name in `keys_from` (see vars/main.yml).
    secrets: "{{ _zones_secrets }}"
  register: _zones_result
  # If one entry is refused, the others still get their Secrets. The failure is reported at the end.
  ignore_errors: true
  delegate_to: "{{ _cluster_admin_host }}"
  run_once: true
  no_log: "{{ _zones_secret_names | select | list | length > 0 }}"
  when: (zones_realms + zones_groups + zones_wanted + zones_removed) | length > 0
  tags: zones_run

# `zones_secrets`, without the underscore, lists the Kubernetes Secrets to write. Each gets the keys of one realm.
- name: Give other clusters the keys of the realms
  ansible.builtin.import_tasks: secrets.yml
  when: zones_secrets | length > 0
  tags: zones_run

- name: Report what is missing
  when: _zones_result is failed
  tags: zones_run
  block:
    # The role `rgw` reads `_zones_missing`. If the module did not say which zones are missing, all count as missing.
    - name: Save the zones in which no RGW can start
      ansible.builtin.set_fact:
        _zones_missing: "{{ _zones_result.missing | default(zones_wanted | map(attribute='name') | list) }}"
        _zones_failures: "{{ _zones_result.failures | default([]) }}"

    - name: Say why
      ansible.builtin.fail:
        msg: "{{ _zones_result.msg }}"
