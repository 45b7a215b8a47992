---
# The packages to install, with the names that the host's distribution uses.
packages_names: []

# Their version of Ceph, such as 20.2.4.
packages_version: ""

# What replaces {release} in the repository's URL. By default it is the version.
packages_release: ""

# Seconds that one call of the package manager may take.
packages_timeout: 3600
