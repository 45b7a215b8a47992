"""Plans the deletion of a cluster."""
