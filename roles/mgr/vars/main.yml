---
# By default a host keeps its existing mgrs, or gets one with an unused name. The orchestrator passes its own list.
_mgr_group: "{{ (groups['mgrs'] | default([]) + ansible_play_hosts_all) | unique }}"
_mgr_daemons: "{{ mgr_daemons | default([] if ceph_targets is defined else daemon_mgrs[inventory_hostname]) }}"

# A mgr's caps, and the path of its keyring.
_mgr_user:
  entity: "mgr.{id}"
  caps: {mon: allow profile mgr, mds: allow *, osd: allow *}
  keep_caps: "{{ ceph_targets is defined }}"  # the orchestrator corrects caps in a separate step
_mgr_keyring: {entity: "mgr.{id}", path: "/var/lib/ceph/mgr/ceph-{id}/keyring", state: present}

_mgr_fsid: "{{ ceph_fsid | default(_mgr_auth.fsid, true) }}"
_mgr_conf:
  global: "{{ {'fsid': _mgr_fsid} | combine(_cluster_settings) }}"

# One description for all mgrs of a host. `{id}` is replaced by each mgr's id.
_mgr_description:
  type: mgr
  data_dir: /var/lib/ceph/mgr/ceph-{id}

_mgr_secrets: "{{ lookup('ceph_orchestrator.ceph.secrets', named_in=mgr_dashboard, required=true) }}"
_mgr_password: "{{ mgr_dashboard.password | default(none) | ceph_orchestrator.ceph.secret_value(_mgr_secrets) }}"
# The mgrs that have not come up in time.
_mgr_missing: "{{ [] if ansible_check_mode else _mgr_ready.missing | default([]) }}"
_mgr_instances: "{{ _mgr_daemons | ceph_orchestrator.ceph.daemon_descriptions(_mgr_description) }}"

_mgr_absent: {type: mgr, id: "{id}", data: "{data}", state: absent, data_dir: "/var/lib/ceph/mgr/ceph-{id}"}
