---
apiVersion: v2
name: ceph-orchestrator
description: Builds and keeps Ceph clusters from Rook-style CephCluster manifests
type: application
version: 0.4.0
appVersion: 0.4.0
kubeVersion: ">=1.20.0-0"
keywords: [ceph, rook, storage]
