---
galaxy_info:
  role_name: buckets
  author: The ceph-orchestrator authors
  description: Manages the buckets of bucket claims
  license: Apache-2.0
  min_ansible_version: "2.16"
  platforms:
    - name: Debian
      versions: [bookworm, trixie, forky]
  galaxy_tags: [ceph, storage]
dependencies: [{role: ceph_orchestrator.ceph.cluster}]
