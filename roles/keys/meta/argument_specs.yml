---
argument_specs:
  main:
    short_description: Rotate the keys of daemons and of the admin
    description:
      - Rotates the keys of some daemons, or one key that several hosts share. Ceph accepts the old key until the new
        one is in use. The play must have all hosts with a keyring of these users. It needs Ceph 18 or later.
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
        description: The group under which the users are recorded, such as osd.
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
        description: OSDs and MDS that are told their new key while they run.
        type: list
        elements: str
        default: []
      keys_restarts:
        description: Daemons that restart when the keys are stored.
        type: list
        elements: str
        default: []
      keys_awaited:
        description: The one among them that must be allowed to stop, and must come back.
        type: str
        default: ""
      keys_osds_need_consent:
        description: Whether an OSD restarts only if Ceph allows it.
        type: bool
        default: true
      keys_commit_first:
        description: Whether the old keys end before the restart, for daemons that fetch their key from Ceph.
        type: bool
        default: false
      keys_only_hosts:
        description: The hosts of the play, if other hosts need the key later. The rotation then stays open.
        type: list
        elements: str
        default: []
      keys_groups:
        description: All members of each group. A group gets the generation when all of them have it.
        type: dict
        default: {}
