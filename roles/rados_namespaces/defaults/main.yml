---
# Made from meta/argument_specs.yml by `make reference`.

# Namespaces that pools must have. Each has a `name` and a `pool`.
rados_namespaces_wanted: []

# Namespaces to delete, each with `name` and `pool`. A namespace with images is not deleted, and the role fails.
rados_namespaces_removed: []
