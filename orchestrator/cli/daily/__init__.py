"""Everyday commands: `daemons`, `logs`, `bundle`, `monitoring`, and Ceph's own tools."""
