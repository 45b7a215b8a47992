---
galaxy_info:
  role_name: mon
  author: The ceph-orchestrator authors
  description: Creates the identity of a Ceph cluster and runs its mons
  license: Apache-2.0
  min_ansible_version: "2.16"
  platforms:
    - name: Debian
      versions: [bookworm, trixie, forky]
  galaxy_tags: [ceph, storage]
dependencies: [{role: ceph_orchestrator.ceph.cluster}]
