---
# Made from meta/argument_specs.yml by `make reference`.

# The packages to install, with the names that the host's distribution uses.
packages_names: []

# Packages that are not a part of Ceph, such as `nfs-ganesha`. They have their own versions.
packages_others: []

# The version of Ceph, such as `20.2.4`.
packages_version: ""

# What replaces `{release}` in the repository's URL. By default it is the version.
packages_release: ""

# Seconds that one call of the package manager may take.
packages_timeout: 3600
