# The spec of a CephCluster, without its storage.

model.spec.cluster.CephClusterSpec:
  annotations: Annotations for pods, by type of pod, such as `mon` or `osd`. The key `all` is for every type.
  cephConfig: Ceph options for the mons' configuration database, by section, such as `global` or `osd.3`. If you remove
    an option that was set from here, it gets its earlier value back.
  cephConfigFromSecret: Like `cephConfig`, but each value is the `name` and `key` of a Secret. If both have an option,
    `cephConfig` wins.
  cephVersion: The release of Ceph that the cluster runs.
  cleanupPolicy: What happens to the data when the cluster is deleted.
  continueUpgradeAfterChecksEvenIfNotHealthy: Goes on with an upgrade of an unhealthy cluster, and restarts an OSD
    against Ceph's advice after `waitTimeoutForHealthyOSDInMinutes`. Data can become unavailable.
  crashCollector: The service that reports crashes of daemons to Ceph, for `ceph crash ls`.
  csi: Settings for Ceph's CSI drivers, which give volumes to pods.
  dashboard: Ceph's web interface, which the active mgr serves.
  dataDirHostPath: The directory on each node for the data of mons, logs and crash dumps, usually `/var/lib/rook`. It
    cannot be changed later.
  disruptionManagement: How the cluster stays available while nodes are drained.
  external: Connects to a Ceph cluster that is managed elsewhere.
  healthCheck: How daemons are checked, and which health warnings are muted.
  labels: Labels for daemons, by type, such as `mon` or `osd`. The key `all` is for every type, and `monitoring` for
    ServiceMonitors.
  logCollector: Log files of daemons, and their rotation.
  mgr: The managers (mgrs), which run modules such as the dashboard and the balancer.
  mon: The monitors (mons), which keep the cluster's maps. The cluster works only while a majority of them is up.
  monitoring: Metrics for Prometheus.
  network: The networks that daemons use, and how they connect.
  placement: Where daemons may run, by type, such as `all`, `mon` or `osd`. Affinities, tolerations and spread
    constraints have the same fields as in a pod.
  priorityClassNames: The PriorityClass of pods, by type, such as `all`, `mon` or `osd`.
  removeOSDsIfOutAndSafeToRemove: Deletes the Deployment of an OSD that is down, out and safe to destroy. Its disk is
    not touched.
  resources: Requests and limits of CPU and memory, as for a container, by type, such as `mon`, `osd` or `osd-ssd`.
  security: Keys for authentication and for encrypted disks.
  skipUpgradeChecks: Upgrades and restarts daemons without checking Ceph's health or asking whether they may stop. Data
    can become unavailable.
  storage: Which hosts and disks get OSDs. Only blank disks are used, and an OSD stays if its disk is no longer
    selected.
  upgradeOSDRequiresHealthyPGs: Restarts OSDs only while all placement groups are healthy.
  waitTimeoutForHealthyOSDInMinutes: How long Ceph may refuse to let an OSD stop before it restarts anyway. It counts
    only with `continueUpgradeAfterChecksEvenIfNotHealthy`.

model.spec.lifecycle.CephVersion:
  allowUnsupported: Allows an image with a newer release of Ceph than the orchestrator supports.
  image: The container image, such as `quay.io/ceph/ceph:v20.2.5`. A newer one starts an upgrade. On hosts with
    packages, only the version in its tag counts.
  imagePullPolicy: When nodes pull the image.

model.spec.lifecycle.CleanupPolicy:
  allowUninstallWithVolumes: Lets the deletion go on although PersistentVolumes use the cluster or, on hosts, pools hold
    data.
  confirmation: With `yes-really-destroy-data`, deleting the cluster erases its disks and the data of its mons for good.
    Without it they stay.
  sanitizeDisks: How a confirmed deletion erases the disks.
  wipeDevicesFromOtherClusters: Wipes a selected disk that holds only OSDs of another cluster, unless the
    hosts still know that cluster.

model.spec.lifecycle.SanitizeDisks:
  dataSource: What the method `complete` writes to the disks.
  iteration: How many times the method `complete` overwrites each disk.
  method: The method `quick` clears labels and signatures, and `complete` overwrites whole disks.

model.spec.lifecycle.CrashCollector:
  daysToRetain: For how many days Ceph keeps crash reports. With 0, Ceph's own setting counts.
  disable: Turns the crash collector off.

model.spec.lifecycle.Csi:
  cephfs: How the drivers mount CephFS volumes.
  readAffinity: Reading from OSDs that are near the client.
  skipUserCreation: Creates no Ceph users and Secrets for the drivers.

