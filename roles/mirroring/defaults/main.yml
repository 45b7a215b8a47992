---
# Made from meta/argument_specs.yml by `make reference`.

# Pools, namespaces and filesystems, as for the option `mirrored` of the module `ceph_mirroring`.
# The `secret` of a peer names an entry of the variable `ceph_secrets`, with the key `token`.
mirroring_wanted: []

# The mgr modules to turn on first, each with a `name`.
mirroring_modules: []

# The generation of the key in the pools' token. With 0 the key stays.
mirroring_peer_key_generation: 0

# The type of that key. Empty means Ceph's default.
mirroring_peer_key_type: ""

# This cluster's tokens to read, as for `peer_tokens` of the module `ceph_credentials_info`.
mirroring_tokens: []

# The Secrets that get these tokens in Kubernetes.
mirroring_secrets: []
