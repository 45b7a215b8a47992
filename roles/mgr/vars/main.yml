---
# The filters `filled` and `daemon_descriptions` copy a template for each mgr, and replace each `{field}` in single
# braces by that field of the mgr.
# `ceph_targets` is defined only if the orchestrator runs the role.

# The hosts that should have a mgr.
_mgr_group: "{{ (groups['mgrs'] | default([]) + ansible_play_hosts_all) | unique }}"
# The mgrs of this host. The orchestrator passes them as `mgr_daemons`. Without it they come from `daemon_mgrs`, in
# which the role `daemon` lists the existing mgrs of each host, or one new mgr with an unused name.
_mgr_daemons: "{{ mgr_daemons | default([] if ceph_targets is defined else daemon_mgrs[inventory_hostname]) }}"

# Templates for a mgr's Ceph user and its keyring.
_mgr_user:
  entity: "mgr.{id}"
  caps: {mon: allow profile mgr, mds: allow *, osd: allow *}
  keep_caps: "{{ ceph_targets is defined }}"  # the orchestrator corrects caps in a separate step
_mgr_keyring: {entity: "mgr.{id}", path: "/var/lib/ceph/mgr/ceph-{id}/keyring", state: present}

# `_mgr_auth` is the result of the task that creates the users.
_mgr_fsid: "{{ ceph_fsid | default(_mgr_auth.fsid, true) }}"
# What the host needs in ceph.conf: the fsid, and the mon addresses and networks from the role `cluster`.
_mgr_conf:
  global: "{{ {'fsid': _mgr_fsid} | combine(_cluster_settings) }}"

# The template from which the role `daemon` runs a mgr.
_mgr_description:
  type: mgr
  data_dir: /var/lib/ceph/mgr/ceph-{id}

# The dashboard's Secrets from `ceph_secrets`. The filter `secret_value` resolves a reference `{name, key}` in them.
_mgr_secrets: "{{ lookup('ceph_orchestrator.ceph.secrets', named_in=mgr_dashboard, required=true) }}"
_mgr_password: "{{ mgr_dashboard.password | default(none) | ceph_orchestrator.ceph.secret_value(_mgr_secrets) }}"
# The mgrs that have not come up in time.
_mgr_not_up: "{{ [] if ansible_check_mode else _mgr_wait_result.missing | default([]) }}"
_mgr_instances: "{{ _mgr_daemons | ceph_orchestrator.ceph.daemon_descriptions(_mgr_description) }}"

# The template for a mgr that is removed. `{data}` says what happens to its folder: keep, aside (rename) or delete.
_mgr_absent: {type: mgr, id: "{id}", data: "{data}", state: absent, data_dir: "/var/lib/ceph/mgr/ceph-{id}"}
