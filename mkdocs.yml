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
  - Start:
      - Audit any cluster: audit.md
      - A first cluster on hosts: first-cluster.md
      - Begin on your own hosts: init.md
      - A first cluster on Kubernetes: first-cluster-kubernetes.md
      - Store your first object: first-object.md
      - Supported versions: versions.md
      - Which tool to take: choosing.md
      - From ceph-ansible: from-ceph-ansible.md
      - From cephadm: from-cephadm.md
      - From Rook: from-rook.md
  - Cluster:
      - Files and folders: files.md
      - Connecting to hosts: connecting.md
      - Packages: packages.md
      - Containers: containers.md
      - Disks: storage.md
      - Placement: placement.md
      - Networks: networks.md
      - Options and mgr modules: configuration.md
      - Logs and resources: services.md
      - Stretch clusters: stretch.md
  - Storage for applications:
      - Block pools: block-pools.md
      - Safety of pools: pools.md
      - Filesystems: filesystems.md
      - NFS: nfs.md
      - Volumes in Kubernetes: volumes.md
      - Object stores: object-stores.md
      - Settings of gateways: gateways.md
      - One address for S3 and NFS: virtual-addresses.md
      - Buckets on request: buckets.md
      - Bucket notifications: notifications.md
      - Users and credentials: applications.md
      - Mirroring: mirroring.md
      - Several sites: sites.md
  - Operations:
      - Daily operations: operations.md
      - Daemons and logs: daemons.md
      - Monitoring: monitoring.md
      - Watching as a service: watch.md
      - Edits and changes by hand: laws.md
      - Replace disks and hosts: disks-and-hosts.md
      - Moving data: moving-data.md
      - What if a part fails: what-if.md
      - Reboot hosts: reboots.md
      - Operations that overlap: overlapping-operations.md
      - Upgrades: upgrades.md
      - Rotating keys: keys.md
      - Adoption: adoption.md
      - When things go badly wrong: recovery.md
      - Failures and backups: reliability.md
      - Backups of keys and options: backups.md
      - Recovery in Kubernetes: recovery-kubernetes.md
      - Security: security.md
      - Troubleshooting: troubleshooting.md
  - Kubernetes:
      - Deploy the operator: kubernetes.md
      - What the operator does: operator.md
      - Argo CD and Flux: gitops.md
      - Its objects: kubernetes-objects.md
      - Volume claims and encryption: claims.md
      - COSI and NVMe-oF: cosi-and-nvmeof.md
  - Reference:
      - Every command: commands.md
      - The checks of the audit: audit-checks.md
      - CephCluster: manifest.md
      - Other kinds: kinds/
      - The Ansible collection: collection.md
      - Molecule: molecule.md
      - What is tested: tested.md
      - Measured figures: speed.md
  - Internals:
      - How it works: architecture.md
      - Decisions: decisions/index.md
