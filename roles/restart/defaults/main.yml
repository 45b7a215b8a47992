---
# Made from meta/argument_specs.yml by `make reference`.

# The name of the daemon, such as osd.3.
restart_daemon: ""

# Whether an OSD waits until its placement groups can do without it.
restart_asks: true
