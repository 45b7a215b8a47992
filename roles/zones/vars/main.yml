---
_zones_secret_names: "{{ (zones_realms + zones_wanted) | map(attribute='keys_from', default='') | list }}"
_zones_secrets: "{{ ceph_secrets | default({}) | dict2items | selectattr('key', 'in', _zones_secret_names) }}"
