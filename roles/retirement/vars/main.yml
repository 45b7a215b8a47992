---
_retirement_admin_host: "{{ ceph_admin_host | default((groups['mons'] | default([inventory_hostname]))[0]) }}"
_retirement_wiped: {key: "{key}", action: wiped}
