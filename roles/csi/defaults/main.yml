---
# Made from meta/argument_specs.yml by `make reference`.

# Whether the drivers get users and Secrets.
csi_users: true

# The type of new keys. Any kernel can use `aes`. For `aes256k` all nodes need Linux 7.0.
# If it is empty, Ceph chooses. Ceph before 19.2.6 and 20.2.4 has only `aes`.
csi_key_type: ""

# Whether to create a new generation of the users, such as `client.csi-rbd-node.1`, if the current users' keys are not
# of the type `csi_key_type`.
# The current users are not deleted, so that mounted volumes keep working.
csi_keys_renewed: false

# The minimum generation of the users. For example, 2 creates client.csi-rbd-node.2 unless that or a later generation
# exists.
csi_generation: 0

# Users of older generations to delete, after the Secrets have been updated to the newest generation.
csi_retired: []

# Types of keys that the mons should accept. A type that a user still has stays accepted.
# An empty list changes nothing.
csi_ciphers: []

# A hash of the desired configuration, stored with the drivers' ConfigMap. Later runs compare it to detect changes.
csi_record: ""
