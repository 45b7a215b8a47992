---
galaxy_info:
  role_name: osd
  author: The ceph-orchestrator authors
  description: Creates OSDs on blank devices and runs all OSDs of a host
  license: Apache-2.0
  min_ansible_version: "2.16"
  platforms:
    - name: Debian
      versions: [bookworm, trixie, forky]
  galaxy_tags: [ceph, storage]
dependencies: [{role: ceph_orchestrator.ceph.cluster}]
