---
# The filters `filled` and `daemon_descriptions` copy the templates below for each entry of a list, and replace each
# `{field}` in single braces by that field of the entry, such as the `{id}` of an MDS.

# An MDS's Ceph user, and its keyring.
_mds_user:
  entity: "mds.{id}"
  caps: {mon: allow profile mds, mds: allow, osd: allow *}
  # `ceph_targets` is defined only if the orchestrator runs the role.
  keep_caps: "{{ ceph_targets is defined }}"  # the orchestrator corrects caps in a separate step
_mds_keyring: {entity: "mds.{id}", path: "/var/lib/ceph/mds/ceph-{id}/keyring", state: present}

# What the host needs in ceph.conf: the fsid, and the mon addresses and networks from the role `cluster`.
# `_mds_auth` is the result of the task that creates the users.
_mds_conf:
  global: "{{ {'fsid': ceph_fsid | default(_mds_auth.fsid, true)} | combine(_cluster_settings) }}"

# The descriptions from which the role `daemon` runs the MDS daemons of this host.
_mds_description:
  type: mds
  data_dir: /var/lib/ceph/mds/ceph-{id}
_mds_instances: "{{ mds_daemons | ceph_orchestrator.ceph.daemon_descriptions(_mds_description) }}"

# Templates for what is removed: an MDS, and one of its options.
_mds_absent: {type: mds, id: "{id}", data: delete, state: absent, data_dir: "/var/lib/ceph/mds/ceph-{id}"}
_mds_absent_setting: {section: "{section}", name: "{name}", state: absent}
