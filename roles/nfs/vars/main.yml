---
# The filters `filled` and `daemon_descriptions` copy the templates below for each server in `nfs_servers`. They replace
# each `{field}` in single braces by that field of the server.

# A server's Ceph user, and the path of its keyring. This user only needs the RADOS objects of its NFS cluster,
# because the server reads files with the users of its exports.
_nfs_user:
  entity: "client.nfs-ganesha.{id}"
  caps: {mon: allow r, osd: "allow rw pool=.nfs namespace={cluster}"}
_nfs_keyring: {entity: "client.nfs-ganesha.{id}", path: "/var/lib/ceph/nfs/ceph-{id}/keyring", state: present}

# What the host needs in ceph.conf: the fsid, and the mon addresses and networks from the role `cluster`.
# `_nfs_auth` is the result of the task that creates the users.
_nfs_conf:
  global: "{{ {'fsid': ceph_fsid | default(_nfs_auth.fsid, true)} | combine(_cluster_settings) }}"

# The template from which the role `daemon` runs a server. The admin socket tells which version of Ceph's libraries a
# server runs.
_nfs_description:
  type: nfs
  data_dir: /var/lib/ceph/nfs/ceph-{id}
  settings:
    keyring: /var/lib/ceph/nfs/ceph-{id}/keyring
    # Ceph itself expands `$name`, `$pid` and `$cctid`.
    admin_socket: /run/ceph/ceph-$name.$pid.$cctid.asok
  # Further values that only this type of daemon has.
  about: {port: "{port}", log_level: "{log_level}", mode: "{mode}"}
  # The server restarts when this text changes. `{principal}` is its Kerberos principal, and `{remount}` is a value that
  # the orchestrator changes to force a restart. `{mode}` is `failover` or empty.
  restart_on: "{port} {log_level} {principal}{remount}{mode}"
# The servers, each with defaults for the optional fields that the description names.
# `product` pairs the defaults with each server, and `combine` merges each pair.
_nfs_servers_with_defaults: "{{ [{'remount': '', 'mode': ''}] | product(nfs_servers) | map('combine') | list }}"
_nfs_instances: "{{ _nfs_servers_with_defaults | ceph_orchestrator.ceph.daemon_descriptions(_nfs_description) }}"

# The description of a server that is removed with its data.
_nfs_absent:
  type: nfs
  state: absent
  data: delete
  data_dir: /var/lib/ceph/nfs/ceph-{id}
  settings: "{{ _nfs_description.settings }}"
# The Ceph users of the servers that were removed from any host: `client.nfs-ganesha.<id>` for each id.
_nfs_former_users: "{{ ['client.nfs-ganesha.'] | product(nfs_former_servers) | map('join') | list }}"
