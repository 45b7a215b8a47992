# The spec of a CephClient.

kinds.clients.spec.ClientSpec:
  caps: The user's permissions, by type of daemon, such as `profile rbd` for `mon`.
  name: The user's name without `client.`, if it differs from `metadata.name`.
  removeSecret: Keeps no Secret with the user's key.
  secretName: The Secret for the user's key, in place of `rook-ceph-client-NAME`. It cannot be changed.
  security: Settings for the user's key.

kinds.clients.spec.Security:
  cephx: Type and rotation of the key. After a rotation the old key ends at once.
