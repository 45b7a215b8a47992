"""Finds what the files alone decide, for `orchestrator validate`.

It has no rules of its own for a cluster. It asks the planner for the first plan on hosts where
nothing is in the way (`assumptions`), and keeps the reasons that need no facts (`codes`).
"""
