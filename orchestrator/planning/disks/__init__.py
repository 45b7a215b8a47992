"""Decides which disks become OSDs, and why the other disks do not."""
