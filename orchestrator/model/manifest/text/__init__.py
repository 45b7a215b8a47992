"""Parses hand-written YAML, and keeps the line number of each value for error messages."""
