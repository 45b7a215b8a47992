---
_object_stores_admin_host: >-
  {{ ceph_admin_host | default((groups['mons'] | default([inventory_hostname]))[0]) }}
_object_stores_gateway:
  type: rgw
  id: "{id}"
  data: delete
  state: absent
  data_dir: /var/lib/ceph/radosgw/ceph-rgw.{id}
