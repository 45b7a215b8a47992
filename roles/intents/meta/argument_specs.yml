---
argument_specs:
  main:
    short_description: Store notes and requests in the mons
    description:
      - Writes or removes records in the mons' store, which later plans read.
    options:
      ceph_fsid:
        description: The fsid of the cluster. Another cluster is refused.
        type: str
      ceph_admin_host:
        description: The inventory host that runs Ceph's commands. By default it is that of the first mon.
        type: str
      intents_stored:
        description: Dictionaries with the records to write, by name.
        type: list
        elements: dict
        default: []
      intents_removed:
        description: The names of records to remove.
        type: list
        elements: str
        default: []
      intents_days:
        description: After so many days the records end. With 0 they stay.
        type: int
        default: 0
