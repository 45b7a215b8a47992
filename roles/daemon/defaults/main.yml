---
# Made from meta/argument_specs.yml by `make reference`.

# The supervisor that runs the daemons.
daemon_supervisor: "systemd"

# In Kubernetes, the CephCluster that the daemons belong to.
daemon_cluster: {}

# Ports to open besides the usual ones of the daemons' types, such as `9283/tcp`.
# They are opened only if `ceph_firewall` is `managed`.
daemon_ports: []

# Settings for ceph.conf by section. Its other lines are not changed.
daemon_conf: {}

# Settings that are written only if ceph.conf does not have them.
daemon_conf_defaults: {}

# The secret values that the daemons' `given_files` refer to, by the name and key of each secret.
daemon_given: {}

# Files that all these daemons need.
daemon_files: []

# The daemons of this host, each with type, id, record, data_dir, init, before_start, environment, settings and about,
# as documented for the module ceph_systemd_daemon.
daemon_instances: []

# Whether the daemons start at boot. For mons that do not, the entry point `quorum` enables this later.
daemon_enabled: true

# On hosts, seconds to wait until each MDS, gateway, NFS server and mirror daemon responds to a check for its type.
# With 0 the role does not wait for that.
daemon_serve_timeout: 0

# Seconds to wait until all the daemons run.
# The time spent in pre-start commands, such as those that open volumes, does not count.
daemon_start_timeout: 60

# The fsid of the cluster to which the daemons must belong. If it is empty, any cluster is accepted.
daemon_fsid: ""

# The daemons to remove, each with type, id, data_dir and settings, data (keep, aside or delete) and state `absent`, as
# documented for the module ceph_systemd_daemon.
daemon_removed: []

# Seconds to wait until they have stopped.
daemon_stop_timeout: 120

# The rotated key of each user.
daemon_new_keys: {}

# Daemons that restart to read their rotated key, such as mgr.a.
daemon_restarts: []

# The services, as documented for the module ceph_systemd_service.
daemon_services: []

# Hosts that should have a mgr.
daemon_mgr_hosts: []

# The key of the Ceph user `mon.`.
daemon_mon_key: ""

# The key of client.admin.
daemon_admin_key: ""

# All existing and new mons of the cluster, each with name, host and address.
daemon_mons: []

# The keyrings, as documented for the module ceph_keyring.
daemon_keyrings: []

# Programs that the host must have.
daemon_programs: []

# The Secrets, as documented for the module ceph_kubernetes_secret.
daemon_secrets: []

# Whether to remove its data too.
daemon_data_removed: false
