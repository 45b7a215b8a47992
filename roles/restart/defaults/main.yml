---
# Made from meta/argument_specs.yml by `make reference`.

# The name of the daemon, such as osd.3.
restart_daemon: ""

# If `restart_daemon` is an OSD, further OSDs of this host that restart together with it.
restart_other_osds: []

# Whether an OSD restarts only when its placement groups would stay active without it.
restart_asks: true
