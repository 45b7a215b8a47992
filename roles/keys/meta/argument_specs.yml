---
argument_specs:
  main:
    short_description: Rotate the keys of daemons and of the admin
    description:
      - Rotates the keys of some daemons, or one key that several hosts share. Ceph accepts the old key until the new
        one is in use. The play must include every host that has a keyring of these users. It needs Ceph 18 or later.
    options:
      ceph_fsid:
        description: The cluster's fsid. By default it is read from the hosts.
        type: str
      ceph_admin_host:
        description: The inventory host on which cluster commands run. By default it is that of the first mon.
        type: str
      keys_generation:
        description: The generation of the new keys.
        type: int
        default: 2
      keys_group:
        description: The group of users whose rotation is tracked together, such as osd.
        type: str
        default: ""
      keys_users:
        description: The users that get new keys.
        type: list
        elements: str
        default: []
      keys_type:
        description: The type of the new keys, aes or aes256k. If it is empty, Ceph chooses.
        type: str
        default: ""
      keys_live:
        description: OSDs and MDS daemons that receive their new key at runtime, without a restart.
        type: list
        elements: str
        default: []
      keys_restarts:
        description: Daemons that restart after the new keys are written.
        type: list
        elements: str
        default: []
      keys_awaited:
        description: One daemon of I(keys_restarts). The role waits until it is safe to stop, and after its restart
          until it is back.
        type: str
        default: ""
      keys_other_osds:
        description: If I(keys_awaited) is an OSD, the further OSDs of I(keys_restarts) that restart together with it.
        type: list
        elements: str
        default: []
      keys_osds_need_consent:
        description: Whether an OSD restarts only if C(ceph osd ok-to-stop) allows it.
        type: bool
        default: true
      keys_commit_first:
        description: Whether to invalidate the old keys before the restart. Use it for daemons that fetch their key from
          Ceph.
        type: bool
        default: false
      keys_only_hosts:
        description: Give the new keys only to these hosts. Empty means all. The rotation remains unfinished until
          the other hosts have the keys too.
        type: list
        elements: str
        default: []
      keys_groups:
        description: All users of each group. A group reaches the new generation when all its users have reached it.
        type: dict
        default: {}
