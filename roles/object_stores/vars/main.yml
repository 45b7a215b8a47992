---
_object_stores_gateway:
  type: rgw
  id: "{id}"
  data: delete
  state: absent
  data_dir: /var/lib/ceph/radosgw/ceph-rgw.{id}
