---
# The template for a gateway that is removed with its data. The filter `daemon_descriptions` copies it for each gateway,
# and replaces `{id}` by the gateway's id.
_object_stores_absent_gateway:
  type: rgw
  id: "{id}"
  data: delete
  state: absent
  data_dir: /var/lib/ceph/radosgw/ceph-rgw.{id}
