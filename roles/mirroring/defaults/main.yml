---
# Pools, namespaces and filesystems, as for the option `mirrored` of the module ceph_mirroring.
mirroring_wanted: []

# The mgr modules to turn on first, each with a `name`.
mirroring_modules: []

# The generation and the type of the key in the pools' token. With 0 the key stays.
mirroring_peer_key_generation: 0
mirroring_peer_key_type: ""

# In Kubernetes: this cluster's tokens to read, and the Secrets to write or remove.
mirroring_tokens: []
mirroring_secrets: []
