---
argument_specs:
  main:
    short_description: Manage settings in a Ceph cluster's configuration database
    description:
      - Manages settings in the cluster's configuration database. It sets those that differ and removes the unwanted
        ones. Settings that are not listed are not changed. Values are compared as Ceph reads them, so C(1Gi) equals
        C(1073741824). The config-key entry C(ceph-orchestrator/config) lists the settings that this role manages, so
        that a run from any workstation can distinguish them from other people's settings. Secrets come from
        C(ceph_secrets) and are never shown.
      - The role also mutes health checks, corrects users' caps, sets the ratios at which OSDs count as full, completes
        an upgrade of OSDs, and changes OSDs' device classes and weights.
    options:
      ceph_fsid:
        description: The cluster's fsid. By default it is read from the hosts, or generated for a new cluster.
        type: str
      ceph_mons:
        description: All existing and new mons of the cluster. By default there is one on each host of the group mons.
        type: list
        elements: dict
        options:
          name:
            description: The mon's id.
            type: str
            required: true
          host:
            description: Its inventory host. It is empty if that is unknown.
            type: str
            required: true
          address:
            description: Its IP address, without a port.
            type: str
            required: true
          addrs:
            description: All its addresses in Ceph's own form. By default it has both protocols with their usual ports.
            type: str
      ceph_admin_host:
        description: The inventory host on which cluster commands run. By default it is that of the first mon.
        type: str
      config_settings:
        description: Settings that the database must have.
        type: list
        elements: dict
        default: []
        options:
          section:
            description: The daemons to which it applies.
            type: str
            required: true
          name:
            description: The option.
            type: str
            required: true
          value:
            description: The value.
            type: raw
            required: true
          owned:
            description: Whether to add the setting to the cluster's list of managed settings.
            type: bool
      config_secret_settings:
        description:
          - Settings whose values are secrets. They are never shown.
        type: list
        elements: dict
        default: []
        options:
          section:
            description: The daemons to which it applies.
            type: str
            required: true
          name:
            description: The option.
            type: str
            required: true
          secret:
            description: The I(name) and I(key) of its value in O(ceph_secrets).
            type: dict
          value:
            description: The value, if it is not in O(ceph_secrets).
            type: str
      config_removed:
        description: Settings that the database must not have.
        type: list
        elements: dict
        default: []
        options:
          section:
            description: The daemons to which it applies.
            type: str
            required: true
          name:
            description: The option.
            type: str
            required: true
      config_released:
        description: Settings to stop managing. They keep their values.
        type: list
        elements: dict
        default: []
        options:
          section:
            description: The daemons to which it applies.
            type: str
            required: true
          name:
            description: The option.
            type: str
            required: true
      config_muted:
        description: Codes of health checks that must be muted.
        type: list
        elements: str
        default: []
      config_unmuted:
        description: Codes of health checks that must not be muted.
        type: list
        elements: str
        default: []
      config_full_ratios:
        description: The ratios at which OSDs count as full. Others are not changed.
        type: dict
        default: {}
        options:
          nearfull:
            description: Ceph warns when an OSD has used this part of its capacity.
            type: float
          backfillfull:
            description: No data is moved to an OSD that has used this part of its capacity.
            type: float
          full:
            description: Clients can no longer write when an OSD has used this part of its capacity.
            type: float
      config_released_ratios:
        description: Ratios to stop managing. Their saved original values are deleted.
        type: list
        elements: str
        default: []
      config_osd_release:
        description:
          - The Ceph release for C(ceph osd require-osd-release). OSDs of older releases can then no longer join. An
            empty string changes nothing.
        type: str
        default: ""
      config_autoscaler:
        description:
          - V(held) sets the flag noautoscale for an upgrade. V(released) unsets it, if this role has set it. An empty
            string changes nothing.
        type: str
        choices: ["", held, released]
        default: ""
      config_osd_classes:
        description: OSDs that get another device class. This moves data if a CRUSH rule uses classes.
        type: list
        elements: dict
        default: []
        options:
          id:
            description: The OSD's number.
            type: int
            required: true
          device_class:
            description: Its class.
            type: str
            required: true
      config_osd_weights:
        description: OSDs that get another weight in the CRUSH map. This moves data.
        type: list
        elements: dict
        default: []
        options:
          id:
            description: The OSD's number.
            type: int
            required: true
          weight:
            description: Its weight, usually its size in TiB.
            type: str
            required: true
      config_restarted_modules:
        description: Enabled mgr modules to restart, by disabling and enabling them.
        type: list
        elements: str
        default: []
      config_users:
        description: Ceph users, each with the complete caps that it must have. Their keys do not change.
        type: list
        elements: dict
        default: []
        options:
          entity:
            description: The user.
            type: str
            required: true
          caps:
            description: All its caps, by service.
            type: dict
            required: true
      ceph_secrets:
        description: Secrets by name and key, as in Kubernetes. Keep them in an encrypted file (Ansible Vault).
        type: dict
      config_removed_users:
        description: Users to remove.
        type: list
        elements: str
        default: []
