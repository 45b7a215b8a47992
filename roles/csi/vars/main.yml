---
# The same caps as in Rook.
_csi_all:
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
_csi_typed:
  key_type: "{{ csi_key_type }}"
  generations: true
  least_generation: "{{ csi_generation }}"
  renewed: "{{ csi_keys_renewed }}"
_csi_wanted: "{{ _csi_all | map('combine', _csi_typed) | list }}"
_csi_keys: "{{ _csi_auth['keys'] if csi_users else {} }}"
_csi_named: "{{ _csi_keys | dict2items(key_name='entity', value_name='key') if _csi_keys else _csi_all }}"

_csi_keyring: {entity: "{entity}", path: "", state: "{{ 'present' if csi_users else 'absent' }}"}

_csi_service: {name: csi, state: present, record: "{{ csi_record }}"}
