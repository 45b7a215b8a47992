"""Rotation of the cephx keys of daemons and of the admin."""
