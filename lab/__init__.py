"""Throw-away hosts with systemd, sshd, Ceph's packages and their own disks.

The demo, the end-to-end tests and the benchmark need hosts that behave like real machines. These
hosts are containers with a whole Debian inside, not virtual machines.
"""
