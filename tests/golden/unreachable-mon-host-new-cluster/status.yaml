phase: Progressing
state: Error
message: 'ceph-3: cluster state unknown: this host may hold a mon of an existing cluster,
  and it did not tell (Failed to connect to the host via ssh: connect to host 192.0.2.3
  port 22: Connection timed out); no new cluster is begun before every mon host has
  answered. If this host is no part of the cluster, put the cluster''s hosts into
  groups mons, mgrs, osds'
conditions:
- type: UpToDate
  status: 'False'
  reason: Blocked
  message: 'ceph-3: cluster state unknown: this host may hold a mon of an existing
    cluster, and it did not tell (Failed to connect to the host via ssh: connect to
    host 192.0.2.3 port 22: Connection timed out); no new cluster is begun before
    every mon host has answered. If this host is no part of the cluster, put the cluster''s
    hosts into groups mons, mgrs, osds'
  lastHeartbeatTime: '2030-01-02T03:04:05Z'
  lastTransitionTime: '2030-01-02T03:04:05Z'
- type: Progressing
  status: 'False'
  reason: ClusterProgressing
  message: 'ceph-3: cluster state unknown: this host may hold a mon of an existing
    cluster, and it did not tell (Failed to connect to the host via ssh: connect to
    host 192.0.2.3 port 22: Connection timed out); no new cluster is begun before
    every mon host has answered. If this host is no part of the cluster, put the cluster''s
    hosts into groups mons, mgrs, osds'
  lastHeartbeatTime: '2030-01-02T03:04:05Z'
  lastTransitionTime: '2030-01-02T03:04:05Z'
