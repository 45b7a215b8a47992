# The documentation's site: `make docs` builds it into site/, from nothing but what is here.
site_name: ceph-orchestrator
site_description: Builds and keeps Ceph clusters from one CephCluster manifest
# No address: whoever serves the site names it to the commands in ORCHESTRATOR_DOCS.
site_url: ""
docs_dir: docs
site_dir: site

theme:
  name: material
  # No page may load anything from elsewhere.
  font: false
  features: [content.code.copy, navigation.sections, navigation.top, toc.follow]
  palette:
    - media: "(prefers-color-scheme: light)"
      scheme: default
      primary: indigo
      toggle: {icon: material/weather-night, name: Dark}
    - media: "(prefers-color-scheme: dark)"
      scheme: slate
      primary: indigo
      toggle: {icon: material/weather-sunny, name: Light}

plugins: [search]

hooks: [handbook/navigation.py]

markdown_extensions:
  - admonition
  - attr_list
  - tables
  - toc: {permalink: true}
  - pymdownx.highlight
  - pymdownx.superfences

validation:
  nav: {omitted_files: warn, not_found: warn, absolute_links: warn}
  links: {not_found: warn, anchors: warn, absolute_links: warn, unrecognized_links: warn}

# The index of the decisions leads to each of them.
not_in_nav: /decisions/0*.md

nav:
  - Home: index.md
  - First cluster:
      - On hosts: first-cluster.md
      - On Kubernetes: first-cluster-kubernetes.md
      - Store your first object: first-object.md
  - How it works: architecture.md
  - Which tool to take: choosing.md
  - Coming from:
      - ceph-ansible: from-ceph-ansible.md
      - cephadm: from-cephadm.md
      - Rook: from-rook.md
  - Describing a cluster:
      - Every field: manifest.md
      - Other kinds: kinds/
      - Hosts and placement: placement.md
      - Networks: networks.md
      - Zones and stretch clusters: stretch.md
      - Mons and OSDs on volume claims: claims.md
      - Disks: storage.md
      - Upgrades: upgrades.md
      - Pools and their safety: pools.md
      - Filesystems: filesystems.md
      - NFS: nfs.md
      - Adopt and release a cluster: adoption.md
      - Options, secrets, mgr modules: configuration.md
      - Services and limits: services.md
      - Object stores: object-stores.md
      - Buckets on request: buckets.md
      - Several sites: sites.md
      - Mirroring: mirroring.md
      - Bucket notifications: notifications.md
      - COSI and NVMe-oF: cosi-and-nvmeof.md
      - Access for applications: applications.md
  - Running it:
      - Connecting to hosts: connecting.md
      - Every command: commands.md
      - Packages on hosts: packages.md
      - Daily operations: operations.md
      - Edits and changes by hand: laws.md
      - Replace disks, take hosts out: disks-and-hosts.md
      - Files and folders: files.md
      - Watching, as a service: watch.md
      - On Kubernetes: kubernetes.md
      - The operator: operator.md
      - Objects in Kubernetes: kubernetes-objects.md
      - When something fails: reliability.md
      - How long it takes: speed.md
      - Troubleshooting: troubleshooting.md
      - Security: security.md
      - Rotating keys: keys.md
  - Using and testing the collection:
      - Roles, modules, playbooks: collection.md
      - Molecule: molecule.md
  - Decisions: decisions/index.md
