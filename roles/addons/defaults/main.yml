---
# Made from meta/argument_specs.yml by `make reference`.

# The add-ons of this host, with the options of the module ceph_addon.
addons_wanted: []

# The names of add-ons to remove.
addons_removed: []

# The name of the host's release of Ceph, for its repository.
addons_release: ""
