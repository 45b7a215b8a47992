"""Plans the adoption of a cluster that another tool built.

It also plans `orchestrator release`, which undoes the adoption.
"""
