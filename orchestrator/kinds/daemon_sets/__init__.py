"""The one planner for a set of daemons: MDS, gateways, NFS servers or mirror daemons.

A kind describes the daemons that it wants as a `DaemonSet`. `on_hosts` or `in_pods` finds what
differs, and `order` decides which of these changes may be made now.
"""
