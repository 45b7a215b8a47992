---
# The kubelet of a node of the lab.
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
authentication:
  anonymous:
    enabled: false
  webhook:
    enabled: true
  x509:
    clientCAFile: /lab/ca.crt
authorization:
  mode: Webhook
cgroupDriver: cgroupfs
containerRuntimeEndpoint: unix:///run/containerd/containerd.sock
# The machine may have cgroup v1 and v2. Pods then use v1.
failCgroupV1: false
# Others on this machine use the same memory, swap and disk, so the usual limits are off or low.
enforceNodeAllocatable: []
failSwapOn: false
imageGCHighThresholdPercent: 100
evictionHard:
  memory.available: 200Mi
oomScoreAdj: 0
# Short, so that tests see changes soon.
syncFrequency: 10s
nodeStatusUpdateFrequency: 4s
# The Lease, renewed every 4 s, says that the node lives. Without a frequency of its own, the whole
# status would be sent that often.
nodeLeaseDurationSeconds: 16
nodeStatusReportFrequency: 5m
