"""Finds addresses of hosts, and the options of Ceph that follow from `spec.network`."""
