"""Faults for the hosts of a lab and for the orchestrator, and the table of their results."""
