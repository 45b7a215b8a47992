"""`orchestrator run --watch`: runs again when the files change, and at intervals.

The files are read again for each run. Between runs only the name of the cluster is remembered.
"""
