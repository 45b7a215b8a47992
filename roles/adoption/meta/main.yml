---
galaxy_info:
  role_name: adoption
  author: The ceph-orchestrator authors
  description: Records the hosts of an adopted Ceph cluster, and restores them.
  license: Apache-2.0
  min_ansible_version: "2.16"
  platforms:
    - name: Debian
      versions: [bookworm, trixie, forky]
  galaxy_tags: [ceph, storage]
dependencies: []
