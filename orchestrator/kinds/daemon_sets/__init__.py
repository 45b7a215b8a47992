"""The one planner for a set of daemons: MDS, gateways, NFS servers or mirror daemons.

A kind describes its set (`wanted`). `on_hosts` or `in_pods` finds what differs, and `order` decides
what of that may be done now.
"""
