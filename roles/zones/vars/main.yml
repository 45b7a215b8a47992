---
_zones_admin_host: "{{ ceph_admin_host | default((groups['mons'] | default([inventory_hostname]))[0]) }}"
_zones_secret_names: "{{ (zones_realms + zones_wanted) | map(attribute='keys_from', default='') | list }}"
_zones_secrets: "{{ ceph_secrets | default({}) | dict2items | selectattr('key', 'in', _zones_secret_names) }}"
