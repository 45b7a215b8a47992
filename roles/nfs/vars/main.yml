---
# A server reads files with the users of its exports. Its own user only needs the objects of its NFS cluster.
_nfs_user:
  entity: "client.nfs-ganesha.{id}"
  caps: {mon: allow r, osd: "allow rw pool=.nfs namespace={cluster}"}
_nfs_keyring: {entity: "client.nfs-ganesha.{id}", path: "/var/lib/ceph/nfs/ceph-{id}/keyring", state: present}

_nfs_conf:
  global: "{{ {'fsid': ceph_fsid | default(_nfs_auth.fsid, true)} | combine(_cluster_settings) }}"

# One description for all servers of a host. The admin socket tells which version of Ceph's libraries a server runs.
_nfs_description:
  type: nfs
  data_dir: /var/lib/ceph/nfs/ceph-{id}
  settings:
    keyring: /var/lib/ceph/nfs/ceph-{id}/keyring
    admin_socket: /run/ceph/ceph-$name.$pid.$cctid.asok
  about: {port: "{port}", log_level: "{log_level}", mode: "{mode}"}
  restart_on: "{port} {log_level} {principal}{remount}{mode}"
_nfs_complete: "{{ [{'remount': '', 'mode': ''}] | product(nfs_servers) | map('combine') | list }}"
_nfs_instances: "{{ _nfs_complete | ceph_orchestrator.ceph.daemon_descriptions(_nfs_description) }}"

_nfs_absent:
  type: nfs
  state: absent
  data: delete
  data_dir: /var/lib/ceph/nfs/ceph-{id}
  settings: "{{ _nfs_description.settings }}"
_nfs_former_users: "{{ ['client.nfs-ganesha.'] | product(nfs_former_servers) | map('join') | list }}"
