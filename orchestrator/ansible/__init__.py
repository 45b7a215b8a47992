"""Runs the steps of a plan with Ansible.

The data goes this way: inventory and variables → ansible-runner → events → Outcome.
"""
