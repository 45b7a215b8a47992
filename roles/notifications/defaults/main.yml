---
# Made from meta/argument_specs.yml by `make reference`.

# The topics, with the options of `ceph_orchestrator.ceph.ceph_bucket_notification`.
notifications_topics: []

# The notifications, with the options of `ceph_orchestrator.ceph.ceph_bucket_notification`.
notifications_wanted: []
