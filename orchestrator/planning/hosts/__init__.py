"""Decides which inventory hosts belong to the cluster, and finds hosts by their names."""
