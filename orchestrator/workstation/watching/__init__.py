"""Implements `orchestrator run --watch`, which reconciles at intervals and when files change.

The files are read again for each run. Between runs only the name of the cluster is
remembered.
"""
