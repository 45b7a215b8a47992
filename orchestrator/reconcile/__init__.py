"""The reconcile loop: `converge` repeats `one_round`, which asks `planner` for the next step."""
