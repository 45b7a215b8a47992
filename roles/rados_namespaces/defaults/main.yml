---
# Made from meta/argument_specs.yml by `make reference`.

# Namespaces that pools must have. Each has a `name` and a `pool`.
rados_namespaces_wanted: []

# Namespaces that are deleted, each with `name` and `pool`. One with images is refused.
rados_namespaces_removed: []
