---
# The Secrets with the keys of the realms. Only these are read from `ceph_secrets`.
_zones_secret_names: "{{ (zones_realms + zones_wanted) | map(attribute='keys_from', default='') | list }}"
_zones_secrets: "{{ lookup('ceph_orchestrator.ceph.secrets', named_in=_zones_secret_names) }}"
