---
galaxy_info:
  role_name: csi
  author: The ceph-orchestrator authors
  description: Gives Ceph's CSI drivers in Kubernetes their users and the cluster's mons
  license: Apache-2.0
  min_ansible_version: "2.16"
  platforms:
    - name: Debian
      versions: [bookworm, trixie, forky]
  galaxy_tags: [ceph, storage]
dependencies: [{role: ceph_orchestrator.ceph.cluster}]
