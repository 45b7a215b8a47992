---
# Namespaces that pools must have: `pool` and `name`.
rados_namespaces_wanted: []

# Namespaces that are deleted: `pool` and `name`. One with images is refused.
rados_namespaces_removed: []
