---
# Made from meta/argument_specs.yml by `make reference`.

# The add-ons of this host, with the options of the module ceph_addon.
addons_wanted: []

# The names of add-ons to remove.
addons_removed: []

# The name of the Ceph release on the host. It is used in the URL of the package repository.
addons_release: ""
