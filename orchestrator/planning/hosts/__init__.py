"""Decides which inventory hosts belong to the cluster, and matches host names with hosts."""
