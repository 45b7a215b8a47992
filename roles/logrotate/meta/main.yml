---
galaxy_info:
  role_name: logrotate
  author: The ceph-orchestrator authors
  description: Rotates the logs of a host's Ceph daemons
  license: Apache-2.0
  min_ansible_version: "2.16"
  platforms:
    - name: Debian
      versions: [bookworm, trixie, forky]
  galaxy_tags: [ceph, storage]
dependencies: []
