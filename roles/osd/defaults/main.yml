---
# Devices for OSDs: `path` by any name or link, and `device_class` if Ceph should not choose it. A device that is not
# blank is refused and never written.
osd_devices: []

# In Kubernetes: OSDs on PersistentVolumeClaims. If there are any, the role does not look at the node's disks.
osd_claimed: []
# Whether to check the devices before the keys for making OSDs are created. A planner that lists only blank devices
# does not need this, because each device is checked again before it is written.
osd_look_first: true

# A text that is kept with each OSD of the host.
osd_record: ""

# Other content that OSDs read only when they start. With a record, a change needs a restart.
osd_restart_on: ""

# Resource limits and records of OSDs, by device class. The empty name stands for all other classes.
osd_resources: {}

# Device classes in the cluster, by OSD number. They replace the class of the device.
osd_known_classes: {}

# OSDs on the host that must not run, such as purged ones whose disk was not cleared yet.
osd_ignored_uuids: []

# The numbers of OSDs on this host that may be restarted if a changed description needs it. Other running OSDs are left
# alone.
osd_restarts: []

# OSDs of this host whose key was changed in Ceph: `id`, and whether to `restart` it if it runs.
osd_rekeyed: []

# The numbers of OSDs on this host that restart without a changed description: they read a change at their start.
osd_renewed: []

# Whether restarts need Ceph's consent to stop all these OSDs of the play together.
osd_restarts_need_consent: true

# Whether existing OSDs get the class of their device too. This moves data if a CRUSH rule uses classes.
osd_class_update: false

# Whether the run fails at its end if a device was refused or could not be prepared.
osd_refused_is_failure: true

# Seconds to wait until the OSDs are up. With 0 the role does not wait.
osd_up_timeout: 180

# OSDs of this host to remove. Their disks are not changed.
osd_removed: []
