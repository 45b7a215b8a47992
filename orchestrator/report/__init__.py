"""Builds the HTML report of the last `orchestrator run` from the data that the run saved."""
