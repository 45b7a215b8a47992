---
# Whether the drivers get users and Secrets.
csi_users: true

# The type of new keys: aes, which any kernel can use, or aes256k, for which nodes need Linux 7.0. If it is empty,
# Ceph chooses.
csi_key_type: ""

# Whether to make newer users if the present users' keys have another type. The present users stay.
csi_keys_renewed: false

# The least generation of the users. 2 makes client.csi-rbd-node.2 if that user is older.
csi_generation: 0

# Older users that are removed when the Secrets have the newest ones.
csi_retired: []

# Types of keys that the mons should accept. An empty list changes nothing.
csi_ciphers: []

# A text that is stored with what the drivers read. Later runs compare it to notice changes.
csi_record: ""
