---
argument_specs:
  main:
    short_description: Store notes and requests in the mons
    description:
      - Writes or removes entries in the mons' config-key store. Later runs read them to continue unfinished work.
    options:
      ceph_fsid:
        description: The fsid of the cluster. Another cluster is refused.
        type: str
      ceph_admin_host:
        description: The inventory host that runs Ceph's commands. By default it is that of the first mon.
        type: str
      intents_stored:
        description: The entries to write. Each item of the list maps names of entries to their contents.
        type: list
        elements: dict
        default: []
      intents_removed:
        description: The names of entries to remove.
        type: list
        elements: str
        default: []
      intents_days:
        description: The number of days after which the entries expire. With 0 they never expire.
        type: int
        default: 0
