---
# Install it into the namespace of your CephCluster: helm install ceph-orchestrator … --namespace rook-ceph
image:
  repository: localhost/ceph-orchestrator
  # Empty means the appVersion of the chart.
  tag: ""
  pullPolicy: IfNotPresent
imagePullSecrets: []

# With 2, one works, and the other one waits and takes over within about 30 seconds.
replicas: 1

# Settings, with the names of Rook's operator. docs/operator.md explains them.
config:
  ROOK_LOG_LEVEL: INFO
  ROOK_CURRENT_NAMESPACE_ONLY: "true"
  ROOK_CEPH_ALLOW_LOOP_DEVICES: "false"
  ROOK_CEPH_COMMANDS_TIMEOUT_SECONDS: "15"
  ROOK_ENFORCE_HOST_NETWORK: "false"
  ROOK_OBC_ALLOW_ADDITIONAL_CONFIG_FIELDS: maxObjects,maxSize

# The source of a volume at /backups, such as `nfs: {server: …, path: …}`. See docs/backups.md.
backupVolume: {}

csi:
  # Ceph's CSI drivers, after `make chart`. auto: a new release brings them, unless the cluster has some.
  installCsiOperator: auto

# Look after the clusters of all namespaces. The operator can then read all Secrets.
allNamespaces: false
# Another namespace has an operator too, so the names of cluster-wide objects end with this release's namespace.
# auto: Helm looks for one. Argo CD and `helm template` cannot look, so say true there.
besideAnotherOperator: auto
# Rights in all namespaces, for bucket claims and other objects of tenants. They include all Secrets.
serveTenants: true
# The account of the COSI driver. Its rights include all Secrets too. auto: if COSI's CRDs are installed.
serveCOSI: auto
# Limits the accounts of daemons to their own objects, and refuses deletions that would take a cluster along.
# auto: if Kubernetes can do that (1.30 and newer). Helm never removes the policies: docs/uninstall.md.
admissionPolicy: auto

# A pod on each node that tells the operator about new disks. The names are those of Rook's chart.
enableDiscoveryDaemon: true
discoveryDaemonInterval: 60m
discover:
  tolerations:
    - operator: Exists
  resources:
    requests:
      cpu: 10m
      memory: 32Mi
    limits:
      memory: 256Mi

resources:
  requests:
    cpu: 100m
    memory: 256Mi
  limits:
    memory: 1Gi

podAnnotations:
  prometheus.io/scrape: "true"
  prometheus.io/port: "8080"
nodeSelector: {}
# If the node is lost, the operator starts on another one after 5 seconds, not after 5 minutes.
tolerations:
  - key: node.kubernetes.io/unreachable
    operator: Exists
    effect: NoExecute
    tolerationSeconds: 5
affinity: {}
priorityClassName: ""
