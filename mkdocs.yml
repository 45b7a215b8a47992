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
  features: [content.code.copy, content.tabs.link, navigation.top, toc.follow]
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

hooks: [handbook/navigation.py, handbook/moved.py, handbook/markup.py, handbook/from_disk.py]

extra_css: [assets/site.css]
extra:
  # The theme loads these before its own script, in this order.
  polyfills: [assets/from-disk.js, assets/search-options.js]

markdown_extensions:
  - admonition
  - attr_list
  - tables
  - toc: {permalink: true}
  - pymdownx.blocks.tab: {alternate_style: true}
  - pymdownx.highlight
  - pymdownx.superfences

validation:
  nav: {omitted_files: warn, not_found: warn, absolute_links: warn}
  links: {not_found: warn, anchors: warn, absolute_links: warn, unrecognized_links: warn}

# Decisions are for contributors, who read them in the repository.
exclude_docs: /decisions/

nav:
  - Home: index.md
  - Start:
      - Audit any cluster: audit.md
      - Which tool to choose: choosing.md
      - Requirements: requirements.md
      - Demo on hosts: first-cluster.md
      - Store your first object: first-object.md
      - Demo on Kubernetes: first-cluster-kubernetes.md
      - Install on hosts: install-on-hosts.md
      - Install on Kubernetes: kubernetes.md
      - Run on a single host: single-host.md
      - Build and install a release: releases.md
  - Migrate:
      - From cephadm: from-cephadm.md
      - From ceph-ansible: from-ceph-ansible.md
      - From Rook: from-rook.md
      - Existing clusters and resources: adoption.md
  - Configure:
      - Inventory and SSH: inventory.md
      - Packages: packages.md
      - Containers: containers.md
      - OSDs and disks: osds.md
      - OSDs on PVCs, and encryption: osds-on-pvcs.md
      - Placement and CRUSH: placement.md
      - Networks: networks.md
      - Ceph options and secrets: configuration.md
      - Resource limits and logs: limits-and-logs.md
      - Dashboard: dashboard.md
      - Stretch clusters: stretch.md
      - External cluster: external-cluster.md
      - Validate manifests: validating.md
      - Argo CD and Flux: gitops.md
      - Accidental deletions: accidental-deletion.md
  - Provide storage:
      - Pools and RBD: block-pools.md
      - CephFS: filesystems.md
      - NFS: nfs.md
      - Object storage (RGW): object-stores.md
      - RGW with HTTPS, Vault, Keystone: rgw-https.md
      - Buckets (OBC): buckets.md
      - Bucket notifications: notifications.md
      - PVCs for pods (CSI): volumes.md
      - Access from outside Kubernetes: external-access.md
      - cephx users: cephx-users.md
      - Virtual IP: virtual-ip.md
      - Mirroring: mirroring.md
      - Multisite: multisite.md
      - COSI and NVMe-oF: cosi-and-nvmeof.md
  - Operate:
      - Check and change a cluster: operations.md
      - Approval, hours, one rack first: approval.md
      - Daemons, logs and restarts: daemons.md
      - Run as a service: watch.md
      - Add hosts and disks: adding-hosts.md
      - Replace or remove disks and hosts: disks-and-hosts.md
      - Rebuild OSDs: rebuilding-osds.md
      - Maintenance and reboots: reboots.md
      - Shut the cluster down: shutdown.md
      - Large clusters: large-clusters.md
      - Rebalancing and backfill: rebalancing.md
      - What if a host fails: what-if.md
      - Upgrade Ceph: upgrades.md
      - Upgrade the orchestrator: upgrade-orchestrator.md
      - Rotate cephx keys: keys.md
      - Key types (aes256k): key-types.md
      - Monitoring: monitoring.md
      - Alerts: alerts.md
      - Uninstall: uninstall.md
  - Recover:
      - Troubleshoot by symptom: troubleshooting-by-symptom.md
      - Backup: backups.md
      - Disaster recovery on hosts: recovery.md
      - Disaster recovery in Kubernetes: recovery-kubernetes.md
      - Troubleshoot by message code: troubleshooting.md
  - Concepts:
      - Architecture: architecture.md
      - Drift and rollback: drift.md
      - Pool safety: pool-safety.md
      - Overlapping operations: overlapping-operations.md
      - The operator: operator.md
      - Security: security.md
      - Glossary: glossary.md
  - Reference:
      - Commands: commands.md
      - CephCluster: manifest.md
      - Other kinds: kinds/
      - Manifest files: files.md
      - Annotations: reference/annotations.md
      - Inventory and environment: reference/inventory.md
      - Ports: reference/ports.md
      - Status, conditions, metrics: reference/status.md
      - Stored state: reference/state.md
      - Kubernetes objects: kubernetes-objects.md
      - Operator settings and RBAC: reference/operator.md
      - Rules and limits:
          - Hosts: reference/hosts.md
          - Placement and networks: reference/placement.md
          - Daemons and options: reference/daemons.md
          - OSDs: reference/osds.md
          - OSD removal and backfill: reference/osd-removal.md
          - PVCs and KMS: reference/pvcs.md
          - Pools, CephFS and NFS: reference/pools-and-files.md
          - RGW: reference/rgw.md
          - Mirroring and multisite: reference/replication.md
          - cephx keys: reference/cephx.md
          - Upgrades: reference/upgrades.md
          - Migration: reference/migration.md
          - Backup and recovery: reference/recovery.md
          - Deletion: reference/deletion.md
      - Audit checks: audit-checks.md
      - Ansible collection: collection.md
      - Supported versions: versions.md
      - What is tested: tested.md
  - Develop:
      - Molecule: molecule.md
      - Performance: speed.md
