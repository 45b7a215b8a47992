---
# An MDS's caps, and the path of its keyring.
_mds_user:
  entity: "mds.{id}"
  caps: {mon: allow profile mds, mds: allow, osd: allow *}
  keep_caps: "{{ ceph_targets is defined }}"  # the orchestrator corrects caps in a separate step
_mds_keyring: {entity: "mds.{id}", path: "/var/lib/ceph/mds/ceph-{id}/keyring", state: present}

_mds_conf:
  global: "{{ {'fsid': ceph_fsid | default(_mds_auth.fsid, true)} | combine(_cluster_settings) }}"

# One description for all MDS of a host. `{id}` is replaced by each one's id.
_mds_description:
  type: mds
  data_dir: /var/lib/ceph/mds/ceph-{id}
_mds_instances: "{{ mds_daemons | ceph_orchestrator.ceph.daemon_descriptions(_mds_description) }}"

# Templates for what is removed: an MDS, and one of its options.
_mds_absent: {type: mds, id: "{id}", data: delete, state: absent, data_dir: "/var/lib/ceph/mds/ceph-{id}"}
_mds_absent_setting: {section: "{section}", name: "{name}", state: absent}
