"""The commands of every day: `daemons`, `logs`, `bundle`, `monitoring`, and Ceph's own tools."""
