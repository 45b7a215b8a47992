---
galaxy_info:
  role_name: shutdown
  author: The ceph-orchestrator authors
  description: Keep the daemons of a host stopped during a shutdown
  license: Apache-2.0
  min_ansible_version: "2.16"
  platforms:
    - name: Debian
      versions: [bookworm, trixie, forky]
  galaxy_tags: [ceph, storage]
dependencies: []
