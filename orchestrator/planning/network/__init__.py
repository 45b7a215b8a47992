"""Finds the addresses of hosts, and turns `spec.network` into Ceph options."""
