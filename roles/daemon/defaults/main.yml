---
# The supervisor that runs the daemons.
daemon_supervisor: systemd

# Settings for ceph.conf by section. Its other lines stay as they are.
daemon_conf: {}

# Settings that are written only if ceph.conf does not have them.
daemon_conf_defaults: {}

# The daemons of this host (see meta/argument_specs.yml).
daemon_instances: []

# Whether they start with their host.
daemon_enabled: true

# Files that all these daemons need: `path`, `content` and `mode` of each.
daemon_files: []

# The contents of their `given_files`, by the name and key of a secret.
daemon_given: {}

# Seconds to wait until all of them run. The time of commands before a start does not count.
daemon_start_timeout: 60

# On hosts: seconds to wait until they answer as what they are. With 0 the role does not wait for that.
daemon_serve_timeout: 0

# Daemons to remove, and the fsid of the cluster to which they must belong.
daemon_fsid: ""
daemon_removed: []

# Whether to remove a deleted cluster's data too (entry point cleanup).
daemon_data_removed: false

# Seconds to wait until removed daemons have stopped.
daemon_stop_timeout: 120

# Other services of the host (entry point services).
daemon_services: []

# The identity to write: the cluster's keys, and all its mons with name, host and address.
daemon_mon_key: ""
daemon_admin_key: ""
daemon_mons: []

# Keyrings (path, entity, key, state), and programs that the host must have for them.
daemon_keyrings: []
daemon_programs: []

# The rotated key of each user.
daemon_new_keys: {}

# Daemons that restart to read their rotated key, such as mgr.a.
daemon_restarts: []

# In Kubernetes: the Secrets of applications (name, owner, texts, keys, labels, state).
daemon_secrets: []

# In Kubernetes: the CephCluster that the daemons belong to, with its metadata and spec.
daemon_cluster: {}

# Ports to open besides the usual ones of the daemons' types, with `ceph_firewall: managed`.
daemon_ports: []

# Hosts that should have a mgr (entry point members).
daemon_mgr_hosts: []
