---
# What the host needs in ceph.conf: the fsid, and the mon addresses and networks from the role `cluster`.
# `_mirror_daemons_auth` is the result of the task that creates the users.
_mirror_daemons_conf:
  global: "{{ {'fsid': ceph_fsid | default(_mirror_daemons_auth.fsid, true)} | combine(_cluster_settings) }}"

# The filters `filled` and `daemon_descriptions` copy the templates below for each daemon, and replace `{type}` and
# `{id}` by the daemon's values. The role handles one type at a time: `_mirror_daemons_type` is rbd-mirror or fs-mirror.

# The Ceph user of each type of daemon. `ceph_targets` is defined only if the orchestrator runs the role.
_mirror_daemons_users:
  rbd-mirror:
    entity: "client.rbd-mirror.{id}"
    caps: {mon: profile rbd-mirror, osd: profile rbd}
    keep_caps: "{{ ceph_targets is defined }}"  # the orchestrator corrects caps in a separate step
  fs-mirror:
    entity: "client.{id}"
    caps:
      mds: allow r
      mgr: allow r
      mon: allow profile cephfs-mirror
      osd: allow rw tag cephfs metadata=*, allow r tag cephfs data=*
    keep_caps: "{{ ceph_targets is defined }}"

_mirror_daemons_keyring:
  entity: "{{ _mirror_daemons_users[_mirror_daemons_type].entity }}"
  path: "/var/lib/ceph/{type}/ceph-{id}/keyring"
  state: present

# The templates from which the role `daemon` runs a daemon, and removes one.
_mirror_daemons_description:
  type: "{type}"
  data_dir: "/var/lib/ceph/{type}/ceph-{id}"
  settings: {keyring: "/var/lib/ceph/{type}/ceph-{id}/keyring"}
_mirror_daemons_absent: "{{ _mirror_daemons_description | combine({'data': 'delete', 'state': 'absent'}) }}"

_mirror_daemons_of_type: "{{ mirror_daemons_present | selectattr('type', 'eq', _mirror_daemons_type) }}"
