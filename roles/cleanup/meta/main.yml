---
galaxy_info:
  role_name: cleanup
  author: The ceph-orchestrator authors
  description: Removes what is left of a Ceph cluster from a host
  license: Apache-2.0
  min_ansible_version: "2.16"
  platforms:
    - name: Debian
      versions: [bookworm, trixie, forky]
  galaxy_tags: [ceph, storage]
dependencies: []
