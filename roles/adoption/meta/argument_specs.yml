---
argument_specs:
  main:
    short_description: Record the hosts of an adopted cluster, or put them back as they were found
    description:
      - Keeps a copy of C(ceph.conf) before an existing cluster is first changed, moves options from that file to the
        mons, and puts the hosts back as they were found. No daemon restarts.
    options:
      ceph_fsid:
        description: The cluster's fsid. Hosts of another cluster are refused.
        type: str
        required: true
      ceph_admin_host:
        description: The host on which Ceph's commands run.
        type: str
        required: true
      adoption_state:
        description: Whether the hosts are recorded or restored.
        type: str
        choices: [adopted, released]
        default: adopted
      adoption_intents:
        description: Records for the mons' store, by name.
        type: dict
        default: {}
      adoption_settings:
        description: Options that the mons must have before they leave ceph.conf, with section, name and value.
        type: list
        elements: dict
        default: []
      adoption_options:
        description: Values by section and name that leave this host's ceph.conf. At a release they return to it.
        type: dict
        default: {}
      adoption_running:
        description: Values by daemon and name for the running daemons of this host.
        type: dict
        default: {}
      adoption_mons_changed:
        description: Whether a release must keep the present addresses of the mons in ceph.conf.
        type: bool
        default: true
      adoption_removed_users:
        description: Users of Ceph that a release removes.
        type: list
        elements: str
        default: []
