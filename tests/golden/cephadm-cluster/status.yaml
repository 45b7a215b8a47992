phase: Progressing
state: Error
message: 'a cluster that cephadm runs: 9f8e7d6c-aaaa-4bbb-8ccc-ddddeeeeffff (ceph-1,
  ceph-2, ceph-3: /var/lib/ceph/9f8e7d6c-aaaa-4bbb-8ccc-ddddeeeeffff); this tool does
  not manage it. Leave its hosts out of the inventory, or take it over with `orchestrator
  adopt`. If a new cluster is meant beside it, say so in the manifest: metadata.annotations
  ceph-orchestrator/new-cluster-despite: 9f8e7d6c-aaaa-4bbb-8ccc-ddddeeeeffff'
conditions:
- type: UpToDate
  status: 'False'
  reason: Blocked
  message: 'a cluster that cephadm runs: 9f8e7d6c-aaaa-4bbb-8ccc-ddddeeeeffff (ceph-1,
    ceph-2, ceph-3: /var/lib/ceph/9f8e7d6c-aaaa-4bbb-8ccc-ddddeeeeffff); this tool
    does not manage it. Leave its hosts out of the inventory, or take it over with
    `orchestrator adopt`. If a new cluster is meant beside it, say so in the manifest:
    metadata.annotations ceph-orchestrator/new-cluster-despite: 9f8e7d6c-aaaa-4bbb-8ccc-ddddeeeeffff'
  lastHeartbeatTime: '2030-01-02T03:04:05Z'
  lastTransitionTime: '2030-01-02T03:04:05Z'
- type: Progressing
  status: 'False'
  reason: ClusterProgressing
  message: 'a cluster that cephadm runs: 9f8e7d6c-aaaa-4bbb-8ccc-ddddeeeeffff (ceph-1,
    ceph-2, ceph-3: /var/lib/ceph/9f8e7d6c-aaaa-4bbb-8ccc-ddddeeeeffff); this tool
    does not manage it. Leave its hosts out of the inventory, or take it over with
    `orchestrator adopt`. If a new cluster is meant beside it, say so in the manifest:
    metadata.annotations ceph-orchestrator/new-cluster-despite: 9f8e7d6c-aaaa-4bbb-8ccc-ddddeeeeffff'
  lastHeartbeatTime: '2030-01-02T03:04:05Z'
  lastTransitionTime: '2030-01-02T03:04:05Z'
