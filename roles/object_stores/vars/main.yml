---
# A template for a gateway that is removed. `{id}` is replaced by its id.
_object_stores_absent_gateway:
  type: rgw
  id: "{id}"
  data: delete
  state: absent
  data_dir: /var/lib/ceph/radosgw/ceph-rgw.{id}
