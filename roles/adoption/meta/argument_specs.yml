---
argument_specs:
  main:
    short_description: Take over the hosts of an existing cluster, or hand them back
    description:
      - Saves a copy of C(ceph.conf) before an existing cluster is first changed, and moves options from that file to
        the mons' configuration database. For C(orchestrator release) it restores the hosts to their original state. No
        daemon restarts.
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
        description: V(adopted) takes the hosts over. V(released) hands them back, as C(orchestrator release) does.
        type: str
        choices: [adopted, released]
        default: adopted
      adoption_intents:
        description: Entries to write to the mons' config-key store, by name.
        type: dict
        default: {}
      adoption_settings:
        description: Options to set in the mons' configuration database before they are removed from ceph.conf. Each has
          a section, a name and a value.
        type: list
        elements: dict
        default: []
      adoption_options:
        description: Options to remove from this host's ceph.conf, by section and name. With V(released) they are
          written back.
        type: dict
        default: {}
      adoption_running:
        description: Options to set in the running daemons of this host, by daemon and name. They apply until a daemon
          restarts.
        type: dict
        default: {}
      adoption_mons_changed:
        description: With V(released), whether the restored ceph.conf must list the mons' current addresses instead of
          the original ones.
        type: bool
        default: true
      adoption_removed_users:
        description: Ceph users to delete with V(released).
        type: list
        elements: str
        default: []
