"""The shared planner for a set of daemons: MDS, gateways, NFS servers or mirror daemons.

A resource kind describes its desired daemons as a `DaemonSet` (ours, not the Kubernetes kind).
`on_hosts` or `in_pods` finds what differs, and `rollout` decides which changes may be made now.
"""
