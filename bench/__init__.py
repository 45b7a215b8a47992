"""Measures how long the orchestrator takes, compared with plain commands on the same hosts."""
