---
# Made from meta/argument_specs.yml by `make reference`.

# Whether the drivers get users and Secrets.
csi_users: true

# The type of new keys. Any kernel can use `aes`. For `aes256k` all nodes need Linux 7.0.
# If it is empty, Ceph chooses. Ceph before 19.2.6 and 20.2.4 has only `aes`.
csi_key_type: ""

# Whether to make newer users, such as `client.csi-rbd-node.1`, if the present users' keys have another type.
# The present users stay, so that mounted volumes keep working.
csi_keys_renewed: false

# The least generation of the users. 2 makes client.csi-rbd-node.2 if that user is older.
csi_generation: 0

# Older users that are removed when the Secrets have the newest ones.
csi_retired: []

# Types of keys that the mons should accept. A type that a user still has stays accepted.
# An empty list changes nothing.
csi_ciphers: []

# A text that is stored with what the drivers read. Later runs compare it to notice changes.
csi_record: ""
