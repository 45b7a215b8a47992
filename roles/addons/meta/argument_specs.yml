---
argument_specs:
  main:
    short_description: Run programs beside Ceph
    description:
      - Sets up or removes add-ons, which are programs such as haproxy and Prometheus. Each gets its own systemd unit.
    options:
      ceph_descriptions:
        description: The settings from which each config hash (C(record)) was computed. They are stored with the hash,
          so that later plans can show what has changed.
        type: dict
      addons_wanted:
        description: The add-ons of this host, with the options of the module ceph_addon.
        type: list
        elements: dict
        default: []
      addons_removed:
        description: The names of add-ons to remove.
        type: list
        elements: str
        default: []
      addons_release:
        description: The name of the Ceph release on the host. It is used in the URL of the package repository.
        type: str
        default: ""
      ceph_secrets:
        description: Secrets by name and key, as in Kubernetes.
        type: dict
      ceph_packages:
        description: With V(unmanaged) no package is installed.
        type: str
        choices: [managed, unmanaged]
      ceph_package_repository:
        description: A repository besides the host's own, as for M(ceph_orchestrator.ceph.ceph_packages).
        type: raw
      ceph_firewall:
        description: Whether to open the add-ons' ports if firewalld or ufw runs.
        type: str
        choices: [managed, unmanaged]
