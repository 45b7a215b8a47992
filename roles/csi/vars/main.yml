---
# The Ceph users of the CSI drivers, with the same caps as in Rook.
_csi_user_caps:
  - entity: client.csi-rbd-provisioner
    caps: {mon: "profile rbd, allow command 'osd blocklist'", mgr: allow rw, osd: profile rbd}
  - entity: client.csi-rbd-node
    caps: {mon: profile rbd, mgr: allow rw, osd: profile rbd}
  - entity: client.csi-cephfs-provisioner
    caps:
      mon: "allow r, allow command 'osd blocklist'"
      mgr: allow rw
      osd: allow rw tag cephfs metadata=*
      mds: allow *
  - entity: client.csi-cephfs-node
    caps:
      mon: allow r
      mgr: allow rw
      osd: allow rwx tag cephfs metadata=*, allow rw tag cephfs data=*
      mds: allow rw

# A key is rotated by creating the next generation of its user, such as client.csi-rbd-node.1. The drivers get the
# newest generation.
_csi_key_options:
  key_type: "{{ csi_key_type }}"
  generations: true
  least_generation: "{{ csi_generation }}"
  # Whether to create a new generation if the current keys are not of the type `key_type`.
  renewed: "{{ csi_keys_renewed }}"
_csi_users: "{{ _csi_user_caps | map('combine', _csi_key_options) | list }}"

# Maps each user to its key. `csi_users` is a boolean: whether the drivers get users at all. `_csi_auth` is the result
# of the task that creates them.
_csi_keys: "{{ _csi_auth['keys'] if csi_users else {} }}"
# Each user with its key. Without keys, only the names of the users matter.
_csi_keyring_users: "{{ _csi_keys | dict2items(key_name='entity', value_name='key') if _csi_keys else _csi_user_caps }}"

# A template for a user's keyring, which is a Secret and so has no path. The filter `filled` copies it for each user,
# and replaces `{entity}` by the user's name.
_csi_keyring: {entity: "{entity}", path: "", state: "{{ 'present' if csi_users else 'absent' }}"}

# The description from which the role `daemon` writes the drivers' ConfigMap.
# `record` is a hash of the desired configuration. It is stored, so that later runs can detect changes.
_csi_service: {name: csi, state: present, record: "{{ csi_record }}"}
