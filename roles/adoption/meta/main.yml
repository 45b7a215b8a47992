---
galaxy_info:
  role_name: adoption
  author: The ceph-orchestrator authors
  description: Takes over the hosts of an existing Ceph cluster, or hands them back
  license: Apache-2.0
  min_ansible_version: "2.16"
  platforms:
    - name: Debian
      versions: [bookworm, trixie, forky]
  galaxy_tags: [ceph, storage]
dependencies: []
