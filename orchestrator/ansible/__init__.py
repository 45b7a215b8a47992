"""Runs the steps of a plan with Ansible.

We give an inventory and variables to ansible-runner. It produces events, and we turn
these events into an Outcome.
"""
