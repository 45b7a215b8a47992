---
# Topics, with the options that the module ceph_bucket_notification has for them.
notifications_topics: []

# Notifications, each for one bucket, with the options that the same module has for them.
notifications_wanted: []
