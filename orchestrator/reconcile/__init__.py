"""The reconcile loop: `converge` repeats `one_pass`, which asks `planner` for the next step."""
