---
galaxy_info:
  role_name: monitors
  author: The ceph-orchestrator authors
  description: Tells the Prometheus operator in Kubernetes where a cluster's metrics are
  license: Apache-2.0
  min_ansible_version: "2.16"
  platforms:
    - name: Debian
      versions: [bookworm, trixie, forky]
  galaxy_tags: [ceph, storage]
dependencies: []
