---
galaxy_info:
  role_name: object_users
  author: The ceph-orchestrator authors
  description: Manages the users of object stores
  license: Apache-2.0
  min_ansible_version: "2.16"
  platforms:
    - name: Debian
      versions: [bookworm, trixie, forky]
  galaxy_tags: [ceph, storage]
dependencies: [{role: ceph_orchestrator.ceph.cluster}]