model.spec.lifecycle.CephfsMount:
  fuseMountOptions: Mount options for ceph-fuse, separated by commas.
  kernelMountOptions: Mount options for the kernel client, separated by commas.

model.spec.lifecycle.ReadAffinity:
  crushLocationLabels: The node labels that tell the drivers where a node is in the CRUSH map.
  enabled: Lets the drivers read from the nearest replica instead of the primary OSD.

model.spec.lifecycle.DisruptionManagement:
  machineDisruptionBudgetNamespace: The namespace of OpenShift's MachineDisruptionBudgets.
  manageMachineDisruptionBudgets: Asks for OpenShift's MachineDisruptionBudgets.
  managePodBudgets: Keeps PodDisruptionBudgets, so that a drain stops no more daemons than the cluster can bear.
  osdMaintenanceTimeout: For how many minutes the flag `noout` keeps the data of a drained failure domain in place.
  pgHealthCheckTimeout: For how many minutes after a drain unhealthy placement groups hold up the next one. With 0 there
    is no limit.
  pgHealthyRegex: A regular expression for the states of placement groups that count as healthy. Without it that is
    `active+clean`, also while scrubbing or trimming.

model.spec.lifecycle.External:
  enable: Only connects to the cluster and reports its health. No daemons are created.

model.spec.lifecycle.LogCollector:
  enabled: Rotates log files, and keeps seven old ones. In Kubernetes daemons write log files only with this.
  maxLogSize: The size above which a log is rotated early.
  periodicity: How often logs are rotated, such as `hourly`, `daily`, `weekly` or `monthly`.

model.spec.health.HealthCheck:
  daemonHealth: The periodic checks of the orchestrator.
  livenessProbe: The liveness probes of pods, by type of daemon, such as `mon`, `mgr` or `osd`.
  muteHealthWarning: Health warnings to mute or unmute, by their code, such as `OSD_DOWN`.
  startupProbe: The startup probes of pods, by type of daemon, such as `mon`, `mgr` or `osd`.

model.spec.health.DaemonHealth:
  mon: The check that finds and replaces mons that are out of quorum.
  osd: The check that notices OSDs that go down or come back.
  status: The check that writes Ceph's health to `status.ceph`.

model.spec.health.MonCheck:
  disabled: Turns the check off, so that a mon is not replaced for being out of quorum.
  interval: The time between two checks of the quorum.
  timeout: How long a mon may be out of quorum before it is replaced. With `"0"` it is never replaced.

model.spec.health.DaemonCheck:
  disabled: Turns this check off.
  interval: The time between two checks.
  timeout: A time limit for this check.

model.spec.health.ProbeSpec:
  disabled: Leaves this probe out of the pods.
  probe: Settings for the probe, with the same fields as in a container.

model.spec.health.Mute:
  policy: Whether the warning is muted permanently, or shown.

model.spec.mgr.Mgr:
  allowMultiplePerNode: Allows several mgrs on one host.
  count: The number of mgrs. One is active, and the others stand by to take over.
  hostNetwork: Whether mgrs use the network of their node. Without it `spec.network` decides.
  modules: Modules to turn on or off. One that leaves the list gets its earlier state back.

model.spec.mgr.Module:
  name: The module's name, as in `ceph mgr module ls`.
  enabled: Turns the module on. A module that is listed without this is turned off.
  settings: Settings of the module.

model.spec.mgr.ModuleSettings:
  balancerMode: The mode of the module `balancer`. Some modes need `ceph osd set-require-min-compat-client` first.

model.spec.mgr.Dashboard:
  enabled: Turns the dashboard on, with the user `admin`.
  port: The dashboard's port. With 0 it is 8443 for HTTPS and 7000 for HTTP.
  prometheusEndpoint: The URL of the Prometheus server from which the dashboard reads metrics.
  prometheusEndpointSSLVerify: Verifies the certificate of the Prometheus server.
  ssl: Serves HTTPS. If the dashboard has no certificate, it gets a self-signed one.
  sslCertificateRef: With `ssl`, the Secret that has the dashboard's certificate and its key.
  urlPrefix: The path below which the dashboard is served, for use behind a reverse proxy.

model.spec.mon.Mon:
  allowMultiplePerNode: Allows several mons on one host, so that losing that host can stop the cluster. It cannot be
    used with the host network.
  count: The number of mons. Three survive the loss of one, and five the loss of two. If you change it, mons join or
    leave one at a time.
  externalMonIDs: The ids of mons that are managed elsewhere. They are left alone, count for the quorum, and
    are published to clients.
  failureDomainLabel: The node label whose values are the names in `zones`.
  floatingMon: A mon that moves between the nodes of a two-node cluster.
  stretchCluster: Spreads the cluster over two sites for data, and a third for a mon that breaks ties.
  volumeClaimTemplate: A PersistentVolumeClaim for the data of each mon, in place of `dataDirHostPath`.
  zones: The zones over which the mons are spread. There must not be more zones than mons.

