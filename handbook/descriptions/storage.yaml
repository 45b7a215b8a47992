# spec.storage of a CephCluster.

model.spec.storage.Selection:
  useAllDevices: Selects all blank disks, unless `devices` or a filter is set.
  deviceFilter: Selects disks by a regular expression for their kernel name, such as `^sd[b-d]$`. It is ignored if
    `devices` is set.
  devicePathFilter: Selects disks by a regular expression for their path or any link to it. It is ignored if `devices`
    or `deviceFilter` is set.
  devices: Selects disks by name. This list wins over the filters and `useAllDevices`.
  config: Settings of OSDs, such as `deviceClass`, `encryptedDevice` or `metadataDevice`, and conditions for disks, such
    as `size` or `rotational`. All values are strings.
  volumeClaimTemplates: PersistentVolumeClaims to use as disks.

model.spec.storage.Device:
  name: The disk's kernel name, path or link. Prefer a link in `/dev/disk/by-id`, because kernel names can change at a
    reboot.
  fullpath: The disk's path or link, in place of `name`.
  config: Settings for the OSDs of this disk. Each key wins over the same key of the node and of `storage`.

model.spec.storage.Node:
  name: The node's label `kubernetes.io/hostname`, or the host's name in the inventory.
  resources: Requests and limits for the OSDs of this host. They win over `spec.resources`.

model.spec.storage.Storage:
  allowDeviceClassUpdate: Gives existing OSDs the `deviceClass` of the manifest. Data may move.
  allowOsdCrushWeightUpdate: Raises the CRUSH weight of an OSD whose disk has grown. Data may move.
  backfillFullRatio: How full an OSD may be before no more data moves to it. Ceph begins with 0.9.
  flappingRestartIntervalHours: How many hours an OSD waits before it starts again, after it ended because Ceph marked
    it down too often.
  fullRatio: How full an OSD may be before clients cannot write. Ceph begins with 0.95.
  migration: Rebuilds the OSDs whose encryption differs from the manifest.
  nearFullRatio: How full an OSD may be before Ceph warns. Ceph begins with 0.85.
  nodes: The hosts that get OSDs, unless `useAllNodes` is set. Each takes from `storage` the fields that it does not
    have itself.
  onlyApplyOSDPlacement: Ignores `placement.all` for OSDs.
  osdMaxUpdatesInParallel: How many OSDs restart at the same time at most, if Ceph allows them to stop together.
  scheduleAlways: Creates OSDs on cordoned nodes too.
  storageClassDeviceSets: Groups of OSDs on PersistentVolumeClaims.
  store: The storage backend of OSDs.
  useAllNodes: Looks for disks on every host that the placement allows, and ignores `nodes`.

model.spec.storage.Migration:
  confirmation: The words `yes-really-migrate-osds`, as consent to rebuild OSDs.

model.spec.storage.Store:
  type: The backend for new OSDs. Ceph's own releases have only `bluestore`.
  updateStore: The words `yes-really-update-store`, as consent to rebuild the OSDs that have another backend.

model.spec.storage.StorageClassDeviceSet:
  name: The name of the set.
  count: The number of OSDs in the set.
  volumeClaimTemplates: The PVCs of each OSD, named `data`, `metadata` or `wal`.
  config: Settings for the OSDs of the set.
  encrypted: Encrypts the volumes of new OSDs of the set.
  placement: Where the OSDs of the set may run.
  portable: Whether an OSD may move to another node with its volume.
  preparePlacement: Where the Jobs that prepare the OSDs may run.
  resources: Requests and limits for the OSDs of the set.
  schedulerName: The scheduler for the pods of the set.
  tuneDeviceClass: Asks to tune the OSDs for slow volumes.
  tuneFastDeviceClass: Asks to tune the OSDs for fast volumes.
