phase: Progressing
state: Creating
message: Configuring Ceph Mons
conditions:
- type: Healthy
  status: Unknown
  reason: NotAnswered
  message: no mon in quorum answered
  lastHeartbeatTime: '2030-01-02T03:04:05Z'
  lastTransitionTime: '2030-01-02T03:04:05Z'
- type: Ready
  status: 'False'
  reason: ClusterCreated
  message: the health check gets no answer from the mons
  lastHeartbeatTime: '2030-01-02T03:04:05Z'
  lastTransitionTime: '2030-01-02T03:04:05Z'
- type: UpToDate
  status: 'False'
  reason: ChangesPending
  message: Configuring Ceph Mons
  lastHeartbeatTime: '2030-01-02T03:04:05Z'
  lastTransitionTime: '2030-01-02T03:04:05Z'
- type: Progressing
  status: 'True'
  reason: ClusterProgressing
  message: Configuring Ceph Mons
  lastHeartbeatTime: '2030-01-02T03:04:05Z'
  lastTransitionTime: '2030-01-02T03:04:05Z'
ceph:
  health: HEALTH_ERR
  lastChecked: '2030-01-02T03:04:05Z'
  fsid: 0a1b2c3d-1111-4222-8333-444455556666
  capacity:
    bytesTotal: 26388279066624
    bytesUsed: 161061273600
    bytesAvailable: 26227217793024
    lastUpdated: '2029-12-31T00:00:00Z'
  previousHealth: HEALTH_OK
  lastChanged: '2030-01-02T03:04:05Z'
  details:
    error:
      severity: Urgent
      message: no mon in quorum answered
