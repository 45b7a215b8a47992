"""How a cluster is deleted."""
