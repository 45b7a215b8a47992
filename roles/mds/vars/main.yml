---
_mds_mons: "{{ ceph_mons | default(daemon_members.mons) | ceph_orchestrator.ceph.mon_members }}"
_mds_admin_host: >-
  {{ ceph_admin_host | default(ceph_mons[0].host) | default(daemon_members.admin_host) | default(groups.mons[0]) }}

# An MDS's caps, and the path of its keyring.
_mds_user:
  entity: "mds.{id}"
  caps: {mon: allow profile mds, mds: allow, osd: allow *}
  keep_caps: "{{ ceph_targets is defined }}"  # an orchestrator plans changes of caps itself
_mds_keyring: {entity: "mds.{id}", path: "/var/lib/ceph/mds/ceph-{id}/keyring", state: present}

_mds_conf:
  global:
    fsid: "{{ ceph_fsid | default(_mds_auth.fsid, true) }}"
    mon_host: "{{ _mds_mons | ceph_orchestrator.ceph.mon_host }}"
    public_network: "{{ ceph_public_network | default('') }}"
    cluster_network: "{{ ceph_cluster_network | default('') }}"

# One description for all MDS of a host. `{id}` is replaced by each one's id.
_mds_description:
  type: mds
  data_dir: /var/lib/ceph/mds/ceph-{id}
_mds_instances: "{{ mds_daemons | ceph_orchestrator.ceph.daemon_descriptions(_mds_description) }}"

_mds_absent: {type: mds, id: "{id}", data: delete, state: absent, data_dir: "/var/lib/ceph/mds/ceph-{id}"}
_mds_absent_setting: {section: "{section}", name: "{name}", state: absent}
