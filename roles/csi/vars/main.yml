---
# The same caps as in Rook.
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

# The drivers get the newest generation of each user.
_csi_key_options:
  key_type: "{{ csi_key_type }}"
  generations: true
  least_generation: "{{ csi_generation }}"
  renewed: "{{ csi_keys_renewed }}"
_csi_users: "{{ _csi_user_caps | map('combine', _csi_key_options) | list }}"
_csi_keys: "{{ _csi_auth['keys'] if csi_users else {} }}"
# Each user with its key. Without keys, only the names of the users matter.
_csi_keyring_users: "{{ _csi_keys | dict2items(key_name='entity', value_name='key') if _csi_keys else _csi_user_caps }}"

# A template: `{entity}` is replaced by the name of each user.
_csi_keyring: {entity: "{entity}", path: "", state: "{{ 'present' if csi_users else 'absent' }}"}

_csi_service: {name: csi, state: present, record: "{{ csi_record }}"}
