---
argument_specs:
  main:
    short_description: Gather facts about a host and its cluster
    description:
      - >-
        Gathers facts about a host in one read-only task: its disks, its Ceph daemons and changes to their files. On the
        host of the leader mon it also describes the whole cluster. With C(facts_speaks) the host of a peon mon does so
        too. Every playbook ends with this role, so that each run reports the resulting state. The facts are the task's
        result, which C(ansible-doc ceph_orchestrator.ceph.ceph_host_info) documents. They contain no keys, so the task
        needs no C(no_log).
    options:
      facts_timeout:
        description: Seconds until a host that gives no facts counts as unreachable. 0 means no limit.
        type: int
        default: 120
      facts_late_hosts:
        description: Hosts on which the last fact gathering timed out.
        type: list
        elements: str
        default: []
      facts_late_timeout:
        description: The shorter timeout for the hosts in C(facts_late_hosts), in seconds. It replaces C(facts_timeout).
        type: int
        default: 15
      facts_device_timeout:
        description: Seconds that reading one device may take.
        type: float
        default: 5.0
      facts_cluster_timeout:
        description: Seconds for connecting to the cluster. The same limit applies again to all queries together.
        type: float
        default: 10.0
      ceph_secrets:
        description:
          - Secrets by name and key, as in Kubernetes. Keep them in an encrypted file (Ansible Vault).
            Only their digests are returned.
        type: dict
      facts_restarting_osds:
        description: OSDs that need a restart. Ceph is asked which of them may be stopped.
        type: list
        elements: int
        default: []
      facts_restarting_at_once:
        description: The highest number of OSDs that may be restarted together.
        type: int
        default: 20
      facts_grown_osds:
        description: Whether to list OSDs that are larger than their CRUSH weight says.
        type: bool
        default: false
      facts_package_query:
        description: With C(names) and C(release), the repositories are asked for the versions of these packages.
        type: dict
        default: {}
      ceph_package_repository:
        description: A repository besides the host's own, as for M(ceph_orchestrator.ceph.ceph_packages).
        type: raw
      ceph_runtime:
        description: Whether the host takes Ceph from V(packages) or, with V(podman) or V(docker), from an image.
        type: str
      facts_speaks:
        description: Whether to describe the cluster even if this host's mon is a peon, not the leader.
        type: bool
        default: false
      facts_thorough:
        description: Whether to read all objects. By default, each run reads only a sample of long lists, such as S3
          users.
        type: bool
        default: false
      facts_question:
        description: A what-if query about data placement, such as the loss of a host. See I(question) of the module
          ceph_host_info.
        type: dict
        default: {}
