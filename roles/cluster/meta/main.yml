---
galaxy_info:
  role_name: cluster
  author: The ceph-orchestrator authors
  description: Tells the other roles how to reach the cluster
  license: Apache-2.0
  min_ansible_version: "2.16"
  platforms:
    - name: Debian
      versions: [bookworm, trixie, forky]
  galaxy_tags: [ceph, storage]
dependencies: []
