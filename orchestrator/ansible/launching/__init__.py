"""Starts Ansible's programs so that they need less processor time."""