model.spec.mon.FloatingMon:
  configmapName: The ConfigMap with the settings of the floating mon.
  name: The id of the floating mon, which is one letter.

model.spec.mon.StretchCluster:
  failureDomainLabel: The node label whose values are the names in `zones`.
  subFailureDomain: The CRUSH type over which replicas are spread within a zone, such as `host`.
  zones: Exactly three zones, of which one is the arbiter.

model.spec.mon.Zone:
  arbiter: Marks the zone that has the tiebreaker mon and no data.
  name: The zone's name, as in the label of its nodes.
  volumeClaimTemplate: A PersistentVolumeClaim for the data of each mon in this zone.

model.spec.monitoring.Monitoring:
  enabled: Creates ServiceMonitors, if the Prometheus operator is installed.
  exporter: The ceph-exporter on each node, which serves the performance counters of daemons.
  externalMgrEndpoints: The mgrs of an external cluster, each with its `ip`.
  externalMgrPrometheusPort: The port at which the mgrs of an external cluster serve metrics.
  interval: How often metrics are collected, such as `10s`.
  metricsDisabled: Turns off the mgr module `prometheus` and the exporters.
  port: The port at which mgrs serve metrics.

model.spec.monitoring.Exporter:
  hostNetwork: Whether exporters use the network of their node. Without it `spec.network` decides.
  perfCountersPrioLimit: The lowest priority of counters that are exported.
  port: The port at which exporters serve metrics.
  statsPeriodSeconds: The seconds between two readings of the counters.

model.spec.network.Network:
  addressRanges: The address ranges of Ceph's public network and cluster network.
  connections: Protocol, encryption and compression of connections.
  dualStack: Lets daemons listen on both IPv4 and IPv6.
  hostNetwork: The older way to ask for the provider `host`. It cannot be combined with `provider`.
  ipFamily: The IP version that daemons use.
  multiClusterService: Exports the Services of daemons to other Kubernetes clusters.
  provider: With `host`, pods use the network of their node instead of the pod network. The operator refuses `multus`.
  selectors: The NetworkAttachmentDefinitions for Multus, below the keys `public` and `cluster`.

model.spec.network.AddressRanges:
  cluster: The ranges for replication and recovery between OSDs, such as `198.51.100.0/24`.
  public: The ranges in which clients reach daemons, such as `192.0.2.0/24`.

model.spec.network.Connections:
  compression: Compression of data on the network.
  encryption: Encryption of data on the network.
  requireMsgr2: Allows only version 2 of Ceph's protocol, at port 3300 of the mons.

model.spec.network.Compression:
  enabled: Compresses the traffic between OSDs.

model.spec.network.Encryption:
  enabled: Encrypts connections. Clients that know only version 1 of Ceph's protocol can no longer connect.

model.spec.network.MultiClusterService:
  clusterID: The name of this Kubernetes cluster among the connected ones.
  enabled: Asks to export the Services of mons and OSDs.

model.spec.security.Security:
  cephx: The keys with which daemons and clients log in to Ceph.
  keyRotation: Periodic rotation of the passphrases of encrypted OSDs.
  kms: A key management service for the passphrases of encrypted OSDs.

model.spec.security.Cephx:
  allowedCiphers: >-
    The key types that the mons must accept; on hosts, from the first CephClient that needs one. A type that they
    already accept is never removed.
  csi: The keys of the CSI drivers. A rotation creates new users, and mounted volumes keep the old ones.
  daemon: The keys of daemons and of `client.admin`. After a rotation, your copies of the admin's key stop working.
  rbdMirrorPeer: The key that peers use for RBD mirroring.

model.spec.security.KeyPolicy:
  keyGeneration: Raise this number to rotate the keys. Keys that were never rotated have generation 1.
  keyRotationPolicy: With `KeyGeneration`, keys are rotated when `keyGeneration` rises. Otherwise they stay.
  keyType: The type of new keys. Kernel clients need Linux 7.0 for `aes256k`.

model.spec.security.CsiKeyPolicy:
  keepPriorKeyCountMax: How many older generations of users stay. Without this field all stay. Volumes that are mounted
    with a removed user lose access.

model.spec.security.KeyRotation:
  enabled: Rotates encryption keys periodically.
  schedule: When to rotate encryption keys, in cron format.

model.spec.security.KeyManagement:
  connectionDetails: The type, address and options of the key management service.
  tokenSecretName: The Secret with the token for the key management service.
