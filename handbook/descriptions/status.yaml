# The status of all kinds.

model.crd.status.Status:
  nfs: The NFS servers, which Ceph does not count among its daemons.
  ceph: Health, capacity and versions, as Ceph reports them.
  cephx: &cephx How far keys have been rotated.
  conditions: &conditions Aspects of the state, such as `Ready`, each with its reason.
  message: &message What is being done, or what prevents it.
  mgr: The mgrs, and the URLs that they serve.
  mon: Mons that are out of quorum.
  observedGeneration: The last `metadata.generation` that was fully applied.
  orchestratorVersion: The version of the orchestrator that has written the phase and the condition `UpToDate`.
  overview: Which daemons serve, which hosts are unreachable, and which requests are open.
  phase: &phase The state in one word. It is `Ready` when the spec has been applied.
  refusedImage: The image of the spec, if the operator does not use it, and why.
  replication: The pools, directories and zones that are copied to or from other sites.
  state: An older form of `phase`, such as `Creating`, `Created` or `Error`.
  storage: The disks and OSDs.
  version: The version of Ceph.

model.crd.status.Replication:
  health: One of `OK`, `Syncing`, `Unknown` and `Stuck`.
  kind: The kind of the object that asks for the replication.
  lastCopy: The copy has all that was written before this time.
  message: Why it has this health, and what to do.
  name: The name of that object.
  subject: What is copied, such as `pool vms`.

model.crd.status.RefusedImage:
  image: The image that the spec names.
  message: Why it is not used, and what to do.

model.crd.status.Condition:
  lastHeartbeatTime: When the condition was last written.
  lastTransitionTime: When the condition last changed.
  message: The reason as a sentence.
  reason: The reason as a code.
  status: Whether the condition holds, as `True`, `False` or `Unknown`.
  type: The name of the condition.

model.crd.status.Ceph:
  capacity: The raw capacity of all OSDs, before replication.
  details: The failing health checks that are not muted, by their code.
  fsid: Ceph's id of the cluster.
  health: HEALTH_OK, HEALTH_WARN or HEALTH_ERR. It is HEALTH_ERR too if Ceph does not answer.
  lastChanged: When the health last changed.
  lastChecked: When Ceph was last asked.
  previousHealth: The health before its last change.
  versions: How many daemons run each version of Ceph.

model.crd.status.HealthMessage:
  message: Ceph's summary of the problem.
  severity: How serious the problem is, such as HEALTH_WARN.

model.crd.status.Capacity:
  bytesAvailable: The free bytes.
  bytesTotal: The size of all OSDs in bytes.
  bytesUsed: The used bytes, with all replicas.
  lastUpdated: When these numbers were read.

model.crd.status.Versions:
  cephfs-mirror: The number of CephFS mirror daemons, by version.
  mds: The number of MDS, by version.
  mgr: The number of mgrs, by version.
  mon: The number of mons, by version.
  osd: The number of OSDs, by version.
  overall: The number of all daemons, by version.
  rbd-mirror: The number of RBD mirror daemons, by version.
  rgw: The number of RGWs, by version.

model.crd.status.Cephx:
  admin: The key of `client.admin`.
  cephExporter: The key of the exporters.
  crashCollector: The key of the crash collectors.
  csi: The keys of the CSI drivers.
  mgr: The keys of the mgrs.
  mon: The key of the mons.
  osd: The keys of the OSDs.
  rbdMirrorPeer: &peer The key of mirror peers, which this release does not rotate.

model.crd.status.Key:
  keyCephVersion: The version of Ceph at the last rotation.
  keyGeneration: The generation that all these keys have reached.
  keyType: The type of the keys.

model.crd.status.CsiKey:
  priorKeyCount: How many older generations still exist.

model.crd.status.Storage:
  deprecatedOSDs: OSDs with an outdated layout. Only Rook writes this.
  deviceClasses: The device classes that OSDs have.
  deviceCounts: The number of disks in each state.
  devices: Whether each disk is used, and why. It lists at most 32 for a host and 500 in all.
  devicesOmitted: How many disks `devices` leaves out.
  osd: A summary of the OSDs.
  restartsRefusedSince: Since when Ceph has refused to let OSDs stop that need a restart.

model.crd.status.DeviceClass:
  name: The name of the class, such as `ssd`.

model.crd.status.Device:
  code: The reason as a code.
  device: The disk's name.
  host: The host that has the disk.
  model: The disk's model.
  path: The disk's path.
  reason: Why the disk is used or not.
  size: The disk's size in bytes.
  state: Whether the disk holds an OSD, is selected for one, or is skipped.

model.crd.status.Osd:
  migrationStatus: How many OSDs `storage.migration` has still to rebuild.
  storeType: The number of OSDs, by storage backend.

model.crd.status.Migration:
  pending: How many OSDs are still to be recreated.

model.crd.status.Mgr:
  active: The id of the active mgr.
  available: Whether a mgr is active. If not, the other fields keep their last values.
  host: The host of the active mgr.
  services: The URLs that the active mgr serves, by module.
  standbys: The ids of the standby mgrs.
  unreachable: The mgrs whose hosts are unreachable.

model.crd.status.Mon:
  lastChecked: When the quorum was last checked.
  outOfQuorum: Each mon that is out of quorum, and since when.

model.crd.status.Certificate:
  expires: When it ends.
  secret: The name of its Secret.

