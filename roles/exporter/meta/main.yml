---
galaxy_info:
  role_name: exporter
  author: The ceph-orchestrator authors
  description: Gives Prometheus the performance counters of a host's Ceph daemons
  license: Apache-2.0
  min_ansible_version: "2.16"
  platforms:
    - name: Debian
      versions: [bookworm, trixie, forky]
  galaxy_tags: [ceph, storage]
dependencies: [{role: ceph_orchestrator.ceph.cluster}]
