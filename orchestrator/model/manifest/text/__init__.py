"""Reads YAML as people save it, and keeps the line of each value."""
