"""Decides when OSDs are created, restarted, changed and removed."""