model.crd.status.Operation:
  cancel: The command that stops it or takes it back. Empty if there is none.
  kind: What it does, such as `drain`, `maintenance` or `key rotation`.
  owner: The command or the file that has asked for it.
  progress: How far it is, in words.
  resume: The command that goes on with it. Empty if nothing is left to do.
  subject: The hosts or daemons that it concerns.

model.crd.status.Write:
  at: When the objects were applied.
  by: The user and the workstation that applied them.
  count: How many objects those were.
  objects: The first of them, each with the number of its version.

model.crd.status.Overview:
  applied: On hosts, who has last applied which objects. The newest come first.
  operations: All work that is open and outlasts a run.
  certificates: The certificates that RGWs and the dashboard serve.
  daemons: One count for each type of daemon. Without a quorum, the last counts stay.
  lastBackup: When `orchestrator backup` last saved the cluster.
  requests: The open requests to take OSDs or hosts out of service.
  silentHosts: The hosts that were unreachable when facts were last gathered.
  move: How far a throttled backfill is.
  recoveryBytesPerSecond: How fast Ceph has recovered lately. Plans take their times from it.
  survives: Which single loss clients are sure to survive.
  waitingPlans: The plans of the CephCluster that wait for approval.

model.crd.status.WaitingPlan:
  id: The id to give to `orchestrator approve`.
  message: What the plan does, and how to approve it.

model.crd.status.Survival:
  countsOn: The hosts in maintenance that are still on, if `level` would not hold without them.
  level: The widest type of which any one may fail, such as `host`.
  noQuorum: The types of which one can take the quorum with it.
  unknown: What would have to be known to promise more.
  warning: What the pools promise by their rules, and clients do not get today.

model.crd.status.DaemonCount:
  down: The ids of up to 50 daemons that exist and do not serve.
  lastChecked: When the daemons were counted.
  running: How many are in quorum, are up, or answer their clients.
  type: The type of daemon, such as `mon` or `rgw`.
  wanted: How many the manifests ask for.

model.crd.status.Request:
  goal: What was asked for, such as `drain`, `replace` or `maintenance`.
  host: The host, or the host of the OSD.
  osd: The id of the OSD. A request for a whole host has none.

model.crd.status.NfsServer:
  name: The id of the server, such as shares.a.
  serving: Whether it runs and answers.

model.crd.status.Absence:
  name: The id of the mon.
  since: When the mon was first seen out of quorum.

model.crd.status.Version:
  image: The image that the spec names.
  version: The version that the mons run.

kinds.pools.status.BlockPoolStatus:
  cephx: *cephx
  conditions: *conditions
  info: &info Names and other details for those who use this object.
  mirroringInfo: &peers The mode and peers of mirroring. Only Rook writes this.
  mirroringStatus: &mirroring The health of mirroring. Only Rook writes this.
  observedGeneration: &generation The `metadata.generation` that this status is for.
  phase: *phase
  poolID: Ceph's number of the pool.
  snapshotScheduleStatus: &schedules The schedules of snapshots. Only Rook writes this.

kinds.pools.status.Cephx:
  peerToken: *peer

kinds.pools.namespace_spec.NamespaceStatus:
  conditions: *conditions
  info: &csi Details such as the `clusterID` for StorageClasses.
  mirroringInfo: *peers
  mirroringStatus: *mirroring
  phase: *phase
  snapshotScheduleStatus: *schedules

kinds.clients.status.ClientStatus:
  cephx: *cephx
  conditions: *conditions
  info: &secret Details such as the name of the user's Secret.
  observedGeneration: *generation
  phase: *phase

kinds.filesystems.status.FilesystemStatus:
  cephx: *cephx
  conditions: *conditions
  info: *info
  mirroringStatus: *mirroring
  observedGeneration: *generation
  phase: *phase
  snapshotScheduleStatus: *schedules

kinds.filesystems.status.Cephx:
  daemon: The keys of the MDS.

kinds.filesystems.group_spec.GroupStatus:
  conditions: *conditions
  info: *csi
  observedGeneration: *generation
  phase: *phase

kinds.object_stores.status.ObjectStoreStatus:
  cephx: *cephx
  conditions: *conditions
  endpoints: The URLs at which the store answers.
  info: Details such as the `endpoint` for applications.
  message: *message
  observedGeneration: *generation
  phase: *phase
  replicas: The number of RGWs that are ready, for `kubectl scale`.
  selector: The label selector of the RGWs' pods.

kinds.object_stores.status.Cephx:
  daemon: The keys of the RGWs.

kinds.object_stores.status.Endpoints:
  insecure: The URLs for HTTP.
  secure: The URLs for HTTPS.

kinds.object_stores.status.ObjectStoreUserStatus:
  info: *secret
  keys: The Secrets that `spec.keys` names. Only Rook writes this.
  observedGeneration: *generation
  phase: *phase

kinds.object_stores.status.SeenKey:
  name: The name of the Secret.
  namespace: The namespace of the Secret.
  resourceVersion: The version of the Secret that was read.
  uid: The uid of the Secret.

kinds.object_stores.s3_users.account_spec.AccountStatus:
  accountID: The id of the account in the object store.
  observedGeneration: *generation
  phase: *phase
  rootAccountSecretName: The Secret with the keys of the account's root user.

kinds.zones.spec.SiteStatus:
  conditions: *conditions
  observedGeneration: *generation
  phase: *phase
