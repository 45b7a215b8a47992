---
galaxy_info:
  author: The ceph-orchestrator authors
  description: Gathers facts about a Ceph host and its cluster
  license: Apache-2.0
  min_ansible_version: "2.16"
  platforms:
    - name: Debian
      versions: [bookworm, trixie, forky]
    - name: Ubuntu
      versions: [jammy, noble]
    - name: EL
      versions: ["9"]
dependencies: []
