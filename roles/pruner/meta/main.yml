---
galaxy_info:
  role_name: pruner
  author: The ceph-orchestrator authors
  description: Removes old crash reports in Kubernetes
  license: Apache-2.0
  min_ansible_version: "2.16"
  platforms:
    - name: Debian
      versions: [bookworm, trixie, forky]
  galaxy_tags: [ceph, storage]
dependencies: []
