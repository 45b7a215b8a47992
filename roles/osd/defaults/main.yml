---
# Made from meta/argument_specs.yml by `make reference`.

# Devices for OSDs. A device that is not blank is refused and never written.
osd_devices: []

# Whether to check for blank devices first, and create the bootstrap keys only if they are needed.
# A planner that lists only blank devices does not need this.
osd_look_first: true

# A hash of the desired configuration. It is stored with each OSD of the host, so that later runs can detect changes.
osd_record: ""

# Not a list of OSDs, but any text that stands for settings which OSDs read only when they start, such as network
# options. If `osd_record` is set and this text changes, the OSDs need a restart. Only those in `osd_restarts` get it.
osd_restart_on: ""

# Resource limits and config hashes of OSDs, by device class. The empty name stands for all other classes.
# Each has `record`, `resources` and `environment`, as documented for the module ceph_systemd_daemon.
osd_resources: {}

# The device classes that the OSDs have in the CRUSH map, by OSD number. They override the class of the device.
osd_known_classes: {}

# OSDs on the host that must not run, such as purged ones whose disk was not cleared yet.
osd_ignored_uuids: []

# The OSDs of this host, by number, that are allowed to restart. They restart only if a change of their configuration
# requires it. To force a restart, use `osd_renewed`.
osd_restarts: []

# The OSDs of this host whose CephX key was changed in Ceph, each as `id` and `restart`. The role updates their
# keyrings. A running OSD gets the new key without a restart, unless its `restart` is true.
osd_rekeyed: []

# In Kubernetes, OSDs that exist on PersistentVolumeClaims. The role then does not look at the node's disks.
# Each has the fields that the module `ceph_osd` returns for an OSD, a `record` and a `claim`. The `claim` has the
# `device_set`, the `volumes` by role, the CRUSH `location`, and the `settings` of the pod.
osd_claimed: []

# The OSDs of this host, by number, that are forced to restart, even if their configuration has not changed. This
# applies changes that an OSD notices only when it starts, such as a new key or a larger device.
osd_renewed: []

# Whether to restart OSDs only if `ceph osd ok-to-stop` allows stopping those of all hosts in the play together.
osd_restarts_need_consent: true

# Whether existing OSDs get the class of their device too, like new ones.
# This moves data if a CRUSH rule uses classes.
osd_class_update: false

# Whether the run fails at its end if a device was refused or could not be prepared.
osd_refused_is_failure: true

# Seconds to wait until the OSDs are up. With 0 the role does not wait.
osd_up_timeout: 180

# The OSDs of this host to remove.
osd_removed: []
