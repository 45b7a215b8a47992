---
argument_specs:
  main:
    short_description: Install Ceph's packages
    description:
      - >-
        Installs Ceph's packages at one version, from the host's repositories and from C(ceph_package_repository). No
        daemon restarts. A host with C(ceph_packages: unmanaged) is left alone.
    options:
      ceph_packages:
        description: With V(unmanaged) the role leaves the host alone.
        type: str
        choices: [managed, unmanaged]
      ceph_package_repository:
        description: A repository besides the host's own, as for M(ceph_orchestrator.ceph.ceph_packages).
        type: raw
      packages_names:
        description: The packages to install, with the names that the host's distribution uses.
        type: list
        elements: str
        default: []
      packages_others:
        description: Packages that are not a part of Ceph, such as V(nfs-ganesha). They have their own versions.
        type: list
        elements: str
        default: []
      packages_version:
        description: The version of Ceph, such as V(20.2.4).
        type: str
        default: ""
      packages_release:
        description: What replaces C({release}) in the repository's URL. By default it is the version.
        type: str
        default: ""
      packages_timeout:
        description: Seconds that one call of the package manager may take.
        type: int
        default: 3600
