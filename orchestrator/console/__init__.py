"""Prints plans, status and progress as text, YAML or JSON."""
