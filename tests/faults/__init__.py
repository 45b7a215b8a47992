"""Injects faults into lab hosts and into the orchestrator, and writes the table of results."""
