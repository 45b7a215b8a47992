# Where our CRDs refuse or drop something that Rook's take. This list should only get shorter.
CephBlockPool:
- 'spec.name: enum'
CephBlockPoolRadosNamespace:
- 'spec.blockPoolName: minLength'
CephFilesystem:
- 'spec.dataPools[].parameters: unknown fields'
- 'spec.dataPools[].statusCheck: unknown fields'
- 'spec.metadataPool: nullable'
- 'spec.metadataPool.parameters: unknown fields'
- 'spec.metadataPool.statusCheck: unknown fields'
- 'spec.metadataServer.annotations: unknown fields'
- 'spec.metadataServer.labels: unknown fields'
- 'spec.metadataServer.placement: unknown fields'
- 'spec.metadataServer.resources: unknown fields'
- 'spec.statusCheck: unknown fields'
- 'status.snapshotScheduleStatus.snapshotSchedules[].retention.active: missing'
- 'status.snapshotScheduleStatus.snapshotSchedules[].retention.created: missing'
- 'status.snapshotScheduleStatus.snapshotSchedules[].retention.created_count: missing'
- 'status.snapshotScheduleStatus.snapshotSchedules[].retention.first: missing'
- 'status.snapshotScheduleStatus.snapshotSchedules[].retention.last: missing'
- 'status.snapshotScheduleStatus.snapshotSchedules[].retention.last_pruned: missing'
- 'status.snapshotScheduleStatus.snapshotSchedules[].retention.pruned_count: missing'
- 'status.snapshotScheduleStatus.snapshotSchedules[].retention.start: missing'
- 'status.snapshotScheduleStatus.snapshotSchedules[].subvol: missing'
CephFilesystemSubVolumeGroup:
- 'spec.filesystemName: minLength'
CephNFS:
- 'spec.security.kerberos.domainName: pattern'
- 'spec.security.kerberos.principalName: pattern'
- 'spec.server.active: minimum'
- 'spec.server.active: maximum'
- 'spec.server.logLevel: pattern'
- 'spec.server.port: minimum'
CephNVMeOFGateway:
- 'spec: required'
