"""Builds the HTML report of the last run from its stored record and Ansible's artifacts."""
