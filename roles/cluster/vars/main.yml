---
# Values that all roles share. The orchestrator passes `ceph_admin_host` and `ceph_mons`. Without `ceph_mons`, the role
# `daemon` asks the hosts for their mons and sets `daemon_members`.

# The host on which Ceph's commands run.
_cluster_admin_host: "{{ ceph_admin_host | default((groups['mons'] | default([inventory_hostname]))[0]) }}"

# The same for roles that have the list of mons. It prefers a host from that list, because the first host of the group
# `mons` may not run a mon yet.
_cluster_quorum_host: >-
  {{ ceph_admin_host | default(ceph_mons[0].host) | default(daemon_members.admin_host) | default(_cluster_admin_host) }}

# All existing and new mons. By default these are the mons of the monmap, and one for each new host in the group `mons`.
# The filter `mon_members` gives each mon the fields id, name, host and addrs.
_cluster_mons: "{{ ceph_mons | default(daemon_members.mons) | ceph_orchestrator.ceph.mon_members }}"

# What every daemon needs in ceph.conf beside the fsid.
_cluster_settings:
  # The filter `mon_host` joins the addresses of all mons.
  mon_host: "{{ _cluster_mons | ceph_orchestrator.ceph.mon_host }}"
  public_network: "{{ ceph_public_network | default('') }}"
  cluster_network: "{{ ceph_cluster_network | default('') }}"
