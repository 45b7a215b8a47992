# Specs of a CephCluster, each with a habit of the manifests that Rook's users have.
empty-sections:
  annotations:
  labels:
  resources:
  cleanupPolicy: {confirmation: ""}
  csi: {cephfs: null}
  storage: {useAllNodes: true, useAllDevices: true, deviceFilter: "", config: null}
defaults-written-out:
  csi: {readAffinity: {enabled: false}}
  disruptionManagement: {managePodBudgets: true, osdMaintenanceTimeout: 30}
  healthCheck:
    daemonHealth: {mon: {interval: 45s}, osd: {disabled: false, interval: 60s}, status: {interval: 60s}}
    livenessProbe: {mon: {disabled: false}}
    startupProbe: {osd: {disabled: false}}
  mgr: {modules: [{name: rook, enabled: false}]}
  monitoring: {enabled: false, exporter: {perfCountersPrioLimit: 5, statsPeriodSeconds: 5}}
  priorityClassNames: {mon: system-node-critical}
  security: {cephx: {csi: {keyType: aes}}}
  storage: {useAllNodes: true, useAllDevices: true, scheduleAlways: false, onlyApplyOSDPlacement: false}
one-node:
  mon: {count: 1, allowMultiplePerNode: true}
  cephConfig: {global: {osd_pool_default_size: "1"}}
  storage: {useAllNodes: true, useAllDevices: true}
external:
  external: {enable: true}
multus:
  network: {provider: multus, selectors: {public: front, cluster: back}}
  storage: {useAllNodes: true, useAllDevices: true}
