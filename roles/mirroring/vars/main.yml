---
_mirroring_admin_host: "{{ ceph_admin_host | default((groups['mons'] | default([inventory_hostname]))[0]) }}"
