---
galaxy_info:
  role_name: volume_claims
  author: The ceph-orchestrator authors
  description: Manages the PersistentVolumeClaims of OSDs and mons
  license: Apache-2.0
  min_ansible_version: "2.16"
  platforms:
    - name: Debian
      versions: [bookworm, trixie, forky]
  galaxy_tags: [ceph, storage]
dependencies: []
