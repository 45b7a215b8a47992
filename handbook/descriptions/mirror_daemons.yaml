# The specs of a CephRBDMirror and a CephFilesystemMirror.

kinds.mirror_daemons.spec.MirrorSpec:
  annotations: Annotations for the pods.
  labels: Labels for the pods.
  placement: The hosts or nodes on which the daemons may run.
  priorityClassName: The priority class of the pods.
  resources: Requests and limits for the memory and processor time of each daemon.

kinds.mirror_daemons.spec.RbdMirrorSpec:
  count: How many daemons share the work. If one fails, the others take over its images.
  peers: Secrets with tokens of other clusters. Each names its pool. Prefer `mirroring.peers` of the CephBlockPool.

kinds.mirror_daemons.spec.MirrorStatus:
  cephx: The generation of the daemons' keys.
  conditions: Details about the phase.
  observedGeneration: The last generation of the spec that was applied.
  phase: The state of the daemons, such as `Ready`.
