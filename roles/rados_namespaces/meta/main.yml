---
galaxy_info:
  role_name: rados_namespaces
  author: The ceph-orchestrator authors
  description: Manages the namespaces in the pools of a Ceph cluster
  license: Apache-2.0
  min_ansible_version: "2.16"
  platforms:
    - name: Debian
      versions: [bookworm, trixie, forky]
  galaxy_tags: [ceph, storage]
dependencies: [{role: ceph_orchestrator.ceph.cluster}]
